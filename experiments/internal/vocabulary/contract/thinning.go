package contract

import (
	"time"

	"nines/experiments/internal/scenarios/trigger"
	"nines/sim"
)

// Autoscaled is an Instance that may have an autoscaler. A command that simulates a reduced load to
// save time reports the omitted work here, so that the autoscaler decides as it would at full load.
// After the first such call, its Outlook reports only timers.
type Autoscaled interface {
	Autoscales() bool

	// SuspendScaling stops all decisions until the next call of AssumeWork.
	SuspendScaling()

	// AssumeWork adds the given number of fully busy machines to the utilisation measured from now on.
	AssumeWork(machines float64)
}

// Ejecting is an Instance whose balancers may take a machine out after some errors, or slow health checks.
type Ejecting interface {
	// Ejectors is like World.Breakers, with a trigger for each machine. At least the share left of the
	// machines stays in rotation.
	Ejectors(since sim.Time, seconds float64) (all []trigger.Trigger, left float64)
}

// Prefetching is an Instance whose consumers fetch jobs in batches and must finish them before a
// timeout. A large backlog may then be redelivered forever, although a small one drains.
type Prefetching interface {
	// CriticalBacklog returns the backlog that gives each consumer a full batch, if such a batch may
	// time out when each job takes the given time. Otherwise it returns 0.
	CriticalBacklog(takes time.Duration) int64
}

// Replicating is an Instance whose failover depends on how many writes a replica has missed. A
// command that reduces the load or skips time reports the omitted traffic here, so that replication
// lag is counted as at full load.
type Replicating interface {
	// AssumeTraffic is called after each span of time. It schedules and draws nothing.
	AssumeTraffic(Traffic)
}

// Traffic is the requests of all loads in a span of time.
type Traffic struct {
	Sent, Omitted float64
	PerSecond     float64 // at the real load
}
