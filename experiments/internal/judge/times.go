package judge

import "time"

// Retaining are the options of a Holder that drops jobs at some age, and in which nothing else
// expires. A command that skips time computes those losses, and need not wait for them.
type Retaining interface {
	Retention() time.Duration
}

// Recovering are the options of a system that gets lost data back long after the fault is over.
type Recovering interface {
	// RestoreTime returns the usual time from the damage until then; 0 if nothing is restored.
	RestoreTime() time.Duration
}
