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

func (o *options) Params() []param.Param {
	return o.conditional(slices.Concat(o.working(), o.balancingParams(), o.routingParams(), o.connectingParams(), o.protecting(), o.operating()))
}

// working returns the parameters of the machines.
func (o *options) working() []param.Param {
	return []param.Param{
		{Name: "machines", Value: param.Places(&o.Replicas), Default: "1",
			Doc: "number of identical machines. With more than one, load balancers are placed in front of them (see `balancer`)"},
		{Name: "threads", Value: param.Int(&o.Threads, 1, slotsMax), Doc: "maximum number of requests that a machine handles at once, including those waiting for downstream calls; default: limited by cores only"},
		{Name: "cores", Value: param.Number(&o.cores, 0.01, slotsMax), Doc: "CPU cores per machine: how many requests it can process at once. A request that waits for a downstream call uses no core. " +
			"A fraction is a container's CPU limit: 0.25 runs for 25ms of every 100ms; default: the value of `threads`; " +
			"if that is not set, 1 with a service time, and unlimited without one"},
		{Name: "queue", Label: "queue length", Value: param.Maybe(&o.queue, func(into *int64) param.Value { return param.Int(into, 0, slotsMax) }),
			Doc: "maximum number of queued requests per machine, beyond which requests are rejected; default: no limit"},
		{Name: "order", Label: "queue order", Value: param.Choice(&o.LastFirst, "fifo lifo", false, true), Default: "fifo",
			Doc: "the order in which queued requests are served; fifo: oldest first; lifo: newest first. " +
				"Under sustained overload with an unbounded queue, `lifo` still serves some requests within their deadline, while `fifo` serves none"},
		{Name: "service", Label: "service time", Value: param.Times(&o.Service), Doc: "service time: how long a machine takes to process a request; default: no time"},
		{Name: "service-after", Label: "post-processing time", Value: param.Times(&o.After), Doc: "processing time after a request's downstream calls have succeeded, for example to render a page. Unless `threads` is set, the request queues for a core again; default: no time"},
		{Name: "errors", Label: "error rate", Value: param.Share(&o.Errors), Default: "0%", Doc: "share of requests that fail after the service time"},
		{Name: "cancel", Label: "dropping of stale requests", Value: param.Bool(&o.Cancel), Default: "false", Doc: "true: when a request reaches the head of the queue, drop it if its caller has stopped waiting"},
		{Name: "shed", Label: "queue time limit", Value: param.Duration(&o.ShedAfter, 1, param.Day), Doc: "load shedding: drop requests that have been queued for this long; default: never"},
		{Name: "calls", Value: param.Systems(&o.calls),
			Doc: "the downstream systems that each request calls. Calls are made after the service time, in the order listed. " +
				"Each call can have these policies, from outermost to innermost: fallback, bulkhead, deadline, retry, breaker, timeout"},
		o.choicesParam(),
		{Name: "parallel", Label: "parallel calls", Value: param.Bool(&o.Parallel), Default: "false", Doc: "true: make all downstream calls concurrently, and wait for all of them; false: make them one after another"},
		{Name: "pass-deadline", Label: "deadline propagation", Value: param.Choice(&o.KeepsDeadline, "true false", false, true),
			Doc: "deadline propagation; true: downstream calls are cancelled at the deadline of the incoming request, as in gRPC; " +
				"false: only their own timeouts end them, as in most HTTP servers, so a call without a timeout can hold its thread forever; default: true"},
		{Name: "endpoints", Value: param.Each(&o.endpoints, "endpoint"),
			Doc: "the service's endpoints, such as URL paths or RPC methods. They share its threads, cores and queue. " +
				"A workload selects endpoints with `asks`, and a call selects one with `do`. A request that names no endpoint goes to the first; " +
				"default: all requests are handled alike"},
		{Name: "missing-calls", Value: param.Names(&o.missingCalls),
			Doc: "dependencies that the real service may have but the scenario does not model, such as `[DB_HOST]`. `nines import` fills in this list. " +
				"It does not affect the simulation, but while it has entries, the commands `spof`, `year`, `review` and `find` never report that the design passes; default: none"},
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
			return slots.name, fmt.Errorf("%d %s on each of %d machines are too many: at most %d in total", slots.count, slots.name, machines, togetherMax)
		}
	}
	if o.reach == ownSite && o.balancerSite != "" && o.At(o.balancerSite) == 0 {
		return "cross-site", fmt.Errorf("the balancer may use only the machines at site %q, but there are none", o.balancerSite)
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
		return "cores", fmt.Errorf("%g cores for %d threads: a request needs both, so some cores are never used", o.cores, o.Threads)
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
