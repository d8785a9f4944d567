package ask

import (
	"nines/nodes"
	"nines/sim"
)

// Failures is a set of ways in which an attempt can fail.
type Failures uint8

// The ways in which an attempt can fail.
const (
	NoConnection Failures = 1 << iota // no machine has got the request
	Rejection                         // a machine has turned it away, and done nothing
	Reset                             // the connection broke, or a proxy gave up
	Timeout                           // it had all its time
	Error                             // a machine has answered with one
)

// Relayed is an answer that a proxy gives in the place of a machine.
type Relayed interface {
	// Unavailable returns why the machine has not answered.
	Unavailable() Unavailable
}

// lookBehind notes what a proxy has heard, if the answer is its own.
func (t *try) lookBehind(answer nodes.Message) {
	if r, ok := answer.(Relayed); ok && r.Unavailable().Forwarded {
		t.heard = Silence
	} else if ok {
		t.heard = Refused
	}
}

// failure returns how an attempt has failed. A client that was refused until its time was over
// has failed in both ways.
func (t *try) failure(now sim.Time) (f Failures) {
	if now >= t.Until && t.Background == 0 {
		f = Timeout
	}
	switch {
	case t.heard == Answered && t.Outcome == Fail:
		return f | Rejection
	case t.heard == Answered:
		return Error
	case t.Outcome == Fail:
		return f | NoConnection
	case f == 0 && now < t.Until:
		return Reset
	}
	return Timeout
}

// final tells whether the policies allow no retry after a failed attempt.
func (t *try) final(now sim.Time) bool {
	p := &t.call.caller.Policies
	notListed := p.RetryOn != 0 && p.RetryOn&t.failure(now) == 0
	return notListed || p.RetrySafe && t.call.uncertain
}
