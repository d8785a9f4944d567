package hdfs

import (
	"slices"

	"nines/sim"
)

// placer chooses DataNodes for new replicas.
type placer struct {
	rule  Placement
	racks []span
	nodes []candidate
	ring  ring // only for copysets
	open  int  // racks that have an open DataNode
	tries int  // draws of a DataNode, after which it is worth looking at all
}

// candidate is what a placer knows of a DataNode.
type candidate struct {
	free    int64 // bytes
	rack    int32
	open    bool // alive, and not leaving
	avoided bool // stale or overloaded, so it is taken only if there is no other
}

// placementRequest says for what DataNodes are chosen.
type placementRequest struct {
	scheme   *scheme
	size     int64
	fresh    bool // a new block, and no repair
	excluded []int
	draws    sim.Stream
}

// newPlacer returns one for which no DataNode is open yet.
func newPlacer(rule Placement, racks []span) placer {
	p := placer{rule: rule, racks: racks, tries: 8}
	for i, rack := range racks {
		p.nodes = append(p.nodes, slices.Repeat([]candidate{{rack: int32(i)}}, rack.end-rack.first)...)
	}
	if rule == Copysets {
		p.ring = newRing(racks, len(p.nodes))
	}
	return p
}

// count counts the open racks, after DataNodes have opened or closed.
func (p *placer) count() {
	p.open = 0
	for _, r := range p.racks {
		if slices.ContainsFunc(p.nodes[r.first:r.end], func(c candidate) bool { return c.open }) {
			p.open++
		}
	}
}

// onTwoRacks tells whether blocks follow Hadoop's default policy, which is content with two racks.
func (p *placer) onTwoRacks(s *scheme) bool { return p.rule == TwoRacks && s.pieces == 1 }

// racksWanted returns on how many racks a block must lie.
func (p *placer) racksWanted(s *scheme) int {
	switch {
	case p.rule == Random:
		return 1
	case p.onTwoRacks(s):
		return min(2, s.copies, p.open)
	}
	return min(s.width(), p.open)
}

// racksOf returns on how many racks some DataNodes lie.
func (p *placer) racksOf(nodes []int) (racks int) {
	for i, node := range nodes {
		if p.inRack(nodes[:i], node) == 0 {
			racks++
		}
	}
	return racks
}

// inRack returns how many of some DataNodes are in the rack of another.
func (p *placer) inRack(nodes []int, of int) (count int) {
	for _, node := range nodes {
		if p.nodes[node].rack == p.nodes[of].rack {
			count++
		}
	}
	return count
}

// choose appends up to so many DataNodes to those that have the block, of which the first is
// the source of a copy.
func (p *placer) choose(w *placementRequest, chosen []int, count int) []int {
	for range count {
		within, perRack := p.prefer(w, chosen)
		node := p.pick(w, chosen, within, perRack)
		for all := (span{0, len(p.nodes)}); node < 0; perRack++ {
			if node = p.pick(w, chosen, all, perRack); node < 0 && perRack > len(chosen) {
				return chosen
			}
		}
		chosen = append(chosen, node)
	}
	return chosen
}

// prefer returns where the next replica should go, and how many a rack may then have.
func (p *placer) prefer(w *placementRequest, chosen []int) (within span, perRack int) {
	all, have := span{0, len(p.nodes)}, len(chosen)
	switch {
	case p.rule == Random || p.open <= 1 || have == 0:
		return all, have + 1
	case !p.onTwoRacks(w.scheme):
		return all, p.evenShare(w, chosen)
	case p.inRack(chosen, chosen[0]) == have:
		return all, 1
	case have == 2 && w.fresh:
		return p.racks[p.nodes[chosen[1]].rack], 2
	case have == 2:
		return p.racks[p.nodes[chosen[0]].rack], 2
	}
	return all, (w.scheme.copies-1)/p.open + 2
}

// evenShare returns how many replicas a rack may have with the next one, if they are spread evenly.
// Where they do not divide by the racks, no rack gets one of the remainder while another lacks its
// share. A new block needs no such check, because it is dealt to the racks round by round.
func (p *placer) evenShare(w *placementRequest, chosen []int) int {
	if p.racksOf(chosen) < p.open {
		return 1
	}
	share, hasRemainder := len(chosen)/p.open, (len(chosen)+1)%p.open != 0
	lacksShare := func(node int) bool { return p.inRack(chosen, node) < share }
	if !w.fresh && hasRemainder && slices.ContainsFunc(chosen, lacksShare) {
		return share
	}
	return share + 1
}

// pick draws one DataNode that fits; -1 if there is none.
func (p *placer) pick(w *placementRequest, chosen []int, within span, perRack int) int {
	if p.rule == Copysets && len(chosen) > 0 {
		return p.pickInCopyset(w, chosen, perRack)
	}
	for range p.tries {
		if node := within.first + int(w.draws.Below(uint64(within.end-within.first))); !p.nodes[node].avoided && p.fits(w, chosen, node, perRack) {
			return node
		}
	}
	for _, avoided := range [...]bool{false, true} {
		found, fitting := -1, uint64(0)
		for node := within.first; node < within.end; node++ {
			if p.nodes[node].avoided == avoided && p.fits(w, chosen, node, perRack) {
				if fitting++; w.draws.Below(fitting) == 0 {
					found = node
				}
			}
		}
		if found >= 0 {
			return found
		}
	}
	return -1
}

func (p *placer) fits(w *placementRequest, chosen []int, node, perRack int) bool {
	c := &p.nodes[node]
	for _, other := range chosen {
		if other == node {
			return false
		}
		if p.nodes[other].rack == c.rack {
			perRack--
		}
	}
	hasRoom := c.open && c.free >= w.size
	return perRack > 0 && hasRoom && !slices.Contains(w.excluded, node)
}
