package contract

import "time"

// Retaining are the options of a Holder that may drop jobs at some age. A command that skips time
// computes those losses, and need not wait for them. It is no trait, because a queue must search
// the whole scenario for its consumers.
type Retaining interface {
	Retention() Retention
}

// Retention says how jobs are dropped.
type Retention struct {
	Age     time.Duration // experiments.Endless: none is
	Forfeit bool          // with the oldest job, all that wait behind it are lost
	Besides bool          // something else expires too, and the system's Outlook tells only of that
}
