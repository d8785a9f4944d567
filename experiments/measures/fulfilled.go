package measures

import (
	"nines/experiments"
	"nines/experiments/internal/vocabulary/fates"
	"nines/nodes/ask"
	"nines/workloads/measure"
)

func fulfilment() *experiments.Measure {
	return &experiments.Measure{
		Name: "fulfilled", Args: []experiments.Arg{loadsArg, kindArg, When}, Unit: experiments.Share, Offered: true,
		Evaluate: fulfilled, Gather: gatherFates, Follow: fates.NewWork,
		Clause:  "VALUE of KIND from LOAD were completed (including asynchronous work) WHEN",
		Label:   "completed KIND from LOAD WHEN",
		Title:   "completed KIND",
		Example: "fulfilled(left, writes)",
		Doc: "The share of requests that were completed, including asynchronous work. A request must succeed within its deadline, and all work that it starts in queues, logs, sagas and asynchronous calls must finish. " +
			"A request is not completed if its message is dead-lettered, its saga is undone, its write is discarded by a fallback or lost by a store, or its work takes longer than the workload's time limit `fulfil-within`. A read served by a fallback, or a missing optional call, does not lower the share. " +
			"Declined requests, such as orders for a sold-out item, are excluded; if more than 90% are declined, the share is unknown. " +
			"Work that is still pending when the run ends does not count as completed yet. An expectation that depends on that work is undecided: increase `measure.drain` (the time simulated after the last request) or set `fulfil-within`.",
	}
}

func fulfilled(o *experiments.Observation, args experiments.Arguments) experiments.Quantity {
	counts := countFates(o, args)
	if counts.Untested() {
		return experiments.Quantity{Unit: experiments.Share, Missing: true, Unknown: true, Obstacle: fates.AllDeclined, Reason: fates.UntestedReason}
	}
	if fates.Untraced(o) {
		return experiments.Quantity{Unit: experiments.Share, Missing: true, Unknown: true, Reason: "a store may have lost data, and cannot say of which operations"}
	}
	return experiments.Quantity{Unit: experiments.Share, Num: counts.Fulfilled(), Den: counts.Judged(), Open: counts[fates.Waiting]}
}

// countFates counts the same operations as yield does.
func countFates(o *experiments.Observation, args experiments.Arguments) (counts fates.Counts) {
	if o.Gathered {
		for fate := range counts {
			counts[fate] = withFate(fate).sum(o, args).Count
		}
		return counts
	}
	isMeant, measured := ofInvocation(args), o.Scenario.Window
	for _, w := range o.Windows(args["when"]) {
		for _, load := range args.Loads() {
			whole := w.Whole(o.Scenario.Load(load).Deadline)
			for op, fate := range fates.Fates(o, load, measure.Window{From: max(whole.From, measured.From), To: min(whole.To, measured.To)}) {
				if isMeant(op) {
					counts.Add(fate)
				}
			}
		}
	}
	return counts
}

// ofInvocation is ofKind for operations whose work is followed.
func ofInvocation(args experiments.Arguments) func(fates.Invocation) bool {
	isMeant, entry := ofKind(args), new(ask.Entry)
	return func(op fates.Invocation) bool {
		entry.Verb, entry.Endpoint = op.Verb, op.Endpoint
		return isMeant(entry)
	}
}

func withFate(fate int) counter { return counter{name: fates.Fate(fate).String() + " work"} }

func gatherFates(g *experiments.Gathering, args experiments.Arguments) {
	isMeant := ofInvocation(args)
	for _, load := range args.Loads() {
		var tallies [len(fates.Counts{})]*experiments.Tally
		isNew := false
		for fate := range tallies {
			tallies[fate], isNew = g.Tally(withFate(fate).tally(load, args), false, g.SoFar.Scenario.Load(load).Deadline)
		}
		if isNew {
			fates.HearFates(g, load, func(op fates.Invocation, fate fates.Fate) {
				if isMeant(op) {
					tallies[fate].Add(op.At, 1)
				}
			})
		}
	}
}
