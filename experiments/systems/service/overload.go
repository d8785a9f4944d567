package service

import (
	"fmt"
	"slices"
	"time"

	"nines/experiments"
	"nines/experiments/internal/scenarios/traits"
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
			Doc: "rate limit: requests above this rate are rejected before they are queued. A rejected request is guaranteed to have had no effect; default: no limit"},
		{Name: "adaptive-limit", Label: "adaptive concurrency limit", Value: param.MaybeGroup(&o.adaptive, "algorithm"),
			Doc: "adaptive concurrency limit: each machine limits its requests in progress, including queued ones, and adjusts the limit to the latency that it observes. " +
				"Requests over the limit are rejected; default: no limit",
			Idle: param.Unless(o.holds, "requests take no time in this service")},
		{Name: "shed-at", Label: "priority shedding", Value: param.MaybeGroup(&o.shedAt, "low"),
			Doc: "load shedding by priority: lower-priority requests are rejected before a machine reaches its capacity. " +
				"The capacity is its threads or cores plus its `queue`, or its adaptive limit. An unbounded queue adds nothing to the capacity; default: priorities are ignored",
			Idle: param.Unless(func() bool { return o.queues() || o.adaptive != nil }, "a machine is never full without a service time, threads, cores or an adaptive limit")},
		{Name: "degrade", Label: "graceful degradation", Value: param.MaybeGroup(&o.degrade, "wait"), Idle: o.neverDegrades,
			Doc: "graceful degradation: a machine skips its `optional` calls after a sign of overload. " +
				"The signs are a long queueing time (`wait`), too many requests in progress (`requests`), and a request dropped by `queue`, `shed`, `cancel` or `adaptive-limit`; " +
				"default: optional calls are always made"},
		{Name: "header-timeout", Value: param.Duration(&o.Overload.HeaderTimeout, 1, param.Day), Idle: param.Unless(slowed, "no workload with slow clients calls the service"),
			Doc: "how long a machine waits for a slow client to send its request before it closes the connection; default: no limit"},
		{Name: "buffer", Label: "request buffering", Value: param.Bool(&o.Overload.Buffer), Idle: param.Unless(func() bool { return slowed() && o.Threads > 0 }, "no slow client can hold a thread of the service"),
			Doc: "true: a proxy such as nginx reads the whole request first, so a slow client holds no thread; default: false"},
	}
}

type rateLimit struct {
	service.RateLimit
	shared bool
}

func (r *rateLimit) Params() []param.Param {
	return []param.Param{
		{Name: "rate", Label: "rate limit", Value: param.Rate(&r.PerSecond), Needed: true, Doc: "the sustained request rate that is allowed"},
		{Name: "algorithm", Value: param.Choice(&r.Algorithm, "token-bucket sliding-window fixed-window", limit.TokenBucket, limit.SlidingWindow, limit.FixedWindow), Default: "token-bucket",
			Doc: "the rate limiting algorithm; token-bucket: each request takes a token, and tokens are refilled at a steady rate; " +
				"sliding-window: the limit applies to every time span of length `window`; fixed-window: the count is reset at the start of each window"},
		{Name: "burst", Label: "burst size", Value: param.Int(&r.Burst, 1, 1e9), Doc: "size of the token bucket, for `algorithm: token-bucket`; default: one second's worth of tokens, rounded up",
			Idle: param.Unless(func() bool { return r.Algorithm == limit.TokenBucket }, "only a token bucket has a burst size")},
		{Name: "window", Value: param.Duration(&r.Window, time.Millisecond, param.Day), Doc: "length of the window. Required for `sliding-window` and `fixed-window`",
			Idle: param.Unless(func() bool { return r.Algorithm != limit.TokenBucket }, "a token bucket has no window")},
		{Name: "per-user", Label: "limit per user", Value: param.Bool(&r.PerUser), Default: "false", Doc: "true: the limit applies separately to each user of each workload; false: it applies to all requests together"},
		{Name: "shared", Label: "shared rate limit", Value: param.Bool(&r.shared), Default: "false",
			Doc: "true: one limit applies across all machines, with counters in an ideal store that has no latency and never fails; " +
				"false: the limit applies separately to each machine, whose counters are reset when it restarts"},
		{Name: "status", Label: "rejection status", Value: param.Choice(&r.Faulty, "429 503", false, true), Default: "429",
			Doc: "the HTTP status of a rejected request; 429: load balancers and monitors do not count it as a server error; 503: they do, so rate limiting can get the machine ejected"},
	}
}

type adaptiveLimit struct{ limit.Concurrency }

func (a *adaptiveLimit) Params() []param.Param {
	return []param.Param{
		{Name: "algorithm", Label: "concurrency algorithm", Value: param.Choice(&a.AIMD, "vegas aimd", false, true), Default: "vegas",
			Doc: "how the limit is adjusted; vegas: keep a few requests queued, estimating the queue from how far latency is above its minimum; " +
				"aimd: raise the limit by one, or lower it by 10% if a request was dropped or too slow"},
		{Name: "initial", Label: "initial concurrency limit", Value: param.Int(&a.Initial, 1, slotsMax), Doc: "the concurrency limit of a machine that has just started; default: 20, clamped between `least` and `most`"},
		{Name: "least", Label: "lowest concurrency limit", Value: param.Int(&a.Least, 1, slotsMax), Doc: "minimum concurrency limit; default: 1 for `vegas`, and up to 20 for `aimd`"},
		{Name: "most", Label: "highest concurrency limit", Value: param.Int(&a.Most, 1, slotsMax), Doc: "maximum concurrency limit; default: 1000 for `vegas`, and 200 for `aimd`"},
		{Name: "timeout", Label: "AIMD latency threshold", Value: param.Duration(&a.Timeout, 1, param.Day), Doc: "for `algorithm: aimd`, a mean latency above this lowers the limit, just as a missed deadline does; default: 5s",
			Idle: param.Unless(func() bool { return a.AIMD }, "vegas uses no timeout")},
		{Name: "window", Label: "limit update interval", Value: param.Duration(&a.Window, 0, time.Hour), Default: "1s",
			Doc: "how often the limit is adjusted, based on the mean latency of at least ten requests; 0s: after each request"},
	}
}

type shedAt struct{ service.ShedAt }

func (s *shedAt) Params() []param.Param {
	return []param.Param{
		{Name: "low", Label: "low shedding threshold", Value: param.Percent(&s.Low), Default: "50%", Doc: "reject low-priority requests once this share of a machine's capacity is in use"},
		{Name: "normal", Label: "normal shedding threshold", Value: param.Maybe(&s.Normal, param.Percent), Doc: "accept only high-priority requests once this share of a machine's capacity is in use; default: normal priority is treated like high priority"},
	}
}

type degrade struct{ service.Degrade }

func (d *degrade) Params() []param.Param {
	return []param.Param{
		{Name: "wait", Label: "overload queue time", Value: param.Duration(&d.Wait, 1, param.Day), Default: "100ms", Doc: "a machine counts as overloaded when a request has been queued for this long"},
		{Name: "requests", Label: "overload request count", Value: param.Int(&d.Requests, 1, slotsMax), Doc: "a machine also counts as overloaded when it has more than this many requests, including those that are queued or waiting for downstream calls; default: no limit"},
		{Name: "for", Label: "degraded time", Value: param.Duration(&d.For, time.Millisecond, param.Day), Default: "10s", Doc: "how long optional calls are skipped after the last sign of overload"},
	}
}

// holds tells whether a request can stay on a machine for some time.
func (o *options) holds() bool { return o.works() || o.Fanout() > 1 }

func (o *options) neverDegrades() string {
	if !o.queues() && o.adaptive == nil && o.degrade != nil && o.degrade.Requests == 0 {
		return "requests never queue unless `service`, `threads` or `cores` is set: set degrade.requests"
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
			return "rate-limit.algorithm", fmt.Errorf("this algorithm needs a window, as in window: 1min")
		case err != nil:
			return "rate-limit.window", err
		}
	}
	if a := o.adaptive; a != nil && a.Validate() != nil {
		return "adaptive-limit", a.Validate()
	}
	if at := o.shedAt; at != nil && at.Normal != nil && *at.Normal < at.Low {
		return "shed-at.normal", fmt.Errorf("normal-priority requests would be rejected at %d%%, before low-priority requests at %d%%", *at.Normal, at.Low)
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
	return s != nil && slices.ContainsFunc(s.Systems, func(p experiments.Placed) bool { return traits.Of(p.Options).ShedsByPriority })
}
