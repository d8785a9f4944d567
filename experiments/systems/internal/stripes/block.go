package stripes

import (
	"slices"

	"nines/nodes/storage/hdfs"
	"nines/sim"
)

// block is the state of the block that is followed. Times are seconds of the fleet's life.
type block struct {
	now      float64
	replicas []replica
	outages  []outage

	// What follows from the replicas.
	unavailable, destroyed int // of the replicas that the block should have
	readable, lost         bool

	searchPhase float64 // of the NameNode's search for dead DataNodes
	noticed     bool    // the NameNode has missed a replica since the block was last whole
	repair      repair
}

// replica is one that a DataNode has, or had until a fault destroyed it.
type replica struct {
	hdfs.Replica
	down, wiped bool
	counted     bool    // the NameNode relies on it
	givenUp     float64 // when the NameNode stops relying on it, or stopped

	cause

	// For the choice among surplus replicas.
	rebuilt bool    // a repair has made it since the block was last whole
	missed  float64 // what the other DataNodes have received while this one was dead, in mean fills
}

// cause describes the fault that has struck a replica. If it has struck several of the block,
// it counts for the first; the others keep only its reach.
type cause struct {
	reach    float64 // see hazard.reach
	company  float64 // the share of all blocks that it has struck as hard as this one
	batch    float64 // the blocks that it has struck at all
	confined float64 // those of them that one rack must repair, if this block is among them
	crew     *crew   // of that rack
}

// outage is a fault in force.
type outage struct {
	hazard int
	unit   int32 // of the hazard; of a burst, the DataNode
	until  float64
}

func isAvailable(r *replica) bool { return !r.down && !r.wiped }
func isIntact(r *replica) bool    { return !r.wiped }
func isCounted(r *replica) bool   { return r.counted }

// copyFrom makes a block equal to another, and keeps its own memory.
func (b *block) copyFrom(other *block) {
	replicas, outages, pending := b.replicas[:0], b.outages[:0], b.repair.pending[:0]
	*b = *other
	b.replicas = append(replicas, other.replicas...)
	b.outages = append(outages, other.outages...)
	b.repair.pending = append(pending, other.repair.pending...)
}

// next returns when the block changes without a further fault. If it never does, the block is whole.
func (b *block) next() float64 {
	next := b.repair.next()
	for _, o := range b.outages {
		next = min(next, o.until)
	}
	for i := range b.replicas {
		if b.replicas[i].counted {
			next = min(next, b.replicas[i].givenUp)
		}
	}
	return next
}

// mover lets blocks suffer faults and be repaired.
type mover struct {
	*model
	draws sim.Stream
	fills fills
	steps int64 // its work, which is the same on all machines

	closed []int // the DataNodes that the planner takes for dead

	// Memory that calls reuse.
	chosen  []hdfs.Replica
	aimed   []target
	chances [][]float64
	place   []int // by unit: its place in aimed, from 1; all 0 between calls
}

// those returns the replicas that pass a test. The result is valid until the next call.
func (m *mover) those(b *block, test func(*replica) bool) []hdfs.Replica {
	m.chosen = m.chosen[:0]
	for i := range b.replicas {
		if test(&b.replicas[i]) {
			m.chosen = append(m.chosen, b.replicas[i].Replica)
		}
	}
	return m.chosen
}

// newBlock returns a whole block.
func newBlock(layout []hdfs.Replica) *block {
	b := &block{readable: true, repair: repair{due: never}}
	for _, r := range layout {
		b.replicas = append(b.replicas, replica{Replica: r, counted: true, givenUp: never})
	}
	return b
}

// settle lets happen what is due now, and returns how many replicas repairs have read and written.
func (m *mover) settle(b *block) (moved int) {
	m.steps++
	outages := len(b.outages)
	b.outages = slices.DeleteFunc(b.outages, func(o outage) bool { return o.until <= b.now })
	// A DataNode that returns may be the target or the rack that the block has been waiting for.
	returnHelps := b.noticed && len(b.outages) < outages
	needsReview := returnHelps || b.repair.next() <= b.now
	for i := range b.replicas {
		r := &b.replicas[i]
		wasCounted := r.counted
		m.detect(b, r)
		needsReview = needsReview || r.counted != wasCounted
	}
	if needsReview {
		moved, b.noticed = m.attend(b), true
	}
	m.assess(b)
	return moved
}

// assess brings up to date what follows from the replicas.
func (m *mover) assess(b *block) {
	available := m.those(b, isAvailable)
	b.unavailable = m.planner.Lacks(available)
	b.readable = b.unavailable == 0 || m.planner.Serves(available)
	b.destroyed, b.lost = 0, false
	if slices.ContainsFunc(b.replicas, func(r replica) bool { return r.wiped }) {
		intact := m.those(b, isIntact)
		b.destroyed, b.lost = m.planner.Lacks(intact), !b.readable && !m.planner.Decodes(intact)
	}
}

// detect brings up to date whether a replica's DataNode is down, and what the NameNode knows of it.
func (m *mover) detect(b *block, r *replica) {
	wasDown := r.down
	r.down = m.isDown(b, r.DataNode)
	switch {
	case r.down && r.givenUp == never:
		r.givenUp = m.declaredDead(b)
	case r.down:
	case r.wiped: // the DataNode's next heartbeat tells
		r.givenUp = min(r.givenUp, m.reported(b, r, wasDown))
	case !r.counted:
		r.missed = m.queue.copiedWithin(b.now-r.givenUp, r.reach)
		r.givenUp = never
	default:
		r.givenUp = never
	}
	r.counted = r.givenUp > b.now
}

// reported returns when a DataNode that is up tells the NameNode that a replica is gone.
func (m *mover) reported(b *block, r *replica, wasDown bool) float64 {
	switch {
	case wasDown: // it reports as it starts
		return b.now
	case r.givenUp == never:
		return b.now + m.beatPart()
	}
	return r.givenUp
}

// declaredDead returns when the NameNode gives up a DataNode that falls silent now.
func (m *mover) declaredDead(b *block) float64 {
	heard, every := b.now-m.beatPart(), m.planner.SearchEvery.Seconds()
	return firstTick(b.searchPhase, every, heard+m.planner.DeadAfter.Seconds())
}

// beatPart draws the time to the next heartbeat, or since the last.
func (m *mover) beatPart() float64 { return float64(m.draws.Float64() * m.Heartbeat.Seconds()) }

func (m *mover) isDown(b *block, node int) bool {
	for _, o := range b.outages {
		if m.hazards[o.hazard].Harm != FailsDisk && m.covers(o, node) {
			return true
		}
	}
	return false
}

func (m *mover) covers(o outage, node int) bool {
	z := &m.hazards[o.hazard]
	if z.Picks > 0 {
		return int(o.unit) == node
	}
	return z.unitOf[node] == o.unit
}

// rest forgets the faults of a block that is whole again.
func (m *mover) rest(b *block) {
	b.noticed = false
	for i := range b.replicas {
		b.replicas[i].rebuilt, b.replicas[i].missed = false, 0
	}
}
