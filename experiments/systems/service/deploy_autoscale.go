package service

import (
	"time"

	"nines/experiments/param"
	"nines/nodes/operations/autoscaler"
	"nines/nodes/operations/deployment"
)

// podsMax keeps a mistyped number from eating the memory.
const podsMax = 1000

type autoscale struct {
	deployment.Autoscale
	behavior *behavior
}

func (a *autoscale) Params() []param.Param {
	return []param.Param{
		{Name: "max", Value: param.Int(&a.Max, 1, podsMax), Needed: true, Doc: "the most pods"},
		{Name: "min", Value: param.Int(&a.Min, 1, podsMax), Default: "1", Doc: "the fewest pods"},
		{Name: "target", Value: param.Percent(&a.Target), Default: "80%", Doc: "the mean use of the CPU that it aims at, as a share of the request"},
		{Name: "request", Value: param.Percent(&a.Request), Default: "100%",
			Doc: "the CPU request of a pod, as a share of its cores, which are its limit; with 100% the use never exceeds 100%, so an overloaded service grows only by 1/target in a step"},
		{Name: "tolerance", Value: param.Share(&a.Tolerance), Default: "10%", Doc: "nothing changes while the use differs from the target by at most this share of the target"},
		{Name: "sync", Value: param.Duration(&a.Sync, time.Second, param.Day), Default: "15s", Doc: "time between two decisions"},
		{Name: "metrics", Value: param.Duration(&a.Resolution, time.Second, param.Day), Default: "15s", Doc: "time between two readings of the CPU; a decision sees the mean between the last two: --metric-resolution of the metrics server"},
		{Name: "behavior", Value: param.MaybeGroup(&a.behavior, ""),
			Doc: "rules for each direction; {} has their defaults; default: a step at most doubles the pods or goes to 4, and goes down only to the highest recommendation of the last 5 min"},
	}
}

type behavior struct{ up, down *rules }

func (b *behavior) Params() []param.Param {
	return []param.Param{
		{Name: "scale-up", Value: param.MaybeGroup(&b.up, "window"), Doc: "default: no window, and 4 pods or 100% in 15s"},
		{Name: "scale-down", Value: param.MaybeGroup(&b.down, "window"), Doc: "default: a window of 5m, and 100% in 15s"},
	}
}

type rules struct {
	window        *time.Duration
	pods, percent int64
	period        time.Duration
	policy        string
}

func (r *rules) Params() []param.Param {
	acts := param.Unless(func() bool { return r.policy != "disabled" }, "select is disabled")
	return []param.Param{
		{Name: "window", Value: param.Maybe(&r.window, func(into *time.Duration) param.Value { return param.Duration(into, 0, time.Hour) }), Idle: acts,
			Doc: "it goes only as far as all recommendations of this time agree: stabilizationWindowSeconds"},
		{Name: "pods", Value: param.Int(&r.pods, 1, podsMax), Idle: acts, Doc: "a policy: it may change by so many pods in a period; one policy replaces all default ones"},
		{Name: "percent", Value: param.Int(&r.percent, 1, 100*podsMax), Idle: acts, Doc: "a policy: it may change by so many per cent in a period"},
		{Name: "period", Value: param.Duration(&r.period, time.Second, 30*time.Minute), Default: "15s", Idle: acts, Doc: "of both policies"},
		{Name: "select", Value: param.Word(&r.policy, "max", "min", "disabled"), Default: "max", Doc: "max: the policy holds that allows more; min: the other one; disabled: it never changes in this direction"},
	}
}

// over returns the rules, with the usual ones for what is not said.
func (r *rules) over(usual autoscaler.Rules) autoscaler.Rules {
	switch {
	case r == nil:
		return usual
	case r.policy == "disabled":
		return autoscaler.Rules{}
	case r.pods+r.percent > 0:
		usual.Pods, usual.Percent = r.pods, r.percent
	}
	if r.window != nil {
		usual.Window = *r.window
	}
	usual.Period, usual.Min = r.period, r.policy == "min"
	return usual
}

func (a *autoscale) settings() *deployment.Autoscale {
	if a == nil {
		return nil
	}
	settings := a.Autoscale
	if b := a.behavior; b != nil {
		const period = 15 * time.Second
		settings.Behavior = &autoscaler.Behavior{
			Up:   b.up.over(autoscaler.Rules{Pods: 4, Percent: 100, Period: period}),
			Down: b.down.over(autoscaler.Rules{Window: 5 * time.Minute, Percent: 100, Period: period}),
		}
	}
	return &settings
}
