package saga

import (
	"slices"

	"nines/nodes/ask"
	protocol "nines/nodes/transactions/saga"
)

// progress is what the orchestrator knows of one call of an order.
type progress struct {
	last     *protocol.Event // nil: it was never made
	answered bool            // it got a yes or a no; an earlier leader may hear of its own call after that
	done     bool            // it got a yes
	strays   bool            // an attempt got no clear answer
}

func progressOf(o *protocol.Order, c *protocol.Call) (p progress) {
	for i := range o.Events {
		e := &o.Events[i]
		if e.Call != c {
			continue
		}
		askedAgain := e.What == protocol.Asked && p.last != nil && p.last.What == protocol.Asked // before any answer
		p.strays = p.strays || e.Strays || askedAgain
		p.answered = p.answered || e.Outcome == ask.OK
		p.done = p.done || e.Outcome == ask.OK && !e.Declined
		p.last = e
	}
	p.strays = p.strays || p.last != nil && p.last.What == protocol.Asked
	return p
}

// unfinished tells whether the orchestrator still owes a call for an order.
func (a *account) unfinished(o *protocol.Order) bool {
	owed := func(c *protocol.Call) bool { return c != nil && !progressOf(o, c).answered }
	switch o.Phase {
	case protocol.Completed:
		return a.Outbox && slices.ContainsFunc(a.Publish, owed) || slices.ContainsFunc(a.Steps, func(s protocol.Step) bool { return owed(s.Commit) })
	case protocol.Undone:
		return a.TwoPhase && slices.ContainsFunc(a.Steps, func(s protocol.Step) bool { return progressOf(o, s.Do).last != nil && owed(s.Undo) })
	}
	return true
}
