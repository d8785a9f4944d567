package raft

import (
	"nines/experiments"
	"nines/experiments/measures"
	"nines/sim"
)

var electionTime = &experiments.Measure{
	Name: "election-time", Args: []experiments.Arg{measures.System}, Unit: experiments.Span, Whole: true, Evaluate: settling,
	Clause: "the system SYSTEM took VALUE to elect a lasting leader", Label: "time until SYSTEM has a lasting leader", Example: "election-time(store)",
	Doc: "The time from the first measured moment without a leader to the last one. It is meant for runs with one failure. " +
		"Unlike leaderless, it includes leaders that are deposed at once. An election that is not over counts until the end of the measurement.",
}

var slowElection = &experiments.Measure{
	Name: "slow-election", Args: []experiments.Arg{measures.System, {Name: "limit", Type: experiments.ArgSpan}}, Unit: experiments.Chance, Whole: true, Evaluate: slow,
	Clause: "the system SYSTEM took more than LIMIT to elect a lasting leader in VALUE of the runs", Label: "elections in SYSTEM that take more than LIMIT", Example: "slow-election(store, 1s)",
	Doc: "The chance that election-time is longer than a limit. The measurement must go on beyond the limit.",
}

func settling(o *experiments.Observation, args experiments.Arguments) experiments.Quantity {
	q, first, w := experiments.Quantity{Unit: experiments.Span}, sim.Never, o.Scenario.Window
	for _, c := range o.Occurrences {
		if from, to := max(c.From, w.From), min(c.To, w.To); c.System == args["system"] && c.Event == noLeader.Name && from < to {
			first = min(first, from)
			q.Num = int64(to.Sub(first))
		}
	}
	return q
}

func slow(o *experiments.Observation, args experiments.Arguments) experiments.Quantity {
	q := experiments.Quantity{Unit: experiments.Chance, Den: 1}
	if settling(o, args).Duration() > args.Span("limit") {
		q.Num = 1
	}
	return q
}
