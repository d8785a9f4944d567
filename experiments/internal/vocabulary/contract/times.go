package contract

import "time"

// Retaining are the options of a Holder that may drop jobs at some age. A command that skips time
// computes those losses, and need not wait for them.
type Retaining interface {
	Retention() Retention
}

// Retention says how jobs are dropped.
type Retention struct {
	Age     time.Duration // experiments.Endless: none is
	Forfeit bool          // with the oldest job, all that wait behind it are lost
	Besides bool          // something else expires too, and the system's Outlook tells only of that
}

// Recovering are the options of a system that gets lost data back long after the fault is over.
type Recovering interface {
	// RestoreTime returns the usual time from the damage until then; 0 if nothing is restored.
	RestoreTime() time.Duration
}

// Relying are the options of a system that needs others without calling them for a request, such as a coordinator.
type Relying interface {
	// ReliesOn returns the names of these systems.
	ReliesOn() []string
}
