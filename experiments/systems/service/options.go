package service

import (
	"fmt"
	"math"
	"slices"
	"strings"

	"nines/experiments"
	"nines/experiments/param"
	"nines/nodes/ask"
	"nines/nodes/service"
	"nines/sim/dist"
)

// Bounds that keep a mistyped number from eating the memory.
const (
	slotsMax    = 100_000
	togetherMax = 1_000_000 // of all machines
)

// options are the parameters of a service. Those that its machines know go
// straight into their options.
type options struct {
	experiments.Placement
	service.Options
	queue *int64 // nil: no bound
	calls []param.Named[call]

	branches  choices
	endpoints []param.Named[endpoint]
	offered   []*ask.Endpoint // one for each of them

	balancing
	routing
	cores float64

	connecting
	overload
	operations

	missingCalls []string
}

// MissingCalls names the calls that the real service makes and the scenario lacks.
func (o *options) MissingCalls() []string { return o.missingCalls }

func (o *options) Params() []param.Param {
	return o.conditional(slices.Concat(o.working(), o.balancingParams(), o.routingParams(), o.connectingParams(), o.protecting(), o.operating()))
}

// working returns the parameters of the machines.
func (o *options) working() []param.Param {
	return []param.Param{
		{Name: "machines", Value: param.Places(&o.Replicas), Default: "1",
			Doc: "number of machines, which are all alike; several machines have load balancers in front of them: see balancer"},
		{Name: "threads", Value: param.Int(&o.Threads, 1, slotsMax), Doc: "requests that a machine handles at the same time, including those that wait for calls; default: limited by cores only"},
		{Name: "cores", Value: param.Number(&o.cores, 0.01, slotsMax), Doc: "requests that a machine works on at the same time, without those that wait for calls. A fraction is the CPU limit of a container: 0.25 works for 25ms of each 100ms; default: as many as \"threads\"; if that is not set, 1 with a service time, and unlimited without one"},
		{Name: "queue", Value: param.Maybe(&o.queue, func(into *int64) param.Value { return param.Int(into, 0, slotsMax) }),
			Doc: "requests that may wait on a machine; further ones are rejected; default: no limit"},
		{Name: "order", Value: param.Choice(&o.LastFirst, "fifo lifo", false, true), Default: "fifo",
			Doc: "fifo: the oldest request is served first; lifo: the newest one. Under overload, lifo still serves some requests in time, and fifo none"},
		{Name: "service", Value: param.Times(&o.Service), Doc: "service time: how long a machine works on a request; default: no time"},
		{Name: "service-after", Value: param.Times(&o.After), Doc: "how long a machine works on a request after its calls have succeeded, as to render a page. Without threads it waits for a core again; default: no time"},
		{Name: "errors", Value: param.Share(&o.Errors), Default: "0%", Doc: "share of requests that fail after the service time"},
		{Name: "cancel", Value: param.Bool(&o.Cancel), Default: "false", Doc: "when it is a request's turn, drop it if its sender no longer waits"},
		{Name: "shed", Value: param.Duration(&o.ShedAfter, 1, param.Day), Doc: "drop requests that have waited this long; default: never"},
		{Name: "calls", Value: param.Systems(&o.calls),
			Doc: "the systems that are called for each request, after its service time and in the order in which they are written. Each call can have policies, from the outside to the inside: " +
				"fallback, bulkhead, deadline, retry, breaker, time-out"},
		o.choicesParam(),
		{Name: "parallel", Value: param.Bool(&o.Parallel), Default: "false", Doc: "true: call all of these systems at once, and wait for all; false: call one after another"},
		{Name: "pass-deadline", Value: param.Choice(&o.KeepsDeadline, "true false", false, true),
			Doc: "true: calls end when the deadline of the request has passed, as with gRPC; false: only their own time-outs end them, as in most HTTP servers, so one without a timeout can hold its thread for ever; default: true"},
		{Name: "endpoints", Value: param.Each(&o.endpoints, "endpoint"),
			Doc: "the things that the service can be asked for, such as pages or methods. They share its threads, cores and queue. A load chooses them with asks, and a call with do. A request that names none gets the first; default: all requests are alike"},
		{Name: "missing-calls", Value: param.Names(&o.missingCalls),
			Doc: "names for calls that the real service may make and the scenario lacks, such as [DB_HOST]. nines import writes them. They change no run, but spof, year, review and find give no all-clear; default: none"},
	}
}

// settings are those of a machine, but for what a run adds.
func (o *options) settings() service.Options {
	settings := o.Options
	if o.queue != nil {
		if settings.Queue = *o.queue; settings.Queue == 0 {
			settings.Queue = service.NoQueue
		}
	}
	return settings
}

// Check returns what is wrong with the parameters together.
func (o *options) Check(s *experiments.Scenario) (string, error) {
	o.noteParallel()
	o.Cores, o.Fraction = dist.Saturate(math.Ceil(o.cores)), o.cores-math.Floor(o.cores)
	machines := o.Machines()
	if key, err := o.checkBalancing(); err != nil {
		return key, err
	}
	if key, err := o.checkRouting(s); err != nil {
		return key, err
	}
	if key, err := o.checkChoices(); err != nil {
		return key, err
	}
	if key, err := o.checkCalls(s); err != nil {
		return strings.TrimSuffix(key, "."), err
	}
	for _, slots := range []struct {
		name  string
		count int64
	}{{"threads", o.Threads}, {"cores", o.Cores}} {
		if slots.count > togetherMax/machines {
			return slots.name, fmt.Errorf("%d %s on each of %d machines are too many: at most %d together", slots.count, slots.name, machines, togetherMax)
		}
	}
	if o.reach == ownSite && o.balancerSite != "" && o.At(o.balancerSite) == 0 {
		return "cross-site", fmt.Errorf("the balancer may use only the machines at %s, and there are none", o.balancerSite)
	}
	if key, err := o.checkPools(s); err != nil {
		return key, err
	}
	if key, err := o.checkOverload(s); err != nil {
		return key, err
	}
	if key, err := o.checkOperations(s); err != nil {
		return key, err
	}
	if o.Threads > 0 && o.Cores > o.Threads {
		return "cores", fmt.Errorf("%g cores for %d threads: a request needs both, so that some cores are never used", o.cores, o.Threads)
	}
	return "", nil
}

// meanWork returns the seconds for which a machine works on a request, before and after its calls.
func (o *options) meanWork(asked string) (seconds float64) {
	var e endpoint
	if i := o.endpointIndex(asked); i < len(o.endpoints) {
		e = o.endpoints[i].Options
	}
	for _, times := range [][2]dist.Distribution{{e.service, o.Service}, {e.after, o.After}} {
		if times[0] != nil {
			seconds += times[0].Mean() / 1e9
		} else if times[1] != nil {
			seconds += times[1].Mean() / 1e9
		}
	}
	return seconds
}
