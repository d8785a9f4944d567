package stripes

import (
	"slices"

	"nines/nodes/storage/hdfs"
)

// repair is where a block stands in the NameNode's work. It first waits in a queue, and then
// for the replicas that the NameNode has ordered.
type repair struct {
	due     float64 // when its turn comes; never: it is in no queue
	queue   int
	working float64 // see wait
	pending []ordered
	doubt   float64 // the factor by which the present wait may be wrong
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
	r, live := &b.repair, m.those(b, isCounted)
	lacks := m.planner.Lacks(live)
	surplus := len(live) + lacks - m.width
	for range surplus {
		m.prune(b, live)
		live = m.those(b, isCounted)
	}
	queue, waits := m.planner.Queue(live)
	switch {
	case !waits && lacks == 0: // it is healthy
		r.due, r.pending = never, r.pending[:0]
		b.replicas = slices.DeleteFunc(b.replicas, func(r replica) bool { return r.wiped && !r.counted })
	case !waits: // nothing can be done until a DataNode returns
		r.due = never
	case r.due <= b.now:
		m.order(b, live)
	case len(r.pending) >= max(1, lacks): // all is ordered; a misplaced block lacks none, and gets one
		r.due = never
	case r.due == never || queue != r.queue:
		m.enqueue(b, queue)
	}
	return moved
}

// enqueue draws how long a block waits that joins a queue now.
func (m *mover) enqueue(b *block, queue int) {
	r, q := &b.repair, &m.queue
	c, work := m.bottleneck(b)
	var w wait
	factor := usualDoubt
	if queue < q.usual {
		w, factor = c.urgentWait(work, &m.draws), urgentDoubt
	} else {
		w = c.usualWait(work.all, q.background(&m.draws), &m.draws)
	}
	r.due, r.queue, r.working = b.now+m.beatPart()+w.turn, queue, w.working
	// Only the time that is due to other blocks is modelled. The rest is timers and the block's own bytes.
	modelled := (w.turn + w.working - c.copying[0]) / (w.turn + w.working + m.Heartbeat.Seconds())
	r.doubt = 1 + float64(modelled*(factor+float64(q.busy/2)-1))
}

// bottleneck returns the crew for which a block waits, and its backlog. The blocks of an earlier fault
// are repaired up to a random point. A confined block waits for its rack if that takes longer than
// the fleet would.
func (m *mover) bottleneck(b *block) (*crew, backlog) {
	fleet, rack, racks := &m.queue.fleet, &m.queue.rack, uint64(0)
	ofFleet, ofRack := backlog{urgent: m.queue.blocks}, backlog{}
	for _, r := range b.replicas {
		if r.counted {
			continue
		}
		left, earlier := 1.0, 0.0
		if r.givenUp < b.now {
			left = m.draws.Float64()
			earlier = left
		}
		ofFleet.all += float64(r.batch * left)
		ofFleet.earlier += float64(r.batch * earlier)
		ofFleet.urgent *= r.company * left
		if r.confined == 0 {
			continue
		}
		racks++
		if m.draws.Below(racks) == 0 { // one DataNode rebuilds all fragments, in any of their racks
			rack, ofRack = r.crew, backlog{all: float64(r.confined * left), earlier: float64(r.confined * earlier)}
		}
	}
	if ofRack.all/rack.drain <= ofFleet.all/fleet.drain {
		return fleet, ofFleet
	}
	ofRack.urgent = ofFleet.urgent * ofRack.all / ofFleet.all
	return rack, ofRack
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
	done := b.now + m.beatPart() + r.working
	atRisk := done - b.now + m.Heartbeat.Seconds() // the NameNode's view is a heartbeat old
	if m.draws.Float64() < m.queue.breaks(atRisk) {
		done = never
	}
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
		hasExpired := o.done == never && o.expires <= b.now
		return o.done <= b.now || hasExpired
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

// prune deletes a live replica that the NameNode takes for a surplus.
func (m *mover) prune(b *block, live []hdfs.Replica) {
	at := func(node int) int {
		return slices.IndexFunc(b.replicas, func(r replica) bool { return r.DataNode == node && r.counted })
	}
	heard := func(node int) bool { return !b.replicas[at(node)].down }
	used := func(node int) int64 { return m.fills.used(&b.replicas[at(node)], b.now, &m.draws) }
	i := at(live[m.planner.Surplus(live, heard, used)].DataNode)
	b.replicas = slices.Delete(b.replicas, i, i+1)
}
