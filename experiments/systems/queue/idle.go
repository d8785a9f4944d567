package queue

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	protocol "nines/nodes/messaging/queue"
)

// These say why a parameter has no effect, or return "".

func (o *options) alone() string {
	if !o.replicated() {
		return "a single machine holds no elections: set machines: 3"
	}
	return ""
}

func (o *options) noElection() string {
	if o.poll > 0 && o.election > o.poll+time.Second {
		return fmt.Sprintf("`poll` detects an unresponsive leader sooner, within %v", o.poll)
	}
	return o.alone()
}

func (o *options) unread() string {
	if o.scenario == nil { // a program has built the options without a check
		return ""
	}
	for _, p := range o.scenario.Systems {
		if p.Options.Places() == o.Places() && len(o.calls) == 0 && !slices.Contains(o.scenario.AskedFor(p.Name), protocol.Receive) {
			return "the queue has no consumer: name the workers in `calls`"
		}
	}
	return ""
}

func (o *options) neverGivesUp() string {
	if o.Unlimited {
		return "there is no delivery limit"
	}
	return o.once()
}

func (o *options) noWorkerTimeout() string {
	dropsConsumers := o.heartbeats && o.hasConsumers(o.scenario)
	if len(o.calls) > 0 && o.calls[0].Options.Settings().Timeout > 0 && !dropsConsumers {
		return "the timeout of the call ends each delivery"
	}
	return o.pulled()
}

func (o *options) noConsumers() string {
	switch {
	case len(o.calls) == 0:
		return o.pulled()
	case !o.callsService(o.scenario):
		return "only the machines of a service are consumers"
	case o.CountRefusals:
		return "with count-refusals, messages are delivered whether a worker is there or not"
	}
	return ""
}

func (o *options) noHeartbeats() string {
	if o.hasConsumers(o.scenario) {
		return ""
	}
	return cmp.Or(o.noConsumers(), "the workers do not consume directly from the queue: set dispatch: direct")
}

func (o *options) pulled() string {
	if len(o.calls) == 0 {
		return "clients fetch the messages themselves: name the workers in `calls`"
	}
	return ""
}

func (o *options) once() string {
	if o.AtMostOnce {
		return "with guarantee: at-most-once a message is deleted before its only delivery"
	}
	return ""
}

func (o *options) pulledOnce() string {
	if o.pulled() == "" {
		return ""
	}
	return o.once()
}

func (o *options) noRequeue() string {
	if o.Requeue != nil && *o.Requeue >= o.Visibility {
		return fmt.Sprintf("a message is redelivered at the visibility timeout anyway, after %v", o.Visibility)
	}
	return cmp.Or(o.pulled(), o.once())
}
