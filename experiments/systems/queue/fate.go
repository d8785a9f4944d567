package queue

import (
	"nines/experiments/internal/judge"
	"nines/nodes/ask"
	protocol "nines/nodes/messaging/queue"
	"nines/sim"
)

var (
	_ judge.Deferring = (*options)(nil)
	_ judge.Holder    = built{}
)

// Defers tells that a publication leaves a message.
func (o *options) Defers(v *ask.Verb) bool { return v == protocol.Publish }

// Jobs returns how many messages the queue has accepted.
func (b built) Jobs() int { return len(b.account.Entries) }

// Job returns the identity of a message.
func (b built) Job(number int) ask.ID { return ask.ID(b.account.Entries[number].Message) }

// Fate tells what has become of a message. A queue without any consumer is the end of its way.
func (b built) Fate(number int) judge.Result {
	e := &b.account.Entries[number]
	handedOut := b.options.AtMostOnce && !b.account.pushes && e.Deliveries > 0 // no acknowledgement follows
	switch {
	case e.Handled != sim.Never:
		return judge.Result{Fate: judge.Done, At: e.Handled}
	case e.Left == sim.Never && !b.account.pushes && !b.fetched:
		return judge.Result{Fate: judge.Done, At: e.Published, Stored: true}
	case e.Left == sim.Never || e.Open > 0:
		return judge.Waits()
	case handedOut:
		return judge.Result{Fate: judge.Done, At: e.Left}
	}
	return judge.Result{Fate: judge.Lost, At: e.Left}
}
