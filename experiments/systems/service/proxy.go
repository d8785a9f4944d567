package service

import (
	"cmp"
	"embed"
	"slices"
	"sync"
	"time"

	"nines/experiments/param"
	"nines/nodes/routing/balancer"
)

//go:embed proxies
var proxyFiles embed.FS

var proxies = sync.OnceValue(func() []param.Preset { return param.ReadPresets(proxyFiles, "proxies") })

// failureWords are the names of balancer.Failures, in the order of their bits.
var failureWords = []string{"connect", "reset", "timeout", "error", "hang-up", "retried"}

func failures(words []string) (set balancer.Failures) {
	for i, word := range failureWords {
		if slices.Contains(words, word) {
			set |= 1 << i
		}
	}
	return set
}

// failureList is a list of failures that may be missing, which is not the same as empty.
func failureList(into **[]string, words []string) param.Value {
	return param.Maybe(into, func(list *[]string) param.Value { return param.Words(list, words...) })
}

// forward are the time-outs and retries of a balancer.
type forward struct {
	balancer.Forward
	timeout time.Duration
	retries *int64
	on      *[]string
	service *options // once it has been checked
}

func (f *forward) Params() []param.Param {
	span := func(into *time.Duration) param.Value {
		return param.OrOff(param.Duration(into, time.Millisecond, param.Day))
	}
	retrying := func(acts func() bool, because string) func() string {
		return func() string {
			return cmp.Or(param.Unless(func() bool { return f.retried() != 0 && f.rules().Retries > 0 }, "the balancer retries nothing")(), param.Unless(acts, because)())
		}
	}
	return []param.Param{
		{Name: "timeout", Value: param.Duration(&f.timeout, time.Millisecond, param.Day), Doc: "how long the balancer waits for the response to one attempt; default: the value of `deadline` if set, otherwise one minute"},
		{Name: "connect-timeout", Value: span(&f.Connect),
			Doc: "how long the balancer waits for a new connection to a machine. Each attempt opens a connection, which takes one round trip, unless it can reuse an idle one. " +
				"A paused process accepts connections, but a crashed machine does not; default: connections are always already open"},
		{Name: "deadline", Value: span(&f.Deadline), Doc: "how long the balancer waits in total, across all attempts; default: no limit"},
		{Name: "retries", Value: param.Maybe(&f.retries, func(into *int64) param.Value { return param.Int(into, 0, 100) }),
			Idle: param.Unless(func() bool { return f.retried() != 0 }, "retry-on is empty"),
			Doc: "maximum number of retries after the first attempt. With `redispatch`, each retry is load-balanced again, otherwise it goes to the same machine; " +
				"default: one per other machine with `redispatch`, and none without"},
		{Name: "concurrent-retries", Label: "concurrent retry limit", Value: param.OrOff(param.Int(&f.Concurrent, 1, 1<<32)), Idle: retrying(func() bool { return true }, ""),
			Doc: "maximum number of requests that one balancer retries at the same time, like max_retries in Envoy's circuit breaker. Requests over this limit fail without a retry; default: no limit"},
		{Name: "retry-on", Label: "balancer retry conditions", Value: failureList(&f.on, failureWords[:4]), Idle: param.Unless(func() bool { return f.rules().Retries > 0 }, "there are no retries"),
			Doc: "the types of failure that are retried; connect: the connection was refused or timed out; reset: the connection broke; " +
				"timeout: no response came within `timeout`; error: an error response, like an HTTP 5xx; default: all except `error`"},
		{Name: "retry-writes", Label: "balancer retry of writes", Value: param.Bool(&f.Writes), Idle: retrying(func() bool { return f.retried() != balancer.Unconnected }, "only connection failures are retried"),
			Doc: "true: a write that has reached a machine is retried like a read, so it may take effect twice; default: false"},
		{Name: "avoid", Label: "balancer retry avoidance", Value: param.Choice(&f.Avoid, "tried last none", balancer.AvoidTried, balancer.AvoidLast, balancer.AvoidNone), Default: "tried",
			Idle: retrying(func() bool { return f.service.redispatches() }, "redispatch is false"),
			Doc: "the machines that a redispatched retry avoids; tried: all machines that this request has already tried; " +
				"last: the machine tried last, provided that there is another and `balance` is not `ip-hash`"},
		{Name: "pause", Label: "balancer retry delay", Value: param.Duration(&f.Pause, 0, param.Day), Idle: retrying(f.returns, "no retry goes to a machine that has refused the connection"),
			Doc: "delay before a retry to a machine that has just refused the connection, capped at `connect-timeout`; default: 0s"},
		{Name: "cancel", Label: "balancer cancellation", Value: param.Choice(&f.Persists, "true false", false, true),
			Doc: "true: the balancer cancels an attempt when its caller disconnects; " +
				"false: the attempt stays open until it gets a response or times out, so it still counts for `least-connections` and `eject`; default: true"},
	}
}

func (f *forward) retried() balancer.Failures {
	if f.on == nil {
		return balancer.Unconnected | balancer.Reset | balancer.TimedOut
	}
	return failures(*f.on)
}

// returns tells whether a retry can go to the machine that has just refused.
func (f *forward) returns() bool {
	movesOn := f.service.redispatches() && (f.Avoid == balancer.AvoidTried || f.service.ejectsAtOnce())
	return f.retried()&balancer.Unconnected != 0 && !movesOn
}

// rules returns the settings as a balancer takes them.
func (f *forward) rules() *balancer.Forward {
	rules, o := f.Forward, f.service
	if rules.On = f.retried(); o.balance == "ip-hash" && f.Avoid == balancer.AvoidLast {
		rules.Avoid = balancer.AvoidNone
	}
	if f.retries != nil {
		rules.Retries = *f.retries
	} else if o.redispatches() {
		rules.Retries = o.Machines() - 1
		if o.autoscale != nil {
			rules.Retries = o.autoscale.Max - 1
		}
	}
	return &rules
}
