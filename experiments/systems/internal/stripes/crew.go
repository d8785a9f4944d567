package stripes

import (
	"nines/sim"
	"nines/sim/dist"
)

// crew is some DataNodes that repair. Each works on at most Streams orders, gets new ones only with
// its heartbeats, and shares its disks among all streams that read or write them.
type crew struct {
	machines, streams float64
	places            float64 // for orders that wait at the DataNodes
	reserved          int64   // further places of each DataNode, for the last copy of a block

	// copying[i] is the time of one repair if i/loadSteps of all streams are in use.
	copying [loadSteps + 1]float64
	scanned float64 // blocks that the NameNode looks at in a second
	drain   float64 // blocks that the crew repairs in a second, if there are enough
	freed   float64 // places, from one round of the NameNode to the next
	stuck   float64 // the share of the DataNodes that free none
}

const loadSteps = 16

// newCrew returns one whose repairs read so many replicas, from anywhere in the fleet.
func (m *model) newCrew(machines float64, reads int) crew {
	fleet, beat := float64(m.machines), m.Heartbeat.Seconds()
	c := crew{machines: machines, streams: float64(float64(m.Streams) * machines), scanned: float64(m.Work) * fleet / beat}
	c.places, c.reserved = c.streams, m.Streams
	if m.planner.Coded {
		c.places, c.reserved = 2*c.streams, 0
	}
	size, disk, card := float64(m.planner.ReplicaBytes), float64(m.DiskSpeed), float64(m.CardSpeed)
	// For each repair of its own, a member of the crew writes one replica and serves some reads.
	served := float64(reads) * machines / fleet
	// This is the utilisation of a source over that of a member, and the most repairs a second of a member.
	elsewhere := (served + machines/fleet) / (served + 1)
	saturated := min(float64(m.Disks)*disk/(1+served), card/float64(reads)) / size
	var utilisation float64
	for step := range c.copying {
		streams := float64(m.Streams) * float64(step) / loadSteps
		// Little's law: the streams in use are the throughput times the time from one order to the next.
		utilisation = bisect(func(utilisation float64) bool {
			cycle := max(beat, m.copying(reads, utilisation*elsewhere, utilisation)+beat/2)
			return utilisation*saturated*cycle < streams
		})
		c.copying[step] = m.copying(reads, utilisation*elsewhere, utilisation)
	}
	c.drain = softMin(utilisation*saturated*machines, c.scanned)
	c.freed = c.drain * beat
	c.stuck = power(max(0, 1-c.freed/c.streams), int(m.Streams))
	return c
}

// copying returns the time of one repair if the disks of sources and targets have some utilisation.
// Processor sharing stretches each stream, and a repair waits for the slowest of those that it needs at once.
func (m *model) copying(reads int, ofSources, ofTargets float64) float64 {
	size := float64(m.planner.ReplicaBytes)
	alone := size / float64(min(m.DiskSpeed, m.CardSpeed))
	transfer := func(disks int, utilisation float64) float64 {
		took := float64(alone * (1 + harmonic(disks)*utilisation/(1-utilisation)))
		if m.CopySpeed > 0 {
			return max(took, size/float64(m.CopySpeed))
		}
		return took
	}
	if !m.planner.Coded { // one stream leads from the source's disk to the target's
		return transfer(2, ofTargets)
	}
	return max(transfer(reads, ofSources), size*float64(reads)/float64(m.CardSpeed)) + transfer(1, ofTargets)
}

// copyingAmong returns the time of one repair if so many blocks need one.
func (c *crew) copyingAmong(blocks float64) float64 {
	load := float64(min(1, blocks/c.streams) * loadSteps)
	below := min(floor(load), loadSteps-1)
	return c.copying[below] + float64((load-float64(below))*(c.copying[below+1]-c.copying[below]))
}

// backlog is the blocks that the faults of one have left for a crew to repair.
type backlog struct {
	all     float64
	earlier float64 // those that were waiting before the last fault
	urgent  float64 // those that all the faults have struck
}

// wait is how long a block waits for other blocks.
type wait struct {
	turn    float64 // until the NameNode orders its repair
	working float64 // from when a DataNode gets the order until it is done
}

// usualWait draws the wait of a block that overtakes nobody. It is at a random place in the backlog
// of its own faults, which begins to move after some time.
func (c *crew) usualWait(backlog, after float64, draws *sim.Stream) wait {
	ahead := backlog - float64(min(backlog, c.streams)/2) // those that are copied beside it do not count twice
	turn := after + draws.Float64()*ahead/c.drain
	held := min(turn, c.held(backlog))
	return wait{turn: turn - held, working: held + c.copyingAmong(backlog)}
}

// urgentWait draws the wait of an urgent block. These are looked at first, but priority overtakes no
// order that a DataNode holds. If that DataNode has no place left, the block is passed over until the
// NameNode has been through the whole backlog, and then tries again.
func (c *crew) urgentWait(b backlog, draws *sim.Stream) wait {
	// Last copies lie unevenly, because racks hold pairs and fills differ. The factor is fitted.
	const clumping = 2.5
	place := float64(draws.Float64() * b.urgent)
	ahead, refused := b.earlier+place, c.refused()
	switch {
	case c.reserved == 0: // the first tries of a round find the places that were freed since the last
		refused *= min(1, c.stuck+place/c.freed) * min(1, ahead/(c.streams+c.places))
	case isPoissonBelow(c.reserved, float64(clumping*place/c.machines), draws):
		refused = 0
	}
	w := wait{turn: place / c.scanned}
	for left := b.all - c.streams - c.places; left > 0 && draws.Float64() < refused; left = float64(left*c.refused()) - 1 {
		w.turn, ahead = w.turn+left/c.scanned, b.all
	}
	w.working = c.held(ahead) + c.copyingAmong(b.all)
	return w
}

// refused returns the share of the NameNode's tries that find no place at a DataNode, in a long backlog.
func (c *crew) refused() float64 { return 1 - c.drain/c.scanned }

// held returns how long an order waits at its DataNode behind others. Half of the places are
// taken where a quarter of the tries are refused.
func (c *crew) held(backlog float64) float64 {
	return min(max(0, backlog-c.streams), c.places*min(1, 2*c.refused())) / c.drain
}

// softMin returns the throughput of two stages with small buffers between them. Two that are equally
// fast lose a fifth, because orders go to DataNodes at random. The exponent is fitted to that.
func softMin(a, b float64) float64 {
	const exponent = 3.5
	slow, fast := min(a, b), max(a, b)
	return slow / dist.Exp(dist.Log(1+dist.Exp(float64(exponent*dist.Log(slow/fast))))/exponent)
}
