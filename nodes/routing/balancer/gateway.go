package balancer

import (
	"nines/nodes"
	"nines/nodes/ask"
)

// badGateway is what a balancer with Options.Once says in the place of its target. Unlike an
// ask.Unavailable it is an answer, so the client does not turn to another balancer.
type badGateway ask.Unavailable

// Gateway returns the codec for clients of balancers with Options.Once.
func Gateway(c ask.Codec) ask.Codec { return gateway{c} }

type gateway struct{ ask.Codec }

func (g gateway) Answer(o *ask.Operation, m nodes.Message) ask.Answer {
	switch failure, ok := m.(badGateway); {
	case !ok:
		return g.Codec.Answer(o, m)
	case failure.Forwarded:
		return ask.Answer{Reason: failure.Reason}
	default:
		return ask.Answer{Outcome: ask.Fail, Reason: failure.Reason}
	}
}
