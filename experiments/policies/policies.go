package policies

import (
	"cmp"
	"fmt"
	"math"
	"slices"
	"time"

	"nines/experiments"
	"nines/experiments/param"
	"nines/nodes/ask"
	"nines/nodes/resilience/breaker"
	"nines/nodes/resilience/bulkhead"
	"nines/nodes/resilience/retry"
	"nines/sim"
)

// Policies are what stands around each operation that a system is asked for. The
// zero value is nothing at all.
type Policies struct {
	timeout                time.Duration
	retry                  *retries
	budget                 *budget
	breaker                *breakers
	bulkhead               *slots
	hedge                  *hedges
	retryRefused, fallback bool
	backup                 string        // the system that is the fallback
	deadline               time.Duration // if it is known
	total                  time.Duration
	pool                   *Pool
	query                  *query
	tcp                    *tcp
	read, write            level
}

// level is a consistency level as it was written, and as Check has found it.
type level struct {
	name  string
	found *ask.Level
}

// Params returns the keys.
func (c *Policies) Params() []param.Param {
	return []param.Param{
		{Name: "timeout", Value: param.Duration(&c.timeout, 1, param.Day),
			Doc: "time after which an attempt fails; default: an attempt may take until the deadline of the request"},
		{Name: "deadline", Value: param.Duration(&c.total, 1, param.Day), Yields: true,
			Doc: "time for all attempts of the call, with the waits between them, as the timeout of a route in Envoy; default: the deadline of the request"},
		{Name: "retry", Value: param.MaybeGroup(&c.retry, "times"), Doc: "further attempts after a failed one; default: none"},
		{Name: "hedge", Value: param.MaybeGroup(&c.hedge, "after"), Idle: c.idleHedge,
			Doc: "if an attempt has no answer after this time, another one is sent beside it, to another machine if that can answer too. The first good answer wins, and the others are not cancelled. " +
				"An attempt and its hedges count as one for timeout, retry, breaker and bulkhead. A breaker that is not closed allows no hedge; default: none"},
		{Name: "budget", Value: param.MaybeGroup(&c.budget, "ratio"), Doc: "limits all retries and hedges of a machine together; default: no limit",
			Idle: param.Unless(func() bool { return c.hedge != nil || c.retry == nil || c.retry.times > 0 }, noRetries)},
		{Name: "breaker", Value: param.MaybeGroup(&c.breaker, "preset"), Doc: "a circuit breaker on each calling machine: after too many failures it refuses all attempts for a while; default: none"},
		{Name: "retry-refused", Value: param.Bool(&c.retryRefused), Doc: "true: an attempt that the breaker refused may be retried; default: it ends the call",
			Idle: param.Unless(func() bool { return c.retry == nil || c.retry.times > 0 }, noRetries)},
		{Name: "bulkhead", Value: param.MaybeGroup(&c.bulkhead, "permits"), Doc: "limits how many calls of a machine are in progress at the same time; default: no limit"},
		{Name: "pool", Value: param.MaybeGroup(&c.pool, "size"), Yields: true,
			Doc: "the connections that each calling machine keeps to the system, for all its calls; a load is one machine. The wait for one is part of an attempt, which fails if no machine takes it; default: each request has a connection of its own"},
		{Name: "tcp", Value: param.MaybeGroup(&c.tcp, "retransmit"), Yields: true, Idle: c.idleTCP,
			Doc: "when TCP gives a connection up. It acts on calls that may wait longer than one of its limits, such as those without a socket time-out. No limit applies to a paused process; default: as in Linux, without keep-alive"},
		{Name: "query", Value: param.MaybeGroup(&c.query, "time"), Yields: true, Doc: "the time that this call takes at a store, before the store's protocol gets it; default: none"},
		{Name: "fallback", Value: param.BoolOrFallback(&c.fallback, &c.backup),
			Doc: "true: if the call fails, answer without it; this degraded answer counts as a success. A system: if the call fails, ask that one once, at any site, in the time that the deadline leaves; " +
				"it is asked for its endpoint of the same name, or else its first, and its answer is judged like any other. Set a timeout too, or a silent system leaves it no time"},
		{Name: "read-level", Value: param.Text(&c.read.name), Doc: "consistency level of reads, if the store has levels; for a store with a primary, a value of its reads, of its sees, or both, as in backup+local; a read that already has one keeps it, and a cache hit ignores it; default: that of the store"},
		{Name: "write-level", Value: param.Text(&c.write.name), Doc: "consistency level of operations that change something; one that already has a level keeps it; default: that of the store"},
	}
}

// Check returns what is wrong with the policies of so many machines that call a system,
// and where. It also looks up the levels, so call it before Settings.
func (c *Policies) Check(s *experiments.Scenario, callee string, machines int64) (key string, err error) {
	if c.read.found, err = s.Level(callee, c.read.name, false); err != nil {
		return "read-level", err
	}
	if c.write.found, err = s.Level(callee, c.write.name, true); err != nil {
		return "write-level", err
	}
	if err := c.checkBackup(s, callee); err != nil {
		return "fallback", err
	}
	if key, err := c.checkConnections(s, callee); err != nil {
		return key, err
	}
	if p := s.System(callee); p != nil && c.retry != nil {
		c.retry.callee, _ = p.Options.(balanced)
	}
	switch {
	case c.budget != nil && c.retry == nil && c.hedge == nil:
		return "budget", fmt.Errorf("a budget of retries, but there are none: say retry or hedge, too")
	case c.budget != nil && c.budget.kind == "ratio" && c.budget.tokens < 2:
		return "budget.tokens", fmt.Errorf("tokens must be at least 2: a retry needs more than one token in the bucket")
	case c.retryRefused && (c.retry == nil || c.breaker == nil):
		return "retry-refused", fmt.Errorf("only what a breaker refuses can be retried: say breaker and retry, too")
	case c.retry != nil && c.retry.Max < c.retry.Base:
		return "retry.max", fmt.Errorf("the longest wait, %v, is shorter than the first, %v", c.retry.Max, c.retry.Base)
	case c.breaker != nil:
		if param, err := c.breaker.check(machines); err != nil {
			return "breaker." + param, err
		}
	}
	return "", nil
}

// Settings returns what a caller takes.
func (c *Policies) Settings() ask.Policies {
	p := ask.Policies{Timeout: c.timeout, RetryRefused: c.retryRefused, Fallback: c.fallback, Backup: c.backup, ReadLevel: c.read.found, WriteLevel: c.write.found}
	p.TCP = c.tcp.settings()
	if p.Deadline, p.Pool = c.total, c.pool.Settings(); c.query != nil {
		p.Query = &c.query.Query
	}
	if c.retry != nil {
		p.RetryOn, p.RetrySafe = c.retry.failures(), c.retry.safe
		p.RetryElsewhere = c.retry.avoids && c.retry.canAvoid()
		p.Retry = &retry.Policy{Attempts: 1 + c.retry.times, Backoff: c.retry.Backoff}
	}
	if h := c.hedge; h != nil {
		p.Hedge = &ask.Hedge{After: *h.after, Times: h.times, ReadsOnly: !h.writes}
	}
	if c.budget != nil {
		options := c.budget.settings()
		p.Budget = &options
	}
	if c.breaker != nil {
		p.Breaker = c.breaker.begin
	}
	if c.bulkhead != nil {
		p.Bulkhead = &c.bulkhead.Options
	}
	return p
}

// Requests returns to how many requests one operation may lead.
func (c *Policies) Requests() int64 {
	requests := int64(1)
	if c.retry != nil {
		requests += c.retry.times
	}
	if c.hedge != nil {
		requests *= 1 + c.hedge.times
	}
	if c.backup != "" {
		requests++
	}
	return requests
}

const noRetries = "retry.times is 0"

// retries are attempts after a failed one.
type retries struct {
	retry.Backoff
	times  int64
	on     []string
	safe   bool
	avoids bool

	callee balanced // known after the check; nil if it is no service
}

// balanced are the options of a system whose callers may choose the machine of each attempt.
type balanced interface{ BalancesInCaller() bool }

// failureWords name the bits of ask.Failures, the lowest first.
var failureWords = []string{"connect", "rejected", "reset", "timeout", "error"}

func (r *retries) failures() (set ask.Failures) {
	for i, word := range failureWords {
		if slices.Contains(r.on, word) {
			set |= 1 << i
		}
	}
	return set
}

func (r *retries) canAvoid() bool { return r.callee != nil && r.callee.BalancesInCaller() }

func (r *retries) Params() []param.Param {
	return []param.Param{
		{Name: "times", Value: param.Int(&r.times, 0, 1000), Default: "2", Doc: "attempts after the first one"},
		{Name: "backoff", Value: param.Choice(&r.Shape, "none constant exponential full equal decorrelated",
			retry.None, retry.Constant, retry.Exponential, retry.Full, retry.Equal, retry.Decorrelated), Default: "full",
			Doc:  "the wait before a retry; none: no wait; constant: the base; exponential: the base, doubled each time; full: a random part of the exponential wait (full jitter); equal: half of the exponential wait, plus a random part of the other half; decorrelated: a random time from the base to three times the last wait",
			Idle: r.idle()},
		{Name: "base", Value: param.Duration(&r.Base, 1, param.Day), Default: "100ms", Doc: "the constant wait, or the first exponential one; no decorrelated wait is shorter", Idle: r.idle(retry.None)},
		{Name: "max", Value: param.Duration(&r.Max, 1, param.Day), Default: "20s", Doc: "the longest wait", Idle: r.idle(retry.None, retry.Constant)},
		{Name: "on", Value: param.SomeWords(&r.on, failureWords...), Idle: r.idle(),
			Doc: "the failures that are retried; connect: no machine got the request; rejected: a machine turned it away, as with status 429 or 503; reset: the connection broke, or a proxy gave up; timeout: no answer came in time; error: any other bad answer; default: all"},
		{Name: "writes", Value: param.Choice(&r.safe, "true false", false, true),
			Idle: param.Unless(func() bool {
				return r.times > 0 && (r.on == nil || r.failures()&^(ask.NoConnection|ask.Rejection) != 0)
			}, "no failure is retried that may have had an effect"),
			Doc: "false: an operation that changes something is retried only if it certainly had no effect; default: true"},
		{Name: "avoid", Value: param.Choice(&r.avoids, "none tried", false, true),
			Idle: param.Unless(func() bool { return r.times > 0 && r.canAvoid() }, "only a retry to a service with several machines and balancer: caller can choose another"),
			Doc:  "tried: a retry passes over the machines that have had the request while there are others, as in Istio. The service needs balancer: caller; default: none"},
	}
}

// idle makes the Idle of a key that does nothing without retries, or with some shapes of waits.
func (r *retries) idle(shapes ...retry.Shape) func() string {
	return func() string {
		switch {
		case r.times == 0:
			return "times is 0"
		case slices.Contains(shapes, r.Shape):
			return "backoff is " + r.Shape.String()
		}
		return ""
	}
}

// budget bounds all retries of a machine.
type budget struct {
	kind   string
	ratio  float64
	tokens int64
}

func (b *budget) Params() []param.Param {
	fixed := param.Unless(func() bool { return b.kind != "aws" }, "kind is aws")
	return []param.Param{
		{Name: "kind", Value: param.Word(&b.kind, "ratio", "grpc", "aws"), Default: "ratio",
			Doc: "retries need tokens; ratio: a retry takes one token, and each first attempt adds a part of one (Brooker); grpc: each failure takes one token, and retries are allowed while more than half of the tokens are left; aws: there are 500 tokens, and a retry takes 5, or 10 after a time-out. A hedge counts as a retry"},
		{Name: "ratio", Value: param.Share(&b.ratio), Default: "10%", Doc: "the part of a token that each first attempt (ratio) or each success (grpc) adds; with ratio, 10% allows one retry for ten first attempts", Idle: fixed},
		{Name: "tokens", Value: param.Int(&b.tokens, 1, 100_000), Default: "5", Doc: "ratio and grpc only: how many tokens the bucket holds at most, and at the start", Idle: fixed},
	}
}

// settings count in thousandths of a token.
func (b *budget) settings() retry.BudgetOptions {
	thousandths := int64(math.Round(1000 * b.ratio))
	switch b.kind {
	case "grpc":
		return retry.GRPC(b.tokens, thousandths)
	case "aws":
		return retry.AWS()
	}
	o := retry.Ratio(0)
	o.Size, o.PerTry = 1000*b.tokens, thousandths
	return o
}

// slots bound the calls of a machine that are under way.
type slots struct{ bulkhead.Options }

func (s *slots) Params() []param.Param {
	return []param.Param{
		{Name: "permits", Value: param.Int(&s.Permits, 1, slotsMax), Default: "25", Doc: "how many calls may be in progress at the same time"},
		{Name: "queue", Value: param.Int(&s.Queue, 0, slotsMax), Default: "0", Doc: "how many further calls may wait for a permit"},
		{Name: "wait", Value: param.Duration(&s.MaxWait, 1, param.Day), Doc: "how long a call may wait for a permit; default: as long as it takes",
			Idle: param.Unless(func() bool { return s.Queue > 0 }, "no call may wait for a permit: say how many may, as in queue: 10")},
	}
}

// breakers are the circuit breakers of the calling machines. What is 0 has the
// default of its preset.
type breakers struct {
	rate      breaker.RateOptions
	streak    breaker.StreakOptions
	gobreaker bool
	wait      time.Duration
	probes    int64
	growth    float64
}

const (
	windowMax   = 100_000
	slotsMax    = 100_000
	togetherMax = 1_000_000 // of all machines
)

func (b *breakers) Params() []param.Param {
	return append([]param.Param{
		{Name: "preset", Value: param.Choice(&b.gobreaker, "resilience4j gobreaker", false, true), Default: "resilience4j",
			Doc: "resilience4j: opens at a share of failed or slow calls; gobreaker: opens after a number of failures in a row. The other keys change single values of the preset"},
		{Name: "wait", Value: param.Duration(&b.wait, 1, param.Day), Doc: "how long the open breaker refuses all calls; default: 60s"},
		{Name: "probes", Value: param.Int(&b.probes, 1, windowMax), Doc: "how many calls are let through after the wait, to see whether they succeed; default: 10 for resilience4j, 1 for gobreaker"},
	}, append(b.ofResilience4j(), b.ofGobreaker()...)...)
}

func (b *breakers) ofResilience4j() []param.Param {
	r := &b.rate
	return []param.Param{
		{Name: "window", Value: param.Int(&r.WindowCalls, 1, windowMax), Doc: "resilience4j only: how many of the last calls are judged; default: 100",
			Idle: param.Unless(func() bool { return r.WindowSeconds == 0 || r.WindowCalls == 100 }, "window-seconds takes its place")},
		{Name: "window-seconds", Value: param.Int(&r.WindowSeconds, 1, windowMax), Doc: "resilience4j only: judge the calls of the last so many seconds, and not the last \"window\" calls"},
		{Name: "minimum-calls", Value: param.Int(&r.MinimumCalls, 1, windowMax), Doc: "resilience4j only: how many calls the window must have before it is judged; default: 100",
			Idle: param.Unless(func() bool {
				return r.WindowSeconds > 0 || r.MinimumCalls <= cmp.Or(r.WindowCalls, 100) || r.MinimumCalls == 100
			},
				"the window is smaller, and is judged as soon as it is full")},
		{Name: "failure-rate", Value: param.Percent(&r.FailureRate), Doc: "resilience4j only: share of failed calls that opens the breaker; default: 50%"},
		{Name: "slow-rate", Value: param.Percent(&r.SlowRate), Doc: "resilience4j only: share of slow calls that opens the breaker; default: 100%"},
		{Name: "slow-after", Value: param.Duration(&r.SlowAfter, 1, param.Day), Doc: "resilience4j only: a call that takes longer than this is slow; default: 60s"},
		{Name: "growth", Value: param.Number(&b.growth, 1, 10), Doc: "resilience4j only: each wait is this many times as long as the one before, until the breaker closes; default: 1"},
		{Name: "wait-max", Value: param.Duration(&r.OpenWaitMax, 1, param.Day), Doc: "resilience4j only: the longest wait, if waits grow; default: 1h",
			Idle: param.Unless(func() bool { return b.growth > 1 || r.OpenWaitMax == time.Hour }, "waits do not grow: set growth")},
		{Name: "automatic", Value: param.Bool(&r.Automatic), Doc: "resilience4j only: when an open breaker begins to let test calls through (half-open); true: at the end of the wait; false: with the first call after it"},
		{Name: "probing", Value: param.Duration(&r.HalfOpenWait, 1, param.Day), Doc: "resilience4j only: how long the breaker may be half-open before it opens again; default: no limit"},
	}
}

func (b *breakers) ofGobreaker() []param.Param {
	return []param.Param{
		{Name: "failures", Value: param.Int(&b.streak.Failures, 1, windowMax), Doc: "gobreaker only: how many failures in a row open the breaker; default: 6"},
		{Name: "clear", Value: param.Duration(&b.streak.ClearEvery, 1, param.Day), Doc: "gobreaker only: time after which a closed breaker sets its counts back to 0, again and again; default: never"},
	}
}

// check returns what is wrong with the breakers of so many machines, and which
// parameter.
func (b *breakers) check(machines int64) (string, error) {
	preset, foreign := "resilience4j", b.ofGobreaker()
	if b.gobreaker {
		preset, foreign = "gobreaker", b.ofResilience4j()
	}
	for _, p := range foreign {
		if p.Given() {
			return p.Name, fmt.Errorf("a breaker of %s has no %s", preset, p.Name)
		}
	}
	if window := max(b.rate.WindowCalls, b.rate.WindowSeconds); window > togetherMax/machines {
		return "window", fmt.Errorf("a window of %d on each of %d machines is too large: at most %d together", window, machines, togetherMax)
	}
	first, longest := cmp.Or(b.wait, breaker.Resilience4j().OpenWait), b.rate.OpenWaitMax
	if longest > 0 && longest < first {
		return "wait-max", fmt.Errorf("the longest wait, %v, is shorter than the first, %v", longest, first)
	}
	return "", nil
}

// begin makes the breaker of one machine.
func (b *breakers) begin(now sim.Time) breaker.Breaker {
	if b.gobreaker {
		o := b.streak
		o.OpenWait, o.Probes = b.wait, b.probes
		return breaker.NewStreak(o, now)
	}
	o := b.rate
	o.OpenWait, o.HalfOpenCalls, o.OpenGrowthPercent = b.wait, b.probes, int64(math.Round(100*b.growth))
	return breaker.NewRate(o)
}
