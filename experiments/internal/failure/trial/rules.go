package trial

import (
	"cmp"
	"slices"
	"time"

	"nines/experiments"
	"nines/experiments/internal/failure/ledger"
	"nines/experiments/internal/judge"
	"nines/experiments/internal/vocabulary/contract"
	"nines/sim"
	"nines/workloads/measure"
)

// RuleEvidence is what a run has shown of a rule.
type RuleEvidence struct {
	judge.Evidence
	Hidden Obstacle // if it is Unknown

	ledger.Harm         // of a pooled rule: the cases that count against it
	Cases, Rate float64 // of a run without faults: all cases, and how many a second has
	All, Length float64 // cases and seconds, with those of the gaps
	Moving      bool    // time was skipped before its share had come to rest
}

// Obstacle is why a trial leaves a rule unknown.
type Obstacle uint8

// The obstacles.
const (
	NoObstacle Obstacle = iota
	CutShort
	TimerPending
	SkippedTime
	EndedEarly
)

// obstacleTexts go on from "It is unknown in 3 of the trials", and say what would decide the rule.
var obstacleTexts = [...]string{
	CutShort:     "which exceeded the simulation limit. Try a larger --budget.",
	TimerPending: "where a timer, such as a delivery limit or a retention, had not expired yet. Try a larger --budget, or nines run with the fault at its full length.",
	SkippedTime:  "because it cannot be extrapolated over the time that trials skip, whatever the --budget. Use a goal on availability (yield) or on a percentile, or nines run with the fault at its full length.",
	EndedEarly:   "which ended before its value could be seen. Try nines run with the fault at its full length.",
}

func (o Obstacle) String() string { return obstacleTexts[o] }

// Rule returns the evidence on rule i.
func (o *Response) Rule(i int) RuleEvidence {
	if o.Rules == nil { // the run was cut short
		return RuleEvidence{Evidence: judge.Evidence{Unknown: 1}, Hidden: CutShort}
	}
	return o.Rules[i]
}

// counting returns the time of a run whose work has had its usual time to end.
func (w *watch) counting() measure.Window {
	to := cmp.Or(w.stop, w.known())
	for _, load := range w.stage.followed {
		to = min(to, w.known()-sim.Time(w.stage.routines[load].takes/takesMargin))
	}
	return measure.Window{From: w.start, To: max(w.start+1, to)}
}

// addUp counts the cases against a pooled rule, in simulated time and in the gaps.
func (w *watch) addUp(x experiments.Expectation, account ledger.Account, o *experiments.Observation) (r RuleEvidence) {
	p, whole := w.stage.poolOf(x), w.counting()
	from := whole.From
	for _, thin := range append(slices.Clone(w.thinned), thinSpan{Window: measure.Window{From: whole.To}}) {
		if to := min(thin.From, whole.To); to > from {
			bad, cases := w.against(p, o, measure.Window{From: from, To: to})
			r.Cases += cases
			w.book(ledger.Charge{Account: account, For: to.Sub(from), Basis: ledger.Counted, Seconds: bad})
		}
		from = max(from, thin.To)
	}
	all, length := r.Cases, whole.To.Sub(whole.From).Seconds()
	var cut bool
	for _, g := range w.gaps {
		// Work that was sent earlier has met its fate before the skip. Waits are cut short by it.
		var age sim.Time
		for _, f := range g.flows {
			if f != nil {
				age = max(age, sim.Time(f.lossAge))
				waitsOfSystem := x.Expression.Unit() == experiments.Span && x.Expression.Args["load"] == ""
				cut = cut || f.grows() && (f.lost > 0 || w.lasts > w.stage.ripens || waitsOfSystem)
			}
		}
		bad, cases := w.against(p, o, measure.Window{From: g.sample.From - age, To: g.sample.To - age})
		times := g.length / max(divisorMin, g.sample.To.Sub(g.sample.From).Seconds())
		all, length = all+float64(cases*times), length+float64(oneIf(!g.thin)*g.length)
		harm := ledger.Harm{Seconds: float64(bad * times), Lasting: float64(oneIf(!g.thin) * bad * times)}
		more, less := float64(oneIf(cut || g.harms)*(cases-bad)*times), float64(oneIf(g.heals)*bad*times)
		if more+less > 0 {
			harm.Doubt = ledger.Doubt{More: more, Less: less, Why: ledger.WhyWaiting, Wants: ledger.MoreWork * w.events()}
		}
		w.bookGap(&g, account, harm)
	}
	// The real catching up is longer than the simulated one.
	r.All, r.Length, r.Rate = all, length, all/length
	w.book(ledger.Doubted(account, ledger.Doubt{More: float64(w.probed * r.Rate), Why: ledger.WhyThin}))
	longer := float64(oneIf(cut) * w.out.Undone.Behind * r.Rate)
	if b := w.out.Backlog; b.Filled > 0 && !cut {
		bad, _ := w.against(p, o, measure.Window{From: w.changed, To: min(whole.To, w.changed.Add(w.out.Tail))})
		longer = min(bad, b.Drained*r.Rate) * b.Unfilled / b.Filled
	}
	if longer > 0 {
		w.book(ledger.Doubted(account, ledger.Doubt{More: longer, Why: ledger.WhyBacklog, Wants: ledger.MoreWork * w.events()}))
	}
	w.doubtMovement(&r, x, account, o)
	return r
}

// rule judges a run by a rule.
func (w *watch) rule(x experiments.Expectation, account ledger.Account, o *experiments.Observation) (r RuleEvidence) {
	if w.stage.poolOf(x).Goal > 0 {
		return w.addUp(x, account, o)
	}
	e := x.Expression
	if w.unrestored && contract.IsLoss(e) {
		r.Unknown, r.Hidden = 1, EndedEarly
		return r
	}
	if whole := w.counting(); !e.Measure.Whole && !contract.IsNever(x) {
		o = o.During(whole.From, whole.To)
	}
	q := e.Evaluate(o)
	broken, unknown := false, w.out.Unawaited
	if system := e.Args["system"]; contract.IsLoss(e) && retention(w.stage.staged.System(system)).Age != experiments.Endless && cmp.Or(e.Args["how"], "expired") == "expired" {
		broken, unknown = contract.IsNever(x) && slices.Contains(w.expiredIn, system), unknown || w.mayExpire
	}
	r.Hidden = EndedEarly
	switch {
	case slices.ContainsFunc(w.gaps, func(g gap) bool { return g.hidesStaleReads(x) }):
		unknown = true
	case contract.IsNever(x) && !unknown:
	case !contract.IsNever(x) && slices.ContainsFunc(w.gaps, func(g gap) bool { return w.hides(g, x, o, q) }):
		unknown, r.Hidden = true, SkippedTime
	case unknown:
		r.Hidden = TimerPending
	case e.Unit() == experiments.Share && !e.Measure.Whole && !hasParts(e.Measure):
		unknown = !q.Defined() && w.harm().Seconds > 0 // its window is longer than the trial
	}
	r.Evidence = judge.Examine(x, q)
	if broken {
		r.Evidence = judge.Evidence{Broken: 1}
	} else if unknown && r.Broken == 0 {
		r.Evidence = judge.Evidence{Unknown: 1}
	}
	return r
}

// hides tells whether a rule may be broken in a gap, if the rest of the run has the value q.
func (w *watch) hides(g gap, x experiments.Expectation, o *experiments.Observation, q experiments.Quantity) bool {
	e := x.Expression
	grows := (q.Num > 0 || q.Spells != nil) && (g.fails || g.holds || q.Unit == experiments.Count)
	if e.Measure.Whole {
		return grows
	}
	sample := o.During(g.sample.From, g.sample.To)
	seen := judge.Examine(x, e.Evaluate(sample))
	quiet := !g.holds && w.harm().More == 0 // the gap holds no work back, and none of the run is in doubt
	if e.Unit() == experiments.Average && e.Measure.Values != nil && quiet {
		// A mean does not grow with the length of a steady state, unless the skip has cut waits short.
		grows = g.fails && slices.ContainsFunc(e.Measure.Values(sample, e.Args), func(d time.Duration) bool { return d > w.stage.lag })
		return grows || seen.Broken+seen.Unknown > 0
	}
	if e.Unit() == experiments.PerOperation && quiet && isLevel(e, o, g.sample) {
		grows = false
	}
	untested := seen.Inapplicable > 0 && (g.fails || g.holds)
	return grows || seen.Broken+seen.Unknown > 0 || untested
}

// isLevel tells whether a ratio is the same in a window and in its first half. One that drifts is
// not, and nor is a total.
func isLevel(e experiments.Expression, o *experiments.Observation, in measure.Window) bool {
	whole, half := e.Evaluate(o.During(in.From, in.To)), e.Evaluate(o.During(in.From, in.From+(in.To-in.From)/2))
	return whole.Defined() && half.Defined() && float64(whole.Num)/float64(whole.Den) == float64(half.Num)/float64(half.Den)
}
