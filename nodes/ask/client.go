package ask

import (
	"time"

	"nines/nodes"
	"nines/sim"
)

// Client is what one machine knows of a system that it asks: whom to ask, how to
// speak, and when to turn to somebody else. It is a state machine without
// timers: a Caller does what it says. A crash of the machine ends it.
type Client interface {
	// Next says what to do for an attempt: at first, and again whenever a step has
	// ended. It writes into the attempt's Answer what is known by then. m is the
	// message of who answered; nil otherwise.
	Next(now sim.Time, a *Attempt, heard Heard, m nodes.Message) Step
}

// Attempt is an operation under way, with what its client has found out so far.
type Attempt struct {
	Operation
	Answer
	Machine nodes.ID // that was asked last
	Turns   int64    // how many were asked
	Until   sim.Time // the attempt is over then, by the clock of Next

	// Avoid is set for a hedge, or by RetryElsewhere: the machines that its other attempts have asked last. A client
	// asks another one if that can answer as well.
	Avoid []nodes.ID

	tried uint64 // a bit for each machine, which 64 machines apart share
	search
}

// Heard is how a step of an attempt ended.
type Heard uint8

const (
	Nothing  Heard = iota // the attempt begins
	Answered              // by the machine that was asked
	Refused               // by a machine whose process is dead: nothing has happened
	Silence               // for as long as the step said, or until the connection broke
	Woken                 // from a wait
	Late                  // answered by a machine that was silent before; unless its Answer is OK, the Step does not count
)

// Step is what to do next for an attempt. The zero Step ends it: its Answer
// stands.
type Step struct {
	To      nodes.ID
	Message nodes.Message // for To; nil: there is nobody to ask now
	// For is how long to wait: for the answer, or before Next is asked again. With
	// a message, 0 is as long as the attempt has.
	For time.Duration
}

// Codec is how operations are spoken in a system's own messages.
type Codec interface {
	// Request returns the message that asks for an operation; whoever asks waits
	// so long for the answer.
	Request(o *Operation, wait time.Duration) nodes.Message
	// Answer reads an answer.
	Answer(o *Operation, m nodes.Message) Answer
}

// Resolver knows whom clients are to ask, as a name service does.
type Resolver interface {
	// Resolve returns the machine that a client asks now.
	Resolve(client uint64, now sim.Time) nodes.ID
}
