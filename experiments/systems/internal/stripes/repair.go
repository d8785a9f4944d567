package stripes

import (
	"math"
	"slices"

	"nines/nodes/storage/hdfs"
)

// repair is where a block stands in the NameNode's work. It first waits in a queue, and then
// for the replicas that the NameNode has ordered.
type repair struct {
	due     float64 // when its turn comes; never: it is in no queue
	queue   int
	pending []ordered

	// queued is the share of the present wait that is due to other blocks. Only that part is
	// modelled; the rest is the protocol's timers and the block's own bytes.
	queued float64
}

// ordered is a replica that is being made.
type ordered struct {
	hdfs.Replica
	reads   int     // replicas; if one order makes several, the first counts them
	done    float64 // never: it has failed, which the NameNode does not know
	expires float64
}

func (r *repair) next() float64 {
	next := r.due
	for _, o := range r.pending {
		if o.done == never {
			next = min(next, o.expires)
		} else {
			next = min(next, o.done)
		}
	}
	return next
}

func (r *repair) waits() bool { return r.due != never || len(r.pending) > 0 }

// attend does what the NameNode and the DataNodes do now for a block, and returns how many
// replicas they have read and written.
func (m *mover) attend(b *block) (moved int) {
	moved = m.complete(b)
	m.showOutages(b)
	m.prune(b)
	r, live := &b.repair, m.those(b, isCounted)
	queue, waits := m.planner.Queue(live)
	lacks := m.planner.Lacks(live)
	switch {
	case !waits && lacks == 0:
		r.due, r.pending = never, r.pending[:0]
		b.replicas = slices.DeleteFunc(b.replicas, func(r replica) bool { return r.wiped && !r.counted })
	case !waits: // nothing can be done until a DataNode returns
		r.due = never
	case r.due <= b.now:
		m.order(b, live)
	case len(r.pending) >= max(1, lacks):
		r.due = never
	case r.due == never || queue != r.queue:
		m.enqueue(b, queue)
	}
	return moved
}

// enqueue draws when the NameNode comes to a block that joins a queue now.
func (m *mover) enqueue(b *block, queue int) {
	r := &b.repair
	waiting := m.queue.wait(m.company(b, queue), m.queue.isUsual(queue), &m.draws)
	due := b.now + m.beatPart() + waiting
	if queue < r.queue { // in a more urgent queue it cannot wait longer
		due = min(due, r.due)
	}
	r.due, r.queue = due, queue
	contention := m.queue.contention(m.largestCompany(b))
	r.queued = (waiting + contention) / (due - b.now + contention + m.queue.copying + m.Heartbeat.Seconds()/2)
	r.queued = min(1, r.queued)
}

// company returns the share of all blocks that are in a queue for the same reason as this one.
// The usual queue holds all that one fault has struck. A more urgent one holds those that
// all faults of this block have struck.
func (m *mover) company(b *block, queue int) float64 {
	if m.queue.isUsual(queue) {
		return m.largestCompany(b)
	}
	share := 1.0
	for _, r := range b.replicas {
		if !r.counted {
			share *= r.company
		}
	}
	return share
}

// largestCompany returns the share of all blocks that the largest fault of this one has struck.
func (m *mover) largestCompany(b *block) (share float64) {
	for _, r := range b.replicas {
		if !r.counted {
			share = max(share, min(1, float64(m.planner.Width)*r.reach))
		}
	}
	return share
}

// order lets the NameNode order what the block lacks. If no DataNode can take it, the block
// joins the queue again at the next change.
func (m *mover) order(b *block, live []hdfs.Replica) {
	r := &b.repair
	var pending []hdfs.Replica
	for _, o := range r.pending {
		pending = append(pending, o.Replica)
	}
	targets, reads := m.planner.Order(live, pending, &m.draws)
	done := b.now + m.beatPart() + m.queue.contention(m.largestCompany(b)) + m.queue.copying
	timeout := m.CopyTimeout.Seconds()
	expires := firstTick(float64(m.draws.Float64()*timeout), timeout, b.now+timeout)
	for _, target := range targets {
		r.pending = append(r.pending, ordered{target, reads, done, expires})
		reads = 0
	}
	r.due = never
}

// complete ends the orders that are due. One fails if its sources or its target are down.
func (m *mover) complete(b *block) (moved int) {
	r := &b.repair
	for i := range r.pending {
		o := &r.pending[i]
		if o.done > b.now {
			continue
		}
		if m.isDown(b, o.DataNode) || !m.planner.Decodes(m.those(b, isAvailable)) {
			o.done = never
			continue
		}
		moved += o.reads + 1
		m.store(b, o.Replica)
	}
	r.pending = slices.DeleteFunc(r.pending, func(o ordered) bool {
		return o.done <= b.now || o.done == never && o.expires <= b.now
	})
	return moved
}

// store adds a new replica to a block, in the place of a destroyed one if there is such.
func (m *mover) store(b *block, made hdfs.Replica) {
	if slices.ContainsFunc(b.replicas, func(r replica) bool { return r.DataNode == made.DataNode && !r.wiped }) {
		return // the DataNode has returned with a replica of its own
	}
	replaced := slices.IndexFunc(b.replicas, func(r replica) bool { return r.wiped && !r.counted && r.Piece == made.Piece })
	if replaced >= 0 {
		b.replicas = slices.Delete(b.replicas, replaced, replaced+1)
	}
	b.replicas = append(b.replicas, replica{Replica: made, counted: true, givenUp: never, rebuilt: true})
}

// showOutages tells the planner which DataNodes can take no replica.
func (m *mover) showOutages(b *block) {
	if len(m.closed)+len(b.outages) == 0 {
		return
	}
	m.planner.SetLive(m.closed, true)
	m.closed = m.closed[:0]
	for _, o := range b.outages {
		z := &m.hazards[o.hazard]
		if z.Picks > 0 {
			m.closed = append(m.closed, int(o.unit))
		} else {
			m.closed = append(m.closed, z.Units[o.unit]...)
		}
	}
	m.planner.SetLive(m.closed, false)
}

// prune deletes the replicas that the NameNode takes for a surplus.
func (m *mover) prune(b *block) {
	at := func(node int) int {
		return slices.IndexFunc(b.replicas, func(r replica) bool { return r.DataNode == node && r.counted })
	}
	heard := func(node int) bool { return !b.replicas[at(node)].down }
	used := func(node int) int64 { return m.fills.used(&b.replicas[at(node)], b.now, &m.draws) }
	for {
		live := m.those(b, isCounted)
		surplus := m.planner.Surplus(live, heard, used)
		if surplus < 0 {
			return
		}
		i := at(live[surplus].DataNode)
		b.replicas = slices.Delete(b.replicas, i, i+1)
	}
}

// firstTick returns the first time from a given one on at which a periodic timer fires.
func firstTick(phase, period, from float64) float64 {
	return phase + float64(period*math.Ceil((from-phase)/period))
}
