package service

import (
	"fmt"
	"slices"
	"strings"

	"nines/experiments"
	"nines/experiments/param"
	"nines/nodes/ask"
	"nines/nodes/resilience/balance"
	"nines/nodes/routing/balancer"
	"nines/nodes/service"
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
	queue   *int64 // nil: no bound
	calls   []param.Named[call]
	balance string

	endpoints []param.Named[endpoint]
	offered   []*ask.Endpoint // one for each of them

	balancer, balancerSite string // one of the words, or else a site
	ownSite                bool

	choices int64
	check   *check
	eject   *eject

	overload
	operations
}

func (o *options) Params() []param.Param {
	return o.conditional(slices.Concat(o.working(), o.protecting(), o.operating()))
}

// working returns the parameters of the machines and their balancers.
func (o *options) working() []param.Param {
	return []param.Param{
		{Name: "machines", Value: param.Places(&o.Replicas), Default: "1",
			Doc: "number of machines, which are all alike; several machines have load balancers in front of them: see balancer"},
		{Name: "threads", Value: param.Int(&o.Threads, 1, slotsMax), Doc: "requests that a machine handles at the same time, including those that wait for calls; default: limited by cores only"},
		{Name: "cores", Value: param.Int(&o.Cores, 1, slotsMax), Doc: "requests that a machine works on at the same time, without those that wait for calls; default: as many as \"threads\"; if that is not set, 1 with a service time, and unlimited without one"},
		{Name: "queue", Value: param.Maybe(&o.queue, func(into *int64) param.Value { return param.Int(into, 0, slotsMax) }),
			Doc: "requests that may wait on a machine; further ones are rejected; default: no limit"},
		{Name: "order", Value: param.Choice(&o.LastFirst, "fifo lifo", false, true), Default: "fifo",
			Doc: "fifo: the oldest request is served first; lifo: the newest one. Under overload, lifo still serves some requests in time, and fifo none"},
		{Name: "service", Value: param.Times(&o.Service), Doc: "service time: how long a machine works on a request; default: no time"},
		{Name: "errors", Value: param.Share(&o.Errors), Default: "0%", Doc: "share of requests that fail after the service time"},
		{Name: "cancel", Value: param.Bool(&o.Cancel), Default: "false", Doc: "when it is a request's turn, drop it if its sender no longer waits"},
		{Name: "shed", Value: param.Duration(&o.ShedAfter, 1, param.Day), Doc: "drop requests that have waited this long; default: never"},
		{Name: "calls", Value: param.Systems(&o.calls),
			Doc: "the systems that are called for each request, after its service time and in the order in which they are written. Each call can have policies, from the outside to the inside: " +
				"fallback, bulkhead, deadline, retry, breaker, time-out"},
		{Name: "parallel", Value: param.Bool(&o.Parallel), Default: "false", Doc: "true: call all of these systems at once, and wait for all; false: call one after another"},
		{Name: "pass-deadline", Value: param.Choice(&o.KeepsDeadline, "true false", false, true),
			Doc: "true: calls end when the deadline of the request has passed, as with gRPC; false: only their own time-outs end them, as in most HTTP servers, so one without a timeout can hold its thread for ever; default: true"},
		{Name: "endpoints", Value: param.Each(&o.endpoints, "endpoint"),
			Doc: "the things that the service can be asked for, such as pages or methods. They share its threads, cores and queue. A load chooses them with asks, and a call with do. A request that names none, such as a job from a queue, gets the first; default: all requests are alike"},
		{Name: "balancer", Value: param.WordOrSite(&o.balancer, &o.balancerSite, atEachSite, inCaller),
			Doc: "where requests are balanced; each-site: each site that has machines has a balancer, on a machine of its own, and callers use the nearest one that answers; " +
				"a site: there is one balancer, at that site; caller: each caller balances and checks by itself, as in a service mesh; default: each-site, if there are several machines"},
		{Name: "cross-site", Value: param.Choice(&o.ownSite, "true false", false, true),
			Doc: "true: a balancer uses the machines of all sites; false: only those of its own site, and callers turn to another site only while none of these is in rotation; default: true"},
		{Name: "balance", Value: param.Word(&o.balance, "round-robin", "random", "least-connections", "ip-hash", "two-choices", "two-choices-with-replacement"), Default: "round-robin",
			Doc: "how the balancer chooses a machine; two-choices draws two machines and takes the one with fewer requests; with replacement, it may draw the same one twice"},
		{Name: "choices", Value: param.Int(&o.choices, 2, 16), Default: "2", Doc: "two-choices only: how many machines are drawn"},
		{Name: "check", Value: param.MaybeGroup(&o.check, "interval"), Doc: "health checks of the balancer, which remove machines and readmit them; default: none"},
		{Name: "eject", Value: param.MaybeGroup(&o.eject, "errors"), Doc: "the balancer removes machines that answer with errors, refuse requests or do not answer; default: it does not"},
	}
}

// check are health checks.
type check struct {
	balancer.Check
	panic float64
	probe string
}

func (c *check) Params() []param.Param {
	return []param.Param{
		{Name: "interval", Value: param.Duration(&c.Interval, 1e6, param.Day), Default: "10s", Doc: "time between two probes of a machine"},
		{Name: "timeout", Value: param.Duration(&c.Timeout, 1e6, param.Day), Default: "1s", Doc: "time after which a probe fails"},
		{Name: "fall", Value: param.Int(&c.Fall, 1, 1000), Default: "3", Doc: "failures in a row that remove a machine"},
		{Name: "rise", Value: param.Int(&c.Rise, 1, 1000), Default: "1", Doc: "successes in a row that readmit it"},
		{Name: "probe", Value: param.Word(&c.probe, "request", "connect", "deep"), Default: "request",
			Doc: "request: a probe waits for a thread or core as all requests do, like an HTTP probe, so that an overloaded machine fails it, but it sees neither errors nor calls; " +
				"connect: a probe only checks that the process is there, however busy it is, like a TCP check; " +
				"deep: as request, but it also fails with the share of errors, and if a system that every request needs takes no connection"},
		{Name: "panic", Value: param.Share(&c.panic), Default: "0%",
			Doc: "if less than this share of the machines is healthy, the balancer uses all machines, healthy or not; " +
				"0%: this never happens, as in HAProxy, nginx and Kubernetes; Envoy uses 50%"},
	}
}

// eject is what errors do.
type eject struct{ balancer.Eject }

func (e *eject) Params() []param.Param {
	return []param.Param{
		{Name: "errors", Value: param.Int(&e.Errors, 1, 1000), Default: "5", Doc: "errors in a row that eject a machine"},
		{Name: "for", Value: param.Duration(&e.For, 1e6, param.Day), Default: "30s",
			Doc: "how long a machine stays out the first time, or up to a third longer. The second time is twice as long, the third time three times, and so on, up to ten times. If a health check passes, the machine returns at once"},
		{Name: "most", Value: param.Percent(&e.Most), Default: "10%",
			Doc: "when this share of the machines is ejected, the balancer ejects no further machine; it can always eject one"},
		{Name: "strict", Value: param.Bool(&e.Strict), Doc: "true: no machine is ejected if more than that share would then be out, as in Envoy since 2023; default: false"},
		{Name: "interval", Value: param.Duration(&e.Interval, 1e6, param.Day), Doc: "time between two looks for ejections that are over; default: a third of \"for\"; Envoy uses 10s"},
		{Name: "longest", Value: param.Duration(&e.Longest, 1e6, param.Day), Doc: "no ejection lasts longer, unless the first one does; default: ten times \"for\"; Envoy uses 300s"},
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
	machines := o.Machines()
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
	if o.ownSite && o.balancerSite != "" && o.At(o.balancerSite) == 0 {
		return "cross-site", fmt.Errorf("the balancer may use only the machines at %s, and there are none", o.balancerSite)
	}
	if key, err := o.checkOverload(s); err != nil {
		return key, err
	}
	if key, err := o.checkOperations(s); err != nil {
		return key, err
	}
	if o.Threads > 0 && o.Cores > o.Threads {
		return "cores", fmt.Errorf("%d cores for %d threads: a request needs both, so that some cores are never used", o.Cores, o.Threads)
	}
	return "", nil
}

// policy makes what chooses the machine, for each incarnation of the balancer.
func (o *options) policy() balance.Policy {
	switch o.balance {
	case "random":
		return balance.Random{}
	case "least-connections":
		return balance.LeastConnections{}
	case "ip-hash":
		return balance.IPHash{}
	case "two-choices":
		return &balance.Choices{Of: o.choices}
	case "two-choices-with-replacement":
		return &balance.Choices{Of: o.choices, WithReplacement: true}
	}
	return &balance.RoundRobin{}
}
