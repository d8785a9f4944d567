package service

import (
	"fmt"
	"iter"
	"maps"
	"slices"
	"sort"
	"time"

	"nines/experiments"
	"nines/experiments/measures"
	"nines/nodes/operations/deployment"
	"nines/sim/words"
)

// states are what pods can be counted by.
var states = map[string]func(deployment.Census) int64{
	"all":         func(n deployment.Census) int64 { return n.Pods },
	"ready":       func(n deployment.Census) int64 { return n.Ready },
	"new":         func(n deployment.Census) int64 { return n.Updated },
	"old":         func(n deployment.Census) int64 { return n.Pods - n.Updated },
	"desired":     func(n deployment.Census) int64 { return n.Desired },
	"terminating": func(n deployment.Census) int64 { return n.Terminating },
	"pending":     func(n deployment.Census) int64 { return n.Pending },
	"placed":      func(n deployment.Census) int64 { return n.Machines },
}

func measuresOfPods() []*experiments.Measure {
	const ofStates = " The argument `state` selects the pods: `all` (all except terminating pods), `ready`, `new` (running the latest release), `old`, `desired`, `pending` (no node can take them), `terminating`, or `placed` (assigned to a machine, even if terminating). " +
		"Pods are counted as the deployment controller sees them."
	args := []experiments.Arg{measures.System, {Name: "state", Type: experiments.ArgText, Doc: "all, ready, new, old, desired, pending, terminating or placed"}, measures.When}
	return []*experiments.Measure{
		{Name: "pods", Args: args, Unit: experiments.PerOperation, Counts: "pods", Check: checkPods, Evaluate: meanPods,
			Clause: "the mean number of STATE pods of SYSTEM WHEN was VALUE", Label: "STATE pods of SYSTEM WHEN",
			Title: "STATE pods", Example: "pods(web, ready)",
			Doc: "The time-averaged number of pods of a service with `deploy` or `autoscale`." + ofStates},
		{Name: "fewest-pods", Args: args, Unit: experiments.Count, Counts: "pods", Check: checkPods, Evaluate: extremePods(slices.Min),
			Clause: "the lowest number of STATE pods of SYSTEM WHEN was VALUE", Label: "lowest number of STATE pods of SYSTEM WHEN",
			Title: "lowest number of STATE pods", Example: "fewest-pods(web, ready)",
			Doc: "The lowest number of pods that a service with `deploy` or `autoscale` had at any time." + ofStates},
		{Name: "most-pods", Args: args, Unit: experiments.Count, Counts: "pods", Check: checkPods, Evaluate: extremePods(slices.Max),
			Clause: "the highest number of STATE pods of SYSTEM WHEN was VALUE", Label: "peak number of STATE pods of SYSTEM WHEN",
			Title: "peak number of STATE pods", Example: "most-pods(web, all)",
			Doc: "The highest number of pods that a service with `deploy` or `autoscale` had at any time." + ofStates},
		{Name: "machine-hours", Args: []experiments.Arg{measures.System, measures.When}, Unit: experiments.PerOperation, Counts: "machine-hours", Whole: true, Evaluate: machineHours,
			Clause: "service SYSTEM used VALUE machine-hours WHEN", Label: "machine-hours of SYSTEM WHEN",
			Title: "machine-hours", Example: "machine-hours(web)",
			Doc: "The total machine time that a service used, in hours. " +
				"For a service with `deploy` or `autoscale`, a machine counts while it has a pod, even one that is starting or terminating. " +
				"On shared Kubernetes nodes, each pod counts as one machine. Spare machines and load balancers do not count. You can use this measure as the cost in `nines find`."},
	}
}

func checkPods(s *experiments.Scenario, args experiments.Arguments) error {
	if o, ok := s.System(args["system"]).Options.(*options); ok && !o.deployed() {
		return fmt.Errorf("service %q has no pods, because it has neither `deploy` nor `autoscale`", args["system"])
	}
	if states[args["state"]] == nil {
		return fmt.Errorf("pods have no state %q, only %s", args["state"], words.List(slices.Sorted(maps.Keys(states)), "and"))
	}
	return nil
}

// spells returns each number that there was in the measured parts of a run, and for how long.
func (a *account) spells(o *experiments.Observation, args experiments.Arguments, state string) iter.Seq2[int64, time.Duration] {
	counts := a.counts
	if counts == nil {
		counts = []count{{Census: deployment.Census{Machines: a.machines}}}
	}
	return func(yield func(int64, time.Duration) bool) {
		for _, w := range o.Measured(args) {
			first := sort.Search(len(counts), func(i int) bool { return counts[i].at > w.From })
			for i := max(0, first-1); i < len(counts) && counts[i].at < w.To; i++ {
				from, to := max(counts[i].at, w.From), w.To
				if i+1 < len(counts) {
					to = min(to, counts[i+1].at)
				}
				if from < to && !yield(states[state](counts[i].Census), to.Sub(w.From).Truncate(time.Microsecond)-from.Sub(w.From).Truncate(time.Microsecond)) {
					return
				}
			}
		}
	}
}

// podTime returns a number of pods, integrated over the measured parts, in microseconds.
func (a *account) podTime(o *experiments.Observation, args experiments.Arguments, state string) (sum int64) {
	for pods, length := range a.spells(o, args, state) {
		sum += pods * length.Microseconds()
	}
	return sum
}

func meanPods(o *experiments.Observation, args experiments.Arguments) experiments.Quantity {
	q := experiments.Quantity{Unit: experiments.PerOperation}
	for pods, length := range ledgersOf(o, args).spells(o, args, args["state"]) {
		q.Num, q.Den = q.Num+pods*length.Microseconds(), q.Den+length.Microseconds()
	}
	return q
}

func extremePods(extreme func([]int64) int64) func(*experiments.Observation, experiments.Arguments) experiments.Quantity {
	return func(o *experiments.Observation, args experiments.Arguments) experiments.Quantity {
		var all []int64
		for pods := range ledgersOf(o, args).spells(o, args, args["state"]) {
			all = append(all, pods)
		}
		if all == nil {
			return experiments.Quantity{Unit: experiments.Count, Missing: true}
		}
		return experiments.Quantity{Unit: experiments.Count, Num: extreme(all)}
	}
}

func machineHours(o *experiments.Observation, args experiments.Arguments) experiments.Quantity {
	return experiments.Quantity{Unit: experiments.PerOperation, Num: ledgersOf(o, args).podTime(o, args, "placed"), Den: time.Hour.Microseconds()}
}
