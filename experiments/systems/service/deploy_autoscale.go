package service

import (
	"fmt"
	"math"
	"time"

	"nines/experiments/param"
	"nines/nodes"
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
		{Name: "max", Label: "maximum pods", Value: param.Int(&a.Max, 1, podsMax), Needed: true, Doc: "maximum number of pods"},
		{Name: "min", Label: "minimum pods", Value: param.Int(&a.Min, 1, podsMax), Default: "1", Doc: "minimum number of pods"},
		{Name: "target", Label: "target CPU utilisation", Value: param.PercentUpTo(&a.Target, 100*100), Default: "80%", Doc: "target mean CPU utilisation, as a percentage of a pod's CPU request. It can exceed 100% if the CPU request is below the CPU limit"},
		{Name: "request", Label: "relative CPU request", Value: param.Percent(&a.Request), Default: "100%",
			Doc: "a pod's CPU request, as a percentage of its CPU limit (`cores`). " +
				"At 100%, utilisation never exceeds 100%, so even an overloaded service grows by at most a factor of 1 / `target` per step"},
		{Name: "tolerance", Value: param.Share(&a.Tolerance), Default: "10%", Doc: "the autoscaler does nothing while CPU utilisation is within this relative distance of `target`. For example, 10% with a target of 80% means 72% to 88%"},
		{Name: "sync", Label: "autoscaler interval", Value: param.Duration(&a.Sync, time.Second, param.Day), Default: "15s", Doc: "time between two scaling decisions"},
		{Name: "metrics", Label: "metrics interval", Value: param.Duration(&a.Resolution, time.Second, param.Day), Default: "15s", Doc: "time between two samples of CPU usage (the metrics server's --metric-resolution). A scaling decision uses the mean usage between the last two samples"},
		{Name: "behavior", Label: "scaling policies", Value: param.MaybeGroup(&a.behavior, ""),
			Doc: "separate policies for scaling up and down. Set `{}` to use their defaults; " +
				"default: one step scales up to at most twice the pods or 4 pods, whichever is more, and scales down only to the highest recommendation of the last 5 minutes"},
	}
}

// advice warns of a target that even busy cores do not exceed by more than the tolerance.
func (a *autoscale) advice() string {
	if a == nil {
		return ""
	}
	if busy := 100 * 100 / a.Request; float64(busy)/float64(a.Target) <= 1+a.Tolerance {
		return fmt.Sprintf("the autoscaler never adds a pod, because even fully busy cores use only %d%% of the CPU request, which does not exceed the target plus its tolerance: lower `target` or `request`", busy)
	}
	return ""
}

type behavior struct{ up, down rules }

func (b *behavior) Params() []param.Param {
	if !b.down.down { // only once, because runs read the table at the same time
		b.down.down = true
	}
	return []param.Param{
		{Name: "scale-up", Label: "scale-up", Value: param.Group(&b.up, "window"), Default: "0s", Doc: "limits on scaling up. Unless `pods` or `percent` is set, the autoscaler may add 4 pods or 100% per period"},
		{Name: "scale-down", Label: "scale-down", Value: param.Group(&b.down, "window"), Default: "5m", Doc: "limits on scaling down. Unless `pods` or `percent` is set, the autoscaler may remove any number of pods per period"},
	}
}

type rules struct {
	autoscaler.Rules
	policy string
	down   bool
}

func (r *rules) Params() []param.Param {
	window := "0s"
	if r.down {
		window = "5m"
	}
	acts := param.Unless(func() bool { return r.policy != "disabled" }, "select is disabled")
	return []param.Param{
		{Name: "window", Value: param.Duration(&r.Window, 0, time.Hour), Default: window, Idle: acts,
			Doc: "stabilizationWindowSeconds: of all the pod counts that it recommended during this window, the autoscaler uses the most conservative"},
		{Name: "pods", Value: param.Int(&r.Pods, 1, podsMax), Idle: acts, Doc: "maximum number of pods added or removed per `period`. Setting `pods` or `percent` replaces all default policies for this direction"},
		{Name: "percent", Label: "%s percentage", Value: param.Int(&r.Percent, 1, 100*podsMax), Idle: acts, Doc: "maximum percentage of the pods added or removed per `period`"},
		{Name: "period", Value: param.Duration(&r.Period, time.Second, 30*time.Minute), Default: "15s", Doc: "the time span to which `pods` and `percent` apply",
			Idle: param.Unless(func() bool { return r.policy != "disabled" && (!r.down || r.Pods+r.Percent > 0) }, "select is disabled, or no policy limits scaling down")},
		{Name: "select", Label: "%s policy", Value: param.Word(&r.policy, "max", "min", "disabled"), Default: "max", Doc: "which of the policies `pods` and `percent` applies; max: the one that allows the larger change; min: the one that allows the smaller change; disabled: never scale in this direction"},
	}
}

// settings returns the rules. pods is the second policy where none is written.
func (r rules) settings(pods int64) autoscaler.Rules {
	switch r.Min = r.policy == "min"; {
	case r.policy == "disabled":
		return autoscaler.Rules{}
	case r.Pods+r.Percent == 0:
		r.Pods, r.Percent = pods, 100
	}
	return r.Rules
}

func (a *autoscale) settings(cpu nodes.CPU) *deployment.Autoscale {
	if a == nil {
		return nil
	}
	settings := a.Autoscale
	if settings.Millicores = 1000 * cpu.Cores; cpu.Fraction > 0 {
		settings.Millicores -= 1000 - int64(math.Round(1000*cpu.Fraction))
	}
	if b := a.behavior; b != nil {
		settings.Behavior = &autoscaler.Behavior{Up: b.up.settings(4), Down: b.down.settings(0)}
	}
	return &settings
}
