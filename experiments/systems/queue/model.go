package queue

import (
	"nines/nodes/ask"
	protocol "nines/nodes/messaging/queue"
	"nines/workloads/check"
	"nines/workloads/history"
)

// model is a queue that does one operation after another. It judges each message by
// itself: nobody receives it before it is published, or after it was acknowledged. It may
// be received twice, and messages may be received in any order, because of redeliveries.
var model = check.Model{
	Part:      func(op *history.Op) uint64 { return uint64(subject(op)) },
	Begin:     unknown,
	Violation: "a message was received before it was published, or after it was acknowledged",
	Step: func(state any, op *history.Op) (any, bool) {
		switch op.Verb {
		case protocol.Publish:
			return waiting, state == unknown
		case protocol.Acknowledge:
			return handled, true
		}
		return state, op.Result == ask.Nil || state == waiting
	},
}

// What becomes of one message.
type stage uint8

const (
	unknown stage = iota
	waiting
	handled
)

// subject returns the message that an operation is about; one that found none is about
// itself.
func subject(op *history.Op) ask.Value {
	switch {
	case op.Verb == protocol.Publish:
		return op.Arg
	case op.Verb == protocol.Acknowledge:
		return op.Old
	case op.Result != ask.Nil:
		return op.Result
	}
	return ask.Value(op.ID)
}
