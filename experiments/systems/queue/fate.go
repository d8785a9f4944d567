package queue

import (
	"nines/experiments/internal/vocabulary/fates"
	"nines/nodes/ask"
	protocol "nines/nodes/messaging/queue"
	"nines/sim"
)

var (
	_ fates.Deferring = (*options)(nil)
	_ fates.Holder    = built{}
)

// Defers tells that a publication leaves a message.
func (o *options) Defers(v *ask.Verb) bool { return v == protocol.Publish }

// Jobs returns how many messages the queue has accepted.
func (b built) Jobs() int { return len(b.account.Entries) }

// Job returns the identity of a message.
func (b built) Job(number int) ask.ID { return ask.ID(b.account.Entries[number].Message) }

// Fate tells what has become of a message. A queue without any consumer is the end of its way.
func (b built) Fate(number int) fates.Result {
	e := &b.account.Entries[number]
	handedOut := b.options.AtMostOnce && !b.account.pushes && e.Deliveries > 0 // no acknowledgement follows
	switch {
	case e.Handled != sim.Never:
		return fates.Result{Fate: fates.Done, At: e.Handled}
	case e.Left == sim.Never && !b.account.pushes && !b.fetched:
		return fates.Result{Fate: fates.Done, At: e.Published, Stored: true}
	case e.Left == sim.Never || e.Open > 0:
		return fates.Waits()
	case handedOut:
		return fates.Result{Fate: fates.Done, At: e.Left}
	}
	return fates.Result{Fate: fates.Lost, At: e.Left}
}
