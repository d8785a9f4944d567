package queue

import (
	"time"

	"nines/nodes/ask"
	"nines/nodes/internal/grow"
	"nines/sim"
)

// Ledger is what became of the messages of one queue in all its incarnations, in true
// time. Make one with NewLedger.
//
// In a group, a leader may go on for a while after the next one was elected. The ledger notes what
// the workers of both do, but only the later one says which messages wait.
type Ledger struct {
	Entries []Entry // in the order in which they were published

	Serving   bool     // the queue is up, and has read its disk; in a group, the latest leader still leads
	Polled    bool     // some client has asked for a message
	FoundNone sim.Time // a client last asked for one and got none
	Deserted  sim.Time // the queue last found that it had no consumer

	engine  *sim.Engine
	numbers map[ask.Value]int // of entries

	queue   *Queue             // that says which messages wait; nil: none does
	reigns  int64              // how many queues have done so
	term    uint64             // of the last of them
	settled int                // so many first entries had left a group for good by then
	gone    int                // so many first entries do not wait now
	shaken  bool               // a replica has lost its disk, so any message may come back
	givenUp map[ask.Value]bool // by some leader
}

// Entry is one message.
type Entry struct {
	Message    ask.Value
	Published  sim.Time // it was on the disk
	Left       sim.Time // it did not wait any more: handled, given up or lost; sim.Never: it still waits
	Handled    sim.Time // a worker said that it has done the work; sim.Never: none did
	Deliveries int64    // that may have reached a worker

	Taken sim.Time // it was last chosen for a delivery
	Ended sim.Time // the queue last stopped attending to a delivery of it
	Open  int64    // deliveries that the queue attends to: calls of workers, or answers that wait for the disk

	Key uint64 // with which it was published

	Refusals int64         // further deliveries that reached no worker, and count by Options.CountRefusals
	Took     time.Duration // from Taken to the end of the last delivery that has ended
}

// NewLedger returns an empty ledger.
func NewLedger(e *sim.Engine) *Ledger {
	return &Ledger{engine: e, numbers: make(map[ask.Value]int), givenUp: make(map[ask.Value]bool)}
}

// Entry returns that of a message; nil if the queue never had it.
func (l *Ledger) Entry(message ask.Value) *Entry {
	if n, known := l.numbers[message]; known {
		return &l.Entries[n]
	}
	return nil
}

// Unsettled returns the entries from the first that waits.
func (l *Ledger) Unsettled() []Entry {
	for l.gone < len(l.Entries) && l.Entries[l.gone].Left != sim.Never {
		l.gone++
	}
	return l.Entries[l.gone:]
}

// The queue writes through these; without a ledger they do nothing.

// follows tells whether a queue says which messages wait.
func (l *Ledger) follows(q *Queue) bool { return l != nil && l.queue == q }

// published notes a message. One that only an earlier leader has does not wait, unless a later one finds it.
func (l *Ledger) published(m *message) {
	if l == nil || l.Entry(m.content) != nil {
		return
	}
	e := Entry{Message: m.content, Key: m.key, Published: l.engine.Now(), Left: sim.Never, Handled: sim.Never}
	if m.queue.replica != nil && !l.follows(m.queue) {
		e.Left = e.Published
	}
	l.numbers[m.content] = len(l.Entries)
	l.Entries = append(grow.Doubled(l.Entries), e)
}

func (l *Ledger) polled(q *Queue, found bool) {
	if !l.follows(q) {
		return
	}
	l.Polled = true
	if !found {
		l.FoundNone = l.engine.Now()
	}
}

func (l *Ledger) attended(q *Queue, hasConsumer bool) {
	if !hasConsumer && l.follows(q) {
		l.Deserted = l.engine.Now()
	}
}

func (l *Ledger) taken(m *message) {
	if l.follows(m.queue) {
		e := l.Entry(m.content)
		e.Taken = l.engine.Now()
		e.Open++
	}
}

func (l *Ledger) ended(m *message) {
	if l.follows(m.queue) {
		e := l.Entry(m.content)
		e.Ended, e.Open = l.engine.Now(), max(e.Open-1, 0)
		e.Took = e.Ended.Sub(e.Taken)
	}
}

func (l *Ledger) delivered(m *message) {
	if l == nil {
		return
	}
	e := l.Entry(m.content)
	e.Deliveries++
	if m.state == gone && l.follows(m.queue) {
		e.Left = min(e.Left, l.engine.Now())
	}
}

// refused takes back a delivery.
func (l *Ledger) refused(message ask.Value, counts bool) {
	if l == nil {
		return
	}
	e := l.Entry(message)
	if e.Deliveries--; counts {
		e.Refusals++
	}
}

// waits notes that a message is back in the queue.
func (l *Ledger) waits(m *message) {
	if l.follows(m.queue) {
		n := l.numbers[m.content]
		l.Entries[n].Left, l.gone = sim.Never, min(l.gone, n)
	}
}

func (l *Ledger) handled(m *message) {
	if !l.follows(m.queue) {
		l.worked(m.content)
		return
	}
	e := l.Entry(m.content)
	e.Handled = l.engine.Now()
	e.Left = min(e.Left, e.Handled)
}

// worked notes an acknowledgement that did not delete its message.
func (l *Ledger) worked(message ask.Value) {
	if l != nil {
		e := l.Entry(message)
		e.Handled = min(e.Handled, l.engine.Now())
	}
}

// stopped notes that a queue has crashed or was deposed.
func (l *Ledger) stopped(q *Queue) {
	if l.follows(q) {
		l.queue, l.Serving = nil, false
	}
}

// gaveUp tells whether an earlier leader, which could not commit it, has given the message up already.
func (l *Ledger) gaveUp(m *message) (again bool) {
	if l.follows(m.queue) {
		l.Entry(m.content).Left = l.engine.Now()
	}
	if l != nil && m.queue.replica != nil {
		again, l.givenUp[m.content] = l.givenUp[m.content], true
	}
	return again
}

// recovered notes what a queue found among its records. It may find messages that it had no time
// to confirm. A leader that learns late of its election can have a successor already.
func (l *Ledger) recovered(q *Queue) {
	if l == nil {
		return
	}
	q.ready.Ascend(func(m *message) bool {
		l.published(m)
		return true
	})
	if q.term >= l.term {
		l.follow(q)
	}
}

// follow compares the ledger with a queue. That may miss messages that disks have lost. A leader
// may also have some that the one before it has deleted, but could not commit.
func (l *Ledger) follow(q *Queue) {
	l.queue, l.term, l.Serving = q, q.term, true
	l.reigns++
	for i := l.settled; i < len(l.Entries); i++ {
		e := &l.Entries[i]
		e.Open, e.Ended = 0, l.engine.Now()
		if m := q.messages[e.Message]; m == nil || m.state == dead {
			e.Left = min(e.Left, l.engine.Now())
		} else if q.replica != nil {
			e.Left, l.gone = sim.Never, min(l.gone, i)
		}
	}
	for q.replica != nil && !l.shaken && l.settled < len(l.Entries) && l.Entries[l.settled].Left != sim.Never {
		l.settled++
	}
}

// Terms do not order the leaders of a group that has lost disks. The last three are for that case.

// wiped notes that a replica begins with an empty disk, so that terms may be counted anew.
func (l *Ledger) wiped() {
	if l != nil {
		l.term, l.settled, l.shaken = 0, 0, l.reigns > 0
	}
}

// reign returns a number that changes whenever the ledger follows another queue.
func (l *Ledger) reign() int64 {
	if l == nil {
		return 0
	}
	return l.reigns
}

// committed notes that a majority has accepted a record that a queue wrote in a reign. If that
// reign lasts, no other queue can be the later one.
func (l *Ledger) committed(q *Queue, reign int64) {
	if l != nil && l.queue != q && l.reigns == reign {
		l.follow(q)
	}
}
