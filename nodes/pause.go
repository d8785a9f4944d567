package nodes

import (
	"nines/network"
	"nines/sim"
	"nines/sim/deque"
)

// backlog is what happened to a node while it could not take notice: messages
// that arrived and timers that were due, in order. It is served one by one,
// each in an event and in the cause of its own.
type backlog struct {
	queue   deque.Deque[waiting]
	next    sim.Handle // of the event that serves the oldest
	frozen  []sim.Waker
	current network.Packet // the message that is being served
}

// waiting is one entry: a start, a timer, an alarm or else a message.
type waiting struct {
	cause  sim.Cause
	start  bool
	timer  *Timer
	alarm  *alarm
	id     uint64 // of the alarm, which may be stopped meanwhile
	packet network.Packet
}

// held tells whether what happens to the node has to wait.
func (n *Node) held() bool { return n.paused || n.recovering || n.backlog.queue.Len() > 0 }

// Waiting returns how many messages, timers and jobs wait for the end of a pause, or for a core.
func (n *Node) Waiting() int64 {
	waiting := n.backlog.queue.Len()
	if n.cpu != nil {
		waiting += n.cpu.queue.Len()
	}
	return int64(waiting)
}

// Recovering tells whether the node has started, and still reads what it has kept on its disk.
func (n *Node) Recovering() bool { return n.recovering }

// hold keeps something for later.
func (n *Node) hold(w waiting) {
	w.cause = n.cluster.engine.Cause()
	n.backlog.queue.Push(w)
}

// Pause stops the node: nothing runs on it, but it is not down. Its clock goes
// on; messages and timers wait, in order, for Resume. A virtual machine that
// is moved, or a long garbage collection, does this. It tells whether the node
// was running.
func (n *Node) Pause() bool {
	if n.env == nil || n.paused {
		return false
	}
	n.paused, n.direct = true, false
	n.fellSilent = n.cluster.engine.Now()
	n.tell(Paused, nil)
	n.cluster.engine.Cancel(n.backlog.next)
	if n.cpu != nil {
		n.cpu.pause()
	}
	for _, d := range n.drives {
		d.Pause()
	}
	n.reviewFlows()
	return true
}

// Resume lets a paused node go on. It tells whether it was paused.
func (n *Node) Resume() bool {
	if !n.paused {
		return false
	}
	n.paused = false
	n.tell(Resumed, nil)
	if n.cpu != nil {
		n.cpu.resume()
	}
	for _, d := range n.drives {
		d.Resume()
	}
	n.reviewFlows()
	frozen := n.backlog.frozen
	n.backlog.frozen = nil
	for _, w := range frozen {
		w.Wake()
	}
	n.scheduleBacklog()
	n.redirect()
	return true
}

func (n *Node) scheduleBacklog() {
	b := &n.backlog
	if b.queue.Len() == 0 || n.recovering {
		return
	}
	e, oldest := n.cluster.engine, b.queue.First()
	b.next = e.ScheduleAs(oldest.cause, e.Now(), n, sim.Event{Kind: n.cluster.kinds.backlog, Target: uint32(n.id)})
}

// serveBacklog serves the oldest entry. New arrivals queue up behind the
// others until none is left.
func (n *Node) serveBacklog() {
	b := &n.backlog
	w := b.queue.Pop()
	n.scheduleBacklog()
	n.redirect()
	switch {
	case w.start:
		n.start(n.starts)
	case w.timer != nil:
		w.timer.serve()
	case w.alarm != nil:
		w.alarm.serve(w.id)
	default:
		b.current = w.packet
		n.admit(&b.current)
		b.current.Message = nil
	}
}

func (n *Node) dropBacklog() {
	b := &n.backlog
	n.cluster.engine.Cancel(b.next)
	for w := range b.queue.All() {
		if p := &w.packet; p.Message != nil {
			n.counts.Discarded++
			n.tell(Discarded, p)
		}
	}
	b.queue, b.frozen = deque.Deque[waiting]{}, nil
}
