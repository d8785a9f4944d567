package saga

import (
	"nines/nodes"
	"nines/nodes/ask"
	"nines/nodes/consensus/host"
	"nines/sim"

	"github.com/google/btree"
)

// Phase is how far an order has come.
type Phase uint8

const (
	Doing     Phase = iota
	Undoing         // a step has failed, and the compensations are under way
	Completed       // all steps are done
	Undone          // all compensations have ended, or the abort is decided
)

// order is a saga.
type order struct {
	id          ask.ID
	client, key uint64
	incarnation uint64 // tells it from an earlier order of its identity, which was forgotten
	number      uint64 // in order of their beginnings

	phase Phase
	step  int64 // whose call is next
	// version counts the records that have changed the order. A result carries the version at which its
	// call began, and is applied only if that is still the version. So each version takes at most one
	// result, however many leaders have made the call.
	version  uint64
	failures int64 // of that call
	// unsure says that some attempt of that call may have taken effect. If the step then fails
	// without being declined, it is compensated too.
	unsure   bool
	declined bool

	// These are not durable.
	cause   sim.Cause
	waiting []nodes.Request
}

// result is how a call has ended.
type result uint64

const (
	succeeded result = iota
	declined
	failed // without any effect
	unknown
)

// The first word of a record.
const (
	begun    = iota // identity, client, key, incarnation
	answered        // identity, version, step, result
	sent            // relay, number of the row
	takeover
)

// state is what the log says. Only its records change it, and Apply reads no clock and draws
// nothing, so every member and incarnation comes to the same state. Orders are never removed: that
// is how a repeated request finds its first attempt.
type state struct {
	*Options
	orders    map[ask.ID]*order
	open      *btree.BTreeG[*order] // that are Doing or Undoing
	relays    []*relay
	rows      uint64 // the last number
	takeovers int64
}

const degree = 32 // of the trees

// stale is the answer to a record that changes nothing.
var stale = ask.Answer{Outcome: ask.Fail}

// Apply executes a record.
func (s *state) Apply(_ uint64, record []byte) ask.Answer {
	d := host.Decoder(record)
	switch d.Number() {
	case begun:
		o := &order{id: ask.ID(d.Number()), client: d.Number(), key: d.Number(), incarnation: d.Number(), number: uint64(len(s.orders) + 1)}
		if s.orders[o.id] != nil {
			return stale
		}
		s.orders[o.id] = o
		s.open.ReplaceOrInsert(o)
		s.settle(o)
	case answered:
		o := s.orders[ask.ID(d.Number())]
		if o == nil || o.version != d.Number() {
			return stale
		}
		o.step = int64(d.Number())
		s.applyResult(o, result(d.Number()))
	case sent:
		s.relays[d.Number()].rows.Delete(&row{number: d.Number()})
	case takeover:
		s.takeOver()
	}
	return ask.Answer{Outcome: ask.OK}
}

// applyResult moves an order on by the result of its call. An order turns from Doing to Undoing at most
// once, and never back. Compensations run in the reverse order of the steps.
func (s *state) applyResult(o *order, r result) {
	step := &s.Steps[o.step]
	o.unsure = o.unsure || r == unknown
	retriesUndo, retriesStep := o.phase == Undoing && o.failures+1 != step.Attempts, o.phase == Doing && step.Persistent
	switch {
	case r >= failed && (retriesUndo || retriesStep):
		o.failures++
	case o.phase == Undoing:
		o.moveTo(o.step - 1)
	case r == succeeded:
		o.moveTo(o.step + 1)
	case s.TwoPhase || o.unsure && r != declined:
		o.phase, o.declined = Undoing, r == declined
		o.moveTo(o.step)
	default:
		o.phase, o.declined = Undoing, r == declined
		o.moveTo(o.step - 1)
	}
	s.settle(o)
}

func (o *order) moveTo(step int64) { o.step, o.failures, o.unsure = step, 0, false }

// takeOver makes the results of earlier leaders late. Their calls may have taken effect. In a
// two-phase commit, an order without a logged decision is aborted at every participant.
func (s *state) takeOver() {
	s.takeovers++
	for _, o := range s.unfinished() {
		if o.unsure = true; s.TwoPhase {
			o.phase, o.step = Undoing, int64(len(s.Steps)-1)
		}
		s.settle(o)
	}
}

func (s *state) unfinished() (all []*order) {
	s.open.Ascend(func(o *order) bool {
		all = append(all, o)
		return true
	})
	return all
}

// settle ends an order that has no call left. Its rows are in the same record as its end. So no
// crash can leave an order ended without its outbox rows, or publish for an order that has not
// ended. Every record that changes an order must end here, because this advances its version.
func (s *state) settle(o *order) {
	for o.phase == Undoing && o.step >= 0 && (s.TwoPhase || s.Steps[o.step].Undo == nil) {
		s.addRow(o, s.Steps[o.step].Undo)
		o.step--
	}
	switch o.version++; o.step {
	case -1:
		o.phase = Undone
		s.open.Delete(o)
	case int64(len(s.Steps)):
		o.phase = Completed
		s.open.Delete(o)
		for i := range s.Steps {
			s.addRow(o, s.Steps[i].Commit)
		}
		for _, c := range s.Publish {
			s.addRow(o, c)
		}
	}
	s.Journal.reached(o)
}

// addRow makes a row for a call, if that has a relay.
func (s *state) addRow(o *order, c *Call) {
	for _, r := range s.relays {
		if r.call == c {
			s.rows++
			r.rows.ReplaceOrInsert(&row{number: s.rows, order: o, takeovers: s.takeovers})
		}
	}
}

// Logged returns the orders that a log has, in order.
func Logged(l *host.Log) (orders []ask.ID) {
	for _, record := range l.Commands {
		if d := host.Decoder(record); d.Number() == begun {
			orders = append(orders, ask.ID(d.Number()))
		}
	}
	return orders
}
