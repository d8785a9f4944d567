package hdfs

import (
	"maps"
	"slices"

	"nines/sim"
)

// lopsided tells whether the loss of one rack would make a stripe undecodable, although the open
// DataNodes could hold it so that none does. A NameNode does not mind, because it only counts racks.
func (p *placer) lopsided(c replicaStates) bool {
	if c.scheme.pieces == 1 || p.rule == Random {
		return false
	}
	holders, tolerance := nodesOf(c.live), c.scheme.tolerance()
	isFatal := func(node int) bool {
		if p.inRack(holders, node) <= tolerance {
			return false
		}
		others := slices.DeleteFunc(slices.Clone(c.live), func(h holding) bool { return p.nodes[h.node].rack == p.nodes[node].rack })
		return !c.scheme.decodes(c.scheme.tally(others))
	}
	return p.open*tolerance >= c.scheme.width() && slices.ContainsFunc(holders, isFatal) && p.places(tolerance) >= c.scheme.width()
}

// places returns how many replicas the open DataNodes can take, with at most so many in a rack.
func (p *placer) places(perRack int) (places int) {
	for _, rack := range p.racks {
		open := 0
		for node := rack.first; node < rack.end && open < perRack; node++ {
			open += int(one(p.nodes[node].open))
		}
		places += open
	}
	return places
}

// watchBalance notes whether a block that a NameNode has reviewed is left lopsided.
func (c *Cluster) watchBalance(id blockID, lopsided bool) {
	since, was := c.lopsidedSince[id]
	switch {
	case lopsided && !was:
		c.lopsidedSince[id] = c.engine.Now()
	case !lopsided && was:
		c.drifted = c.drifted || c.hasLasted(since)
		delete(c.lopsidedSince, id)
	}
}

// hasLasted leaves out the stripes that are lopsided only while the DataNodes of a rack return.
func (c *Cluster) hasLasted(since sim.Time) bool {
	return c.engine.Now().Sub(since) >= c.options.returnTime()
}

func (c *Cluster) hasDrifted() bool {
	return c.drifted || slices.ContainsFunc(slices.Sorted(maps.Values(c.lopsidedSince)), c.hasLasted)
}
