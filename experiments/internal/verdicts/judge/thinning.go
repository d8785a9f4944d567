package judge

import (
	"time"

	"nines/experiments/internal/scenarios/trigger"
	"nines/sim"
)

// Autoscaled is an Instance that may have an autoscaler. Whoever thins the load tells it so, and it
// then decides as it would at the real load. From the first such call on, its Outlook has only timers.
type Autoscaled interface {
	Autoscales() bool

	// SuspendScaling stops all decisions until the next call of AssumeWork.
	SuspendScaling()

	// AssumeWork adds the work of so many busy machines to what it measures from now on.
	AssumeWork(machines float64)
}

// Flushable is an Instance that has only copies of what another system keeps, as a cache does.
type Flushable interface {
	// HoldsCopies tells whether a restart of its machines costs nothing but misses.
	HoldsCopies() bool
}

// Ejecting is an Instance whose balancers may take a machine out after some errors, or slow health checks.
type Ejecting interface {
	// Ejectors is like World.Breakers, with a trigger for each machine. At least the share left of the
	// machines stays in rotation.
	Ejectors(since sim.Time, seconds float64) (all []trigger.Trigger, left float64)
}

// Prefetching is an Instance whose consumers take many jobs at once, and must finish them in time.
// A large backlog may then be delivered again and again, although a small one is worked off.
type Prefetching interface {
	// CriticalBacklog returns the one that gives each consumer a full batch, if a job takes so long
	// that such a batch may be late. Otherwise it returns 0.
	CriticalBacklog(takes time.Duration) int64
}

// Replicating is an Instance whose failover depends on how many writes a replica has missed.
// Whoever thins the load or skips time tells it so, and it then counts as it would at the real load.
type Replicating interface {
	// AssumeTraffic is called after each span of time. It schedules and draws nothing.
	AssumeTraffic(Traffic)
}

// Traffic is the requests of all loads in a span of time.
type Traffic struct {
	Sent, Omitted float64
	PerSecond     float64 // at the real load
}
