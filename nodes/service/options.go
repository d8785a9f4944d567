package service

import (
	"fmt"
	"math"
	"slices"
	"time"

	"nines/nodes"
	"nines/nodes/ask"
	"nines/nodes/resilience/bulkhead"
	"nines/sim"
	"nines/sim/dist"
)

// Options describe a machine of a service. The zero value answers everything at
// once.
type Options struct {
	// Threads is how many requests are under way at a time, each from its turn
	// to its answer; 0: what bounds them are the cores.
	Threads int64

	// Cores is how many requests are worked on at a time; 0 is one for each
	// thread, or one if there are no threads but a service time.
	Cores int64

	// Service is how long a request is worked on; nil is no time at all.
	Service dist.Distribution

	// Errors is the share of requests, from 0 to 1, that fail after that.
	Errors float64

	Injected *Injection // nil: no fault fails requests

	// After is how long a request is worked on once its calls have succeeded; nil is no time at all.
	After dist.Distribution

	// Queue is how many requests may wait; 0 is bulkhead.QueueMax, which none
	// ever fills, and NoQueue lets none wait.
	Queue int64

	LastFirst bool          // the newest has its turn first
	ShedAfter time.Duration // who has waited so long is shed; 0: nobody is
	Cancel    bool          // who has hung up when the turn comes is dropped

	Calls    []Dependency // asked for each request when it has been worked on
	Parallel bool         // make them all at once, and not one after the other

	// Endpoints take the place of Service, Errors and Parallel. A request that names none of
	// them gets the first. All share the threads, the cores and the queue.
	Endpoints []Endpoint

	// KeepsDeadline does not pass the deadline of a request on, as in most HTTP servers: its
	// calls go on when its sender has hung up.
	KeepsDeadline bool

	// Needs makes health checks deep: they fail with the share of Errors, and unless one machine
	// of each list takes a connection. nil: they only wait for their turn.
	Needs func() [][]ask.Machine

	// Draw returns random numbers for service times and errors; nil is
	// nodes.Env.Draw, by which each machine draws its own. Machines that share one
	// draw for the request, whichever of them has it.
	Draw func(purpose string) sim.Stream

	Overload Overload
	HangUp   HangUp
	Fraction float64 // of the last of the Cores, as in nodes.CPU

	Ledger *Ledger // of all machines of the service; nil keeps none
}

// Injection is what faults do to the machines of a service. It may change during a run.
type Injection struct {
	// Errors returns the share of a machine's requests that fail, before or after the service
	// time; nil: none do.
	Errors func(machine nodes.ID, before bool) float64
}

// NoQueue, as the Queue of a machine, rejects whoever does not have a turn at
// once.
const NoQueue = -1

// Endpoint is what a machine does for the requests that name it.
type Endpoint struct {
	Name     string
	Service  dist.Distribution // this and the others are as in Options
	Errors   float64
	Calls    []Dependency // nil: those of the Options
	Parallel bool
	Priority ask.Priority // of requests that have none yet
	After    dist.Distribution
}

// Dependency is a system that is asked for each request.
type Dependency struct {
	// Dial makes what one incarnation of the machine asks it with.
	Dial func(*nodes.Env) *ask.Caller

	// Verb is what it is asked for; nil: for the same as the machine.
	Verb     *ask.Verb
	ByClient bool          // the key of an operation with a Verb is its client
	Endpoint *ask.Endpoint // of an operation with a Verb

	Times        int64   // that it is asked for one request; 0 is 1
	AtOnce       bool    // all these times, and not one after the other
	Skipped      float64 // share of the requests, from 0 to 1, for which it is not asked
	Exclusive    bool    // a request asks at most one of such dependencies; 1 - Skipped is its share
	WithPrevious bool    // it is asked at the same time as the dependency before it
	Detached     bool    // nobody waits for its answer, so no deadline ends it
	Optional     bool    // the answer can do without it: it may fail, and Degrade leaves it out

	// When has the branches of which a request must take one for it to be asked; nil: all requests ask it.
	When []Branch

	// Beside is how far the identities of its operations are from those that the
	// machine is asked for. No two ways to a store may have the same.
	Beside uint64
	Apart  uint64 // and how far those of its Times are from each other

	// Answers tells that the answer is that of the machine, too: the value that a
	// read returns, and whether a write took effect.
	Answers bool
}

// Validate returns what is wrong with the options, or nil.
func (o Options) Validate() error {
	switch {
	case o.Threads < 0 || o.Cores < 0:
		return fmt.Errorf("%d threads and %d cores: neither may be negative", o.Threads, o.Cores)
	case o.Queue < NoQueue || o.Queue > bulkhead.QueueMax:
		return fmt.Errorf("a queue of %d: at most %d", o.Queue, bulkhead.QueueMax)
	case o.ShedAfter < 0:
		return fmt.Errorf("shed after %v: must not be negative", o.ShedAfter)
	case len(o.Endpoints) > math.MaxUint16:
		return fmt.Errorf("%d endpoints: at most %d", len(o.Endpoints), math.MaxUint16)
	case !(o.Errors >= 0 && o.Errors <= 1):
		return fmt.Errorf("a share of errors of %v: from 0 to 1", o.Errors)
	}
	return o.Overload.validate()
}

// Slots returns how many requests can have their turn at a time, and whether
// there is a bound at all.
func (o Options) Slots() (slots int64, bounded bool) {
	switch {
	case o.Threads > 0:
		return o.Threads, true
	case o.Cores > 0:
		return o.Cores, true
	case o.Service != nil || o.After != nil || slices.ContainsFunc(o.Endpoints, func(e Endpoint) bool { return e.Service != nil || e.After != nil }):
		return 1, true
	}
	return math.MaxInt64, false
}

// CPU returns that of the machine: the queue is the protocol's, so the CPU has
// a core for whoever may work.
func (o Options) CPU() nodes.CPU {
	cpu := nodes.CPU{Cores: o.Cores, Handling: nodes.NoHandling, Fraction: o.Fraction}
	if slots, bounded := o.Slots(); bounded && o.Cores == 0 {
		cpu.Cores = slots
	}
	return cpu
}

// station returns the queue and the slots in front of the work.
func (o Options) station() bulkhead.Options {
	slots, _ := o.Slots()
	station := bulkhead.Options{Permits: slots, Queue: max(o.Queue, 0), MaxWait: o.ShedAfter, LastFirst: o.LastFirst}
	if o.Queue == 0 {
		station.Queue = bulkhead.QueueMax
	}
	return station
}
