package raft

import (
	"cmp"
	"slices"
	"time"

	"nines/experiments"
	"nines/experiments/internal/vocabulary/contract"
	"nines/experiments/measures"
)

// Measures are those of a Group.
func Measures() []*experiments.Measure {
	system := []experiments.Arg{measures.System}
	return []*experiments.Measure{
		{Name: "invariants", Args: system, Unit: experiments.Judgement, Whole: true, Evaluate: invariants,
			Clause: "the system SYSTEM kept the invariants of Raft", Label: "invariants of Raft in SYSTEM", Example: "invariants(store)",
			Doc: "Whether the safety properties of Raft held, checked at every state change of every member. A term has at most one " +
				"leader. Logs that share an entry are identical up to that entry. A leader has all entries that were committed in earlier terms. The " +
				"committed part of the log only grows."},
		contract.LostMeasure("writes", "A write is lost if it is in neither the leader's log nor its snapshot at the end of the run. If "+
			"there is no leader, a write is lost if no member has it."),
		{Name: "leaderless", Args: []experiments.Arg{measures.System, measures.When}, Unit: experiments.Span, Whole: true, Evaluate: leaderless, Values: vacancies,
			Clause: "the system SYSTEM had no leader for VALUE WHEN", Label: "time without a leader in SYSTEM WHEN",
			Title: "time without a leader", Example: "leaderless(store)",
			Doc: "The total time without a leader, including the time before the first election. A leader that is isolated by a network " +
				"partition counts as the leader until it steps down."},
		electionTime, slowElection,
		{Name: "terms", Args: system, Unit: experiments.Count, Counts: "terms", Whole: true, Evaluate: terms,
			Clause: "the system SYSTEM went through VALUE terms", Label: "highest Raft term in SYSTEM",
			Title: "terms", Example: "terms(store)",
			Doc: "The highest term that any member has reached. Each election starts a new term, so a group that keeps its first leader stays in term 1."},
	}
}

func accountOf(o *experiments.Observation, args experiments.Arguments) Account {
	return o.Account(args["system"]).(interface{ consensus() Account }).consensus()
}

func invariants(o *experiments.Observation, args experiments.Arguments) experiments.Quantity {
	a := accountOf(o, args)
	if reason := cmp.Or(a.violations[:]...); reason != "" {
		last := slices.IndexFunc(a.breaches, func(m experiments.Moment) bool { return m.Text == reason })
		return experiments.Quantity{Unit: experiments.Judgement, Verdict: experiments.Violated, Reason: reason, Story: a.breaches[:last+1]}
	}
	return experiments.Quantity{Unit: experiments.Judgement, Verdict: experiments.Holds}
}

// vacancies returns the length of each time without a leader.
func vacancies(o *experiments.Observation, args experiments.Arguments) (lengths []time.Duration) {
	for _, w := range o.Measured(args) {
		for _, c := range o.Occurrences {
			if length := min(c.To, w.To).Sub(max(c.From, w.From)); c.System == args["system"] && c.Event == noLeader.Name && length > 0 {
				lengths = append(lengths, length)
			}
		}
	}
	return lengths
}

func leaderless(o *experiments.Observation, args experiments.Arguments) experiments.Quantity {
	q := experiments.Quantity{Unit: experiments.Span}
	for _, length := range vacancies(o, args) {
		q.Num += int64(length)
	}
	return q
}

func terms(o *experiments.Observation, args experiments.Arguments) experiments.Quantity {
	return experiments.Quantity{Unit: experiments.Count, Num: accountOf(o, args).terms}
}
