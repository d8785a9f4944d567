package saga

import (
	"nines/experiments/internal/vocabulary/fates"
	"nines/nodes/ask"
	protocol "nines/nodes/transactions/saga"
	"nines/sim"
)

var (
	_ fates.Deferring = (*options)(nil)
	_ fates.Holder    = (*instance)(nil)
)

// Defers tells that each operation leaves an order. Even if its answer waits for the steps, it
// does not wait for publications and commits.
func (o *options) Defers(*ask.Verb) bool { return true }

// Jobs returns how many orders have begun.
func (b *instance) Jobs() int { return len(b.Journal.Orders) }

// Job returns the identity of an order.
func (b *instance) Job(number int) ask.ID { return b.Journal.Orders[number].ID }

// Fate tells whether an order is completed, committed and published.
func (b *instance) Fate(number int) fates.Result {
	o := b.Journal.Orders[number]
	r, last := fates.Waits(), o.Events[len(o.Events)-1].At
	switch {
	case o.Declined:
		return fates.Result{Fate: fates.Declined, At: givenUp(o)}
	case o.Phase == protocol.Undoing || o.Phase == protocol.Undone:
		return fates.Result{Fate: fates.Failed, At: givenUp(o)}
	case o.Phase == protocol.Completed:
		r = fates.Result{Fate: fates.Done, At: o.Ended}
		for _, c := range b.Publish {
			r = r.And(b.fateOfCall(o, c, b.Outbox))
		}
		for i := 0; b.TwoPhase && i < len(b.Steps); i++ {
			r = r.And(b.fateOfCall(o, b.Steps[i].Commit, true))
		}
	}
	if r.Fate == fates.Waiting && b.forgets()(o.ID) {
		return fates.Result{Fate: fates.Lost, At: last}
	}
	return r
}

// givenUp returns when it was decided to undo an order. That is the end of its work, however long
// the compensations are repeated.
func givenUp(o *protocol.Order) sim.Time {
	for i := range o.Events {
		if e := &o.Events[i]; e.Phase == protocol.Undoing || e.Phase == protocol.Undone {
			return e.At
		}
	}
	return o.Ended
}

// fateOfCall is about a call that follows the completion of an order. One that is not repeated
// has only its time limit, even if a crash keeps it from being made.
func (b *instance) fateOfCall(o *protocol.Order, c *protocol.Call, repeated bool) fates.Result {
	for i := len(o.Events) - 1; i >= 0; i-- {
		if e := &o.Events[i]; e.Call == c && e.Outcome == ask.OK {
			return fates.Result{Fate: fates.Done, At: e.At}
		}
	}
	if over := o.Ended.Add(c.Limit); !repeated && b.world.Engine.Now() > over {
		return fates.Result{Fate: fates.Lost, At: over, System: b.targets[c].system}
	}
	return fates.Waits()
}
