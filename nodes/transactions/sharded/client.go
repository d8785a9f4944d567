package sharded

import (
	"slices"

	"nines/nodes"
	"nines/nodes/ask"
	"nines/sim"
)

// Port returns the coordinators, of which a client asks any.
func (o *Options) Port(c *nodes.Cluster) ask.Port {
	return ask.Port{
		Machines: ask.Machines(c, slices.Concat(o.Coordinators...)), Codec: ask.Plain{}, Alike: true, Led: len(o.Coordinators[0]) > 1,
		Dialer: func(env *nodes.Env, p ask.Port, h ask.Habits) ask.Client {
			p.Dialer = nil
			return client{p.Dial(env, h)}
		},
	}
}

// client takes an abort for the answer of the whole store. Only a retry runs the transaction again.
type client struct{ ask.Client }

func (c client) Next(now sim.Time, a *ask.Attempt, heard ask.Heard, m nodes.Message) ask.Step {
	answer, _ := m.(ask.Answer)
	if isAbort := answer.Outcome != ask.OK && answer.Done != nil; isAbort && heard == ask.Answered {
		a.Answer = answer
		return ask.Step{}
	}
	return c.Client.Next(now, a, heard, m)
}
