package raft

import (
	"nines/experiments"
	"nines/experiments/measures"
	"nines/sim"
)

var electionTime = &experiments.Measure{
	Name: "election-time", Args: []experiments.Arg{measures.System, measures.Percentile}, Unit: experiments.Span, Whole: true, Once: true, Evaluate: settling,
	Clause: "the PERCENTILE time until SYSTEM had a stable leader was VALUE", Label: "PERCENTILE time until SYSTEM has a stable leader",
	Title: "PERCENTILE time to elect a stable leader", Example: "election-time(store, p99)",
	Doc: "The time that a consensus group needs to elect a stable leader, as the mean or a percentile over all runs. It spans from the first to " +
		"the last leaderless moment of the measurement, so it is meant for runs with a single failure. Unlike `leaderless`, it includes the time " +
		"under leaders that are quickly deposed. In the mean, an unfinished election counts until the end of the measurement. In a percentile, " +
		"that time is treated as a lower bound (censored; Kaplan and Meier, 1958).",
}

var slowElection = &experiments.Measure{
	Name: "slow-election", Args: []experiments.Arg{measures.System, {Name: "limit", Type: experiments.ArgSpan}}, Unit: experiments.Chance, Whole: true, Evaluate: slow,
	Clause: "the system SYSTEM took more than LIMIT to elect a stable leader in VALUE of the runs", Label: "elections in SYSTEM that take more than LIMIT",
	Title: "elections that take more than LIMIT", Example: "slow-election(store, 1s)",
	Doc: "The probability that `election-time` exceeds a limit. The measurement must continue for longer than that limit after the failure.",
}

func slow(o *experiments.Observation, args experiments.Arguments) experiments.Quantity {
	q := experiments.Quantity{Unit: experiments.Chance, Den: 1}
	if settling(o, args).Duration() > args.Span("limit") {
		q.Num = 1
	}
	return q
}

func settling(o *experiments.Observation, args experiments.Arguments) experiments.Quantity {
	spell, first, w := experiments.Spell{Ended: true}, sim.Never, o.Scenario.Window
	for _, c := range o.Occurrences {
		if from, to := max(c.From, w.From), min(c.To, w.To); c.System == args["system"] && c.Event == noLeader.Name && from < to {
			first = min(first, from)
			spell = experiments.Spell{Length: to.Sub(first), Ended: c.Ended() && c.To <= w.To}
		}
	}
	if args["percentile"] == "" {
		return experiments.Quantity{Unit: experiments.Span, Num: int64(spell.Length), Open: measures.One(!spell.Ended)}
	}
	return experiments.Quantity{Unit: experiments.Recovery, Spells: []experiments.Spell{spell}}
}
