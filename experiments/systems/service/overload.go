package service

import (
	"fmt"
	"slices"
	"time"

	"nines/experiments"
	"nines/experiments/param"
	"nines/nodes/resilience/limit"
	"nines/nodes/service"
)

// overload are the parameters against too many requests, and against slow ones.
type overload struct {
	rateLimit *rateLimit
	adaptive  *adaptiveLimit
	shedAt    *shedAt
	degrade   *degrade

	scenario *experiments.Scenario // nil until Check; it tells which keys are idle
}

func (o *options) protecting() []param.Param {
	slowed := func() bool { return o.slowest(o.scenario) > 0 }
	return []param.Param{
		{Name: "rate-limit", Value: param.MaybeGroup(&o.rateLimit, "rate"),
			Doc: "requests above a rate are turned away before they wait. They certainly have no effect; default: no limit"},
		{Name: "adaptive-limit", Value: param.MaybeGroup(&o.adaptive, "algorithm"),
			Doc:  "each machine limits the requests in progress, those in its queue included, and finds that limit from their latency. Further requests are turned away; default: no limit",
			Idle: param.Unless(o.holds, "a request takes no time here")},
		{Name: "shed-at", Value: param.MaybeGroup(&o.shedAt, "low"),
			Doc: "requests of a lower priority are turned away before the machine is full. It is full when its threads or cores and its queue are, or at its adaptive limit. " +
				"A queue without a limit does not count; default: priorities do not matter",
			Idle: param.Unless(func() bool { return o.queues() || o.adaptive != nil }, "a machine is never full without a service time, threads, cores or an adaptive limit")},
		{Name: "degrade", Value: param.MaybeGroup(&o.degrade, "wait"), Idle: o.neverDegrades,
			Doc: "a machine leaves out its optional calls after a sign of overload: a request has waited long, has met too many others, or was dropped by queue, shed, cancel or adaptive-limit; default: it always makes them"},
		{Name: "header-timeout", Value: param.Duration(&o.Overload.HeaderTimeout, 1, param.Day), Idle: param.Unless(slowed, "no load with slow clients calls the service"),
			Doc: "how long a machine waits for the request of a slow client before it closes the connection; default: for ever"},
		{Name: "buffer", Value: param.Bool(&o.Overload.Buffer), Idle: param.Unless(func() bool { return slowed() && o.Threads > 0 }, "no slow client can hold a thread of the service"),
			Doc: "true: a proxy such as nginx reads the whole request first, so a slow client holds no thread; default: false"},
	}
}

type rateLimit struct {
	service.RateLimit
	shared bool
}

func (r *rateLimit) Params() []param.Param {
	return []param.Param{
		{Name: "rate", Value: param.Rate(&r.PerSecond), Needed: true, Doc: "how many requests are allowed in the long run"},
		{Name: "algorithm", Value: param.Choice(&r.Algorithm, "token-bucket sliding-window fixed-window", limit.TokenBucket, limit.SlidingWindow, limit.FixedWindow), Default: "token-bucket",
			Doc: "token-bucket: each request takes a token, and tokens come back evenly; sliding-window: no span as long as the window has more requests than the rate allows; fixed-window: the count begins anew with each window"},
		{Name: "burst", Value: param.Int(&r.Burst, 1, 1e9), Doc: "token-bucket only: how many tokens the bucket holds; default: those of one second, rounded up",
			Idle: param.Unless(func() bool { return r.Algorithm == limit.TokenBucket }, "a window allows all its requests at once")},
		{Name: "window", Value: param.Duration(&r.Window, time.Millisecond, param.Day), Doc: "the length of the window; sliding-window and fixed-window need it",
			Idle: param.Unless(func() bool { return r.Algorithm != limit.TokenBucket }, "a token bucket has no window")},
		{Name: "per-user", Value: param.Bool(&r.PerUser), Default: "false", Doc: "true: each user of each load has the whole rate; false: all requests count together"},
		{Name: "shared", Value: param.Bool(&r.shared), Default: "false",
			Doc: "true: all machines count together, in a store that takes no time and never fails; false: each machine has the whole rate, and forgets its counts when it restarts"},
		{Name: "status", Value: param.Choice(&r.Faulty, "429 503", false, true), Default: "429",
			Doc: "429: balancers and monitoring do not count the refusal as an error of the machine; 503: they do, so it can eject the machine"},
	}
}

type adaptiveLimit struct{ limit.Concurrency }

func (a *adaptiveLimit) Params() []param.Param {
	return []param.Param{
		{Name: "algorithm", Value: param.Choice(&a.AIMD, "vegas aimd", false, true), Default: "vegas",
			Doc: "vegas: the limit keeps a few requests waiting, judged by how far the latency is above its lowest value; aimd: it grows by one, and falls by a tenth if a request was dropped or late"},
		{Name: "initial", Value: param.Int(&a.Initial, 1, slotsMax), Doc: "the limit of a machine that has just started; default: the nearest to 20 that least and most allow"},
		{Name: "least", Value: param.Int(&a.Least, 1, slotsMax), Doc: "the lowest limit; default: one for vegas, and up to 20 for aimd"},
		{Name: "most", Value: param.Int(&a.Most, 1, slotsMax), Doc: "the highest limit; default: a thousand for vegas, and 200 for aimd"},
		{Name: "timeout", Value: param.Duration(&a.Timeout, 1, param.Day), Doc: "aimd only: a higher mean latency counts as late, as a missed deadline does; default: 5s",
			Idle: param.Unless(func() bool { return a.AIMD }, "vegas needs no time-out")},
		{Name: "window", Value: param.Duration(&a.Window, 0, time.Hour), Default: "1s",
			Doc: "the limit changes once in this time, by the mean latency of at least ten requests; 0s: after each request"},
	}
}

type shedAt struct{ service.ShedAt }

func (s *shedAt) Params() []param.Param {
	return []param.Param{
		{Name: "low", Value: param.Percent(&s.Low), Default: "50%", Doc: "a machine that is this full turns away requests of low priority"},
		{Name: "normal", Value: param.Maybe(&s.Normal, param.Percent), Doc: "a machine that is this full takes only requests of high priority; default: normal ones fare as these"},
	}
}

type degrade struct{ service.Degrade }

func (d *degrade) Params() []param.Param {
	return []param.Param{
		{Name: "wait", Value: param.Duration(&d.Wait, 1, param.Day), Default: "100ms", Doc: "a request that has waited this long for its turn is a sign of overload"},
		{Name: "requests", Value: param.Int(&d.Requests, 1, slotsMax), Doc: "more requests than this on the machine are a sign, too, whether they wait for their turn or for calls; default: no number is"},
		{Name: "for", Value: param.Duration(&d.For, time.Millisecond, param.Day), Default: "10s", Doc: "how long after the last sign the calls are left out"},
	}
}

// holds tells whether a request can stay on a machine for some time.
func (o *options) holds() bool { return o.works() || o.Fanout() > 1 }

func (o *options) neverDegrades() string {
	if !o.queues() && o.adaptive == nil && o.degrade != nil && o.degrade.Requests == 0 {
		return "no request waits without a service time, threads or cores: set degrade.requests"
	}
	for c := range o.written() {
		if c.Options.optional {
			return ""
		}
	}
	return "no call has optional: true"
}

// slowest returns the longest mean time that the clients of a load need to send a request here.
func (o *options) slowest(s *experiments.Scenario) (longest time.Duration) {
	for i := 0; s != nil && i < len(s.Loads); i++ {
		if l := &s.Loads[i]; l.Slow != nil && l.Calls == s.NameOf(o) {
			longest = max(longest, l.Sending())
		}
	}
	return longest
}

// Prioritises tells whether the priority of a request matters here.
func (o *options) Prioritises() bool { return o.shedAt != nil }

// ReadsRequests marks a system that slow clients can keep waiting.
func (o *options) ReadsRequests() {}

// checkOverload returns what is wrong with the parameters against overload, and where.
func (o *options) checkOverload(s *experiments.Scenario) (string, error) {
	o.overload.scenario = s
	for i := range o.endpoints {
		o.endpoints[i].Options.scenario = s
	}
	if r := o.rateLimit; r != nil {
		switch err := r.Validate(); {
		case r.PerSecond < 1e-9 || r.PerSecond > 1e9:
			return "rate-limit.rate", fmt.Errorf("the rate must be between 1/y and one request a nanosecond")
		case r.Algorithm != limit.TokenBucket && r.Window == 0:
			return "rate-limit.algorithm", fmt.Errorf("say how long the window is, as in window: 1min")
		case err != nil:
			return "rate-limit.window", err
		}
	}
	if a := o.adaptive; a != nil && a.Validate() != nil {
		return "adaptive-limit", a.Validate()
	}
	if at := o.shedAt; at != nil && at.Normal != nil && *at.Normal < at.Low {
		return "shed-at.normal", fmt.Errorf("normal requests would be turned away at %d%%, before those of low priority at %d%%", *at.Normal, at.Low)
	}
	return "", nil
}

// protect completes the settings of the machines by what they do about overload.
func (f *farm) protect(settings *service.Overload) {
	o := f.options
	if r := o.rateLimit; r != nil {
		if settings.RateLimit = new(r.RateLimit); r.shared {
			settings.RateLimit.Shared = service.NewCounters(f.world.Engine.Now)
		}
	}
	if o.adaptive != nil {
		settings.Adaptive = &o.adaptive.Concurrency
	}
	if o.shedAt != nil {
		settings.ShedAt = &o.shedAt.ShedAt
	}
	if o.degrade != nil {
		settings.Degrade = &o.degrade.Degrade
	}
}

// prioritised tells whether any service of a scenario sheds by priority.
func prioritised(s *experiments.Scenario) bool {
	return s != nil && slices.ContainsFunc(s.Systems, func(p experiments.Placed) bool {
		o, ok := p.Options.(*options)
		return ok && o.Prioritises()
	})
}
