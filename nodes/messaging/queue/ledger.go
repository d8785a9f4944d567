package queue

import (
	"nines/nodes/ask"
	"nines/sim"
)

// Ledger is what became of the messages of one queue in all its incarnations, in true
// time. Make one with NewLedger.
type Ledger struct {
	Entries []Entry // in the order in which they were published

	engine  *sim.Engine
	numbers map[ask.Value]int // of entries
}

// Entry is one message.
type Entry struct {
	Message    ask.Value
	Published  sim.Time // it was on the disk
	Left       sim.Time // it did not wait any more: handled, given up or lost; sim.Never: it still waits
	Handled    sim.Time // a worker said that it has done the work; sim.Never: none did
	Deliveries int64    // that may have reached a worker
}

// NewLedger returns an empty ledger.
func NewLedger(e *sim.Engine) *Ledger {
	return &Ledger{engine: e, numbers: make(map[ask.Value]int)}
}

// Entry returns that of a message; nil if the queue never had it.
func (l *Ledger) Entry(message ask.Value) *Entry {
	if n, known := l.numbers[message]; known {
		return &l.Entries[n]
	}
	return nil
}

// The queue writes through these; without a ledger they do nothing.

func (l *Ledger) published(message ask.Value) {
	if l != nil && l.Entry(message) == nil {
		l.numbers[message] = len(l.Entries)
		l.Entries = append(l.Entries, Entry{Message: message, Published: l.engine.Now(), Left: sim.Never, Handled: sim.Never})
	}
}

func (l *Ledger) delivered(m *message) {
	if l == nil {
		return
	}
	e := l.Entry(m.content)
	e.Deliveries++
	if m.state == gone {
		e.Left = min(e.Left, l.engine.Now())
	}
}

// refused takes back a delivery.
func (l *Ledger) refused(message ask.Value) {
	if l != nil {
		e := l.Entry(message)
		e.Deliveries--
		e.Left = sim.Never
	}
}

func (l *Ledger) handled(message ask.Value) {
	if l != nil {
		e := l.Entry(message)
		e.Handled = l.engine.Now()
		e.Left = min(e.Left, e.Handled)
	}
}

func (l *Ledger) gaveUp(message ask.Value) {
	if l != nil {
		l.Entry(message).Left = l.engine.Now()
	}
}

// recovered compares the ledger with what a queue found on its disk. It may find messages
// that it had no time to confirm, and may miss others that the disk has lost.
func (l *Ledger) recovered(q *Queue) {
	if l == nil {
		return
	}
	q.ready.Ascend(func(m *message) bool {
		l.published(m.content)
		return true
	})
	for i := range l.Entries {
		if e := &l.Entries[i]; !q.Holds(e.Message) {
			e.Left = min(e.Left, l.engine.Now())
		}
	}
}
