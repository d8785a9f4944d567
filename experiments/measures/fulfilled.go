package measures

import (
	"nines/experiments"
	"nines/experiments/internal/verdicts/judge"
	"nines/nodes/ask"
	"nines/workloads/measure"
)

func fulfilment() *experiments.Measure {
	return &experiments.Measure{
		Name: "fulfilled", Args: []experiments.Arg{loadsArg, kindArg, When}, Unit: experiments.Share, Offered: true,
		Evaluate: fulfilled, Gather: gatherFates, Follow: judge.NewWork,
		Clause:  "VALUE of KIND from LOAD were completed (including asynchronous work) WHEN",
		Label:   "completed KIND from LOAD WHEN",
		Example: "fulfilled(left, writes)",
		Doc: "Share of the operations that were answered in time, and whose work was then done to its end: through queues, logs, sagas and calls that nobody waits for. " +
			"A dead letter, an undone order, a write that a fallback threw away or a store lost, and work beyond the load's fulfil-within are not fulfilled. A fallback for a read, and a missing optional call, do no harm. " +
			"A no, such as sold out, is left out; if that is more than nine tenths, the share is unknown. " +
			"Work that still waits when the run ends is not fulfilled yet: an expectation that depends on it is undecided, and a longer measure.drain or a fulfil-within decides it.",
	}
}

func fulfilled(o *experiments.Observation, args experiments.Arguments) experiments.Quantity {
	counts := countFates(o, args)
	if counts.Untested() {
		return experiments.Quantity{Unit: experiments.Share, Missing: true, Unknown: true, Obstacle: judge.AllDeclined, Reason: judge.UntestedReason}
	}
	if judge.Untraced(o) {
		return experiments.Quantity{Unit: experiments.Share, Missing: true, Unknown: true, Reason: "a store may have lost data, and cannot say of which operations"}
	}
	return experiments.Quantity{Unit: experiments.Share, Num: counts.Fulfilled(), Den: counts.Judged(), Open: counts[judge.Waiting]}
}

// countFates counts the same operations as yield does.
func countFates(o *experiments.Observation, args experiments.Arguments) (counts judge.Counts) {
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
			for op, fate := range judge.Fates(o, load, measure.Window{From: max(whole.From, measured.From), To: min(whole.To, measured.To)}) {
				if isMeant(op) {
					counts.Add(fate)
				}
			}
		}
	}
	return counts
}

// ofInvocation is ofKind for operations whose work is followed.
func ofInvocation(args experiments.Arguments) func(judge.Invocation) bool {
	isMeant, entry := ofKind(args), new(ask.Entry)
	return func(op judge.Invocation) bool {
		entry.Verb, entry.Endpoint = op.Verb, op.Endpoint
		return isMeant(entry)
	}
}

func withFate(fate int) counter { return counter{name: judge.Fate(fate).String() + " work"} }

func gatherFates(g *experiments.Gathering, args experiments.Arguments) {
	isMeant := ofInvocation(args)
	for _, load := range args.Loads() {
		var tallies [len(judge.Counts{})]*experiments.Tally
		isNew := false
		for fate := range tallies {
			tallies[fate], isNew = g.Tally(withFate(fate).tally(load, args), false, g.SoFar.Scenario.Load(load).Deadline)
		}
		if isNew {
			judge.HearFates(g, load, func(op judge.Invocation, fate judge.Fate) {
				if isMeant(op) {
					tallies[fate].Add(op.At, 1)
				}
			})
		}
	}
}
