package hdfs

import (
	"time"

	"nines/nodes"
	"nines/sim"
	"nines/sim/deque"
)

// editLog is how an active NameNode writes to a majority of the journals. An edit is committed when
// a majority has it on disk. At most one batch of edits is under way, so they are committed in the
// order of their txids. A round that fails closes the log for good, because the writer cannot know
// whether it has been replaced.
type editLog struct {
	env      *nodes.Env
	channels []channel
	timeout  time.Duration
	broken   func() // no majority has answered
	closed   bool

	epoch, first, next uint64 // first is the txid of the segment; 0: the next edit begins one
	queue              []entry
	busy               bool
}

// entry is an edit that waits to be durable.
type entry struct {
	edit
	cause sim.Cause
	done  func(edit)
}

// channel sends to one journal, in order.
type channel struct {
	to        nodes.ID
	queue     deque.Deque[*round]
	busy      bool
	outOfSync bool // it has missed edits, and gets no more of this segment
}

// round is one message to all journals.
type round struct {
	message  nodes.Message
	resyncs  bool // it does not build on earlier ones
	acks     []journalAck
	failures int
	alarm    nodes.Alarm // set until it is decided
	done     func([]journalAck)
}

func (c *Cluster) newEditLog(env *nodes.Env, broken func()) *editLog {
	l := &editLog{env: env, timeout: journalTimeout, broken: broken, busy: true}
	if c.machines.JournalNodes == nil {
		l.timeout = time.Duration(sim.Never) / 2 // a process waits for its own disk
	}
	for _, id := range c.journals() {
		l.channels = append(l.channels, channel{to: id})
	}
	return l
}

// recover takes the log over: it gets the promise of a majority for a new epoch, and makes sure
// that a majority has the last segment. Then it hands over all edits.
//
// That majority shares a journal with every majority that has committed an edit, so the log has all
// committed edits, and no earlier writer can commit another. The last segment is written back in
// the new epoch, so that a later recovery cannot choose a different end for it. No edit is written
// before that.
func (l *editLog) recover(done func([]segment)) {
	l.ask(getEpoch{}, true, func(acks []journalAck) {
		for _, a := range acks {
			l.epoch = max(l.epoch, a.promised+1)
		}
		l.ask(newEpoch{epoch: l.epoch}, true, func(acks []journalAck) {
			log := recoverLog(segmentsOf(acks))
			proceed := func([]journalAck) {
				l.busy = false
				done(log)
			}
			if l.next = 1; log == nil {
				proceed(nil)
				return
			}
			last := log[len(log)-1]
			last.epoch, l.next = l.epoch, last.end()
			l.ask(writeEdits{segment: last}, true, proceed)
		})
	})
}

// roll begins a new segment, in which journals that are out of sync take part again.
func (l *editLog) roll(done func(edit)) { l.append(edit{change: segmentBegun}, done) }

// append calls done when a majority has the edit. Edits that come meanwhile share the next round.
// The caller must not apply the edit, or tell a client of it, before then. If the log is closed
// first, done is never called, and the edit may still be recovered.
func (l *editLog) append(e edit, done func(edit)) {
	l.queue = append(l.queue, entry{e, l.env.Cause(), done})
	l.flush()
}

func (l *editLog) flush() {
	if l.busy || len(l.queue) == 0 {
		return
	}
	var edits []edit
	for i := range l.queue {
		e := &l.queue[i]
		if e.change == segmentBegun && i > 0 {
			break
		}
		if e.txid, l.next = l.next, l.next+1; e.change == segmentBegun {
			l.first = e.txid
		}
		edits = append(edits, e.edit)
	}
	l.busy = true
	l.ask(writeEdits{segment: segment{l.first, l.epoch, edits}}, edits[0].txid == l.first, func([]journalAck) {
		batch := l.queue[:len(edits)]
		l.queue = l.queue[len(edits):]
		for _, e := range batch {
			l.env.SetCause(e.cause)
			e.done(e.edit)
		}
		l.busy = false
		l.flush()
	})
}

// ask sends a message to all journals, and calls done with the answers of a majority.
func (l *editLog) ask(m nodes.Message, resyncs bool, done func([]journalAck)) {
	r := &round{message: m, resyncs: resyncs, done: done, alarm: l.env.After(l.timeout, l.fail)}
	for i := range l.channels {
		l.channels[i].queue.Push(r)
		l.pump(&l.channels[i])
	}
}

func (l *editLog) pump(c *channel) {
	for !c.busy && !l.closed && c.queue.Len() > 0 {
		r := c.queue.Pop()
		if c.outOfSync && !r.resyncs {
			l.count(r, journalAck{})
			continue
		}
		c.busy = true
		l.env.Call(c.to, r.message, l.timeout, func(m nodes.Message, _ bool) {
			ack, _ := m.(journalAck)
			c.busy, c.outOfSync = false, !ack.ok
			l.count(r, ack)
			l.pump(c)
		})
	}
}

func (l *editLog) count(r *round, ack journalAck) {
	if ack.ok {
		r.acks = append(r.acks, ack)
	} else {
		r.failures++
	}
	switch majority := len(l.channels)/2 + 1; {
	case len(r.acks) == majority && r.alarm.Stop() && !l.closed:
		r.done(r.acks)
	case r.failures > len(l.channels)-majority && r.alarm.Stop():
		l.fail()
	}
}

func (l *editLog) fail() {
	if !l.closed {
		l.closed = true
		l.broken()
	}
}
