package year

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"nines/experiments"
	"nines/experiments/internal/verdicts/judge"
	"nines/experiments/stats"
	"nines/sim"
	"nines/sim/words"
	"nines/workloads/measure"
)

// Rule is the verdict on one of Options.Rules. If it is neither met nor missed, it is undecided.
type Rule struct {
	Text   string `json:"text"`
	Met    bool   `json:"met"`
	Missed bool   `json:"missed"`

	// Share is that of the year, of a rule on a share. Of a percentile it is the share within the limit.
	Share *Estimate `json:"share,omitempty"`
	// Mean is that of the year, of a rule on a mean latency (in nanoseconds) or on the goodput.
	Mean *Estimate `json:"mean,omitempty"`
	// Limit is the Share or the Mean at which the verdict changes.
	Limit float64 `json:"limit,omitempty"`

	// Other rules are judged in each episode.
	Episodes int64 `json:"episodes"`
	Broken   int64 `json:"broken"`
	Unknown  int64 `json:"unknown"`

	Why string `json:"why,omitempty"` // it is undecided, and what would decide it
	// Final tells that no budget can show it to be met.
	Final bool `json:"-"`
}

// ruleEvidence is what a run has shown of a rule.
type ruleEvidence struct {
	judge.Evidence
	hidden obstacle // if it is Unknown

	tally               // of a pooled rule: the cases that count against it
	cases, rate float64 // of a run without faults: all cases, and how many a second has
	all, length float64 // cases and seconds, with those of the gaps
}

// obstacle is why an episode leaves a rule unknown.
type obstacle uint8

const (
	noObstacle obstacle = iota
	cutShortWhy
	unawaitedWhy
	skippedWhy
	unseenWhy
)

// obstacleTexts go on from "It is unknown in 3 of the episodes", and say what would decide the rule.
var obstacleTexts = [...]string{
	cutShortWhy:  "which were too long for the budget. Try a larger --budget.",
	unawaitedWhy: "where a timer, such as a delivery limit or a retention, had not run out yet. Try a larger --budget, or nines run with the fault at its full length.",
	skippedWhy:   "because it cannot be added up over time that they skip, whatever the budget. Use a goal on the yield or on a percentile, or nines run with the fault at its full length.",
	unseenWhy:    "which ended before its value could be seen. Try nines run with the fault at its full length.",
}

func (o *outcome) ruleEvidence(i int) ruleEvidence {
	if o.rulings == nil { // the run was cut short
		return ruleEvidence{Evidence: judge.Evidence{Unknown: 1}, hidden: cutShortWhy}
	}
	return o.rulings[i]
}

// counting returns the time of a run whose work has had its usual time to end.
func (w *watch) counting() measure.Window {
	to := cmp.Or(w.stop, w.known())
	for _, load := range w.followed {
		to = min(to, w.known()-sim.Time(w.routines[load].takes/2))
	}
	return measure.Window{From: w.start, To: max(w.start+1, to)}
}

// addUp counts the cases against a pooled rule, in simulated time and in the gaps.
func (w *watch) addUp(x experiments.Expectation, o *experiments.Observation) (r ruleEvidence) {
	p, whole := w.poolOf(x), w.counting()
	from := whole.From
	for _, thin := range append(slices.Clone(w.thinned), measure.Window{From: whole.To}) {
		if to := min(thin.From, whole.To); to > from {
			bad, cases := w.against(p, o, measure.Window{From: from, To: to})
			r.bad, r.cases = r.bad+bad, r.cases+cases
		}
		from = max(from, thin.To)
	}
	all, length := r.cases, whole.To.Sub(whole.From).Seconds()
	var cut bool
	for _, g := range w.gaps {
		// Work that was sent earlier has met its fate before the skip. Waits are cut short by it.
		var age sim.Time
		for _, f := range g.flows {
			if f != nil {
				age = max(age, sim.Time(f.lossAge))
				waitsOfSystem := x.Expression.Unit() == experiments.Span && x.Expression.Args["load"] == ""
				cut = cut || f.grows() && (f.lost > 0 || w.lasts > w.ripens || waitsOfSystem)
			}
		}
		bad, cases := w.against(p, o, measure.Window{From: g.sample.From - age, To: g.sample.To - age})
		times := g.length / max(1e-9, g.sample.To.Sub(g.sample.From).Seconds())
		r.bad, all, length = r.bad+float64(bad*times), all+float64(cases*times), length+float64(oneIf(!g.thin)*g.length)
		if d := (doubt{float64(oneIf(cut || g.harms) * (cases - bad) * times), float64(oneIf(g.heals) * bad * times), waitingWhy, 2 * w.events()}); d.more+d.less > 0 {
			r.add(d)
		}
	}
	// The real catching up is longer than the simulated one.
	r.all, r.length, r.rate = all, length, all/length
	longer := float64(oneIf(cut) * w.undone.behind * r.rate)
	if b := w.backlog; b.filled > 0 && !cut {
		bad, _ := w.against(p, o, measure.Window{From: w.changed, To: min(whole.To, w.changed.Add(w.tail))})
		longer = min(bad, b.drained*r.rate) * b.unfilled / b.filled
	}
	if longer > 0 {
		r.add(doubt{more: longer, why: backlogWhy, wants: 2 * w.events()})
	}
	return r
}

// rule judges a run by a rule.
func (w *watch) rule(x experiments.Expectation, o *experiments.Observation) (r ruleEvidence) {
	if w.poolOf(x).goal > 0 {
		return w.addUp(x, o)
	}
	e := x.Expression
	if whole := w.counting(); !e.Measure.Whole && !judge.IsNever(x) {
		o = o.During(whole.From, whole.To)
	}
	q := e.Evaluate(o)
	broken, unknown := false, w.unawaited
	if system := e.Args["system"]; judge.IsLoss(e) && retention(w.stage.System(system)).Age != experiments.Endless && cmp.Or(e.Args["how"], "expired") == "expired" {
		broken, unknown = judge.IsNever(x) && slices.Contains(w.expiredIn, system), unknown || w.mayExpire
	}
	switch r.hidden = unseenWhy; {
	case judge.IsNever(x) && !unknown:
	case !judge.IsNever(x) && slices.ContainsFunc(w.gaps, func(g gap) bool { return w.hides(g, x, o, q) }):
		unknown, r.hidden = true, skippedWhy
	case unknown:
		r.hidden = unawaitedWhy
	case e.Unit() == experiments.Share && !e.Measure.Whole && !hasParts(e.Measure):
		unknown = !q.Defined() && w.bad > 0 // its window is longer than the episode
	}
	if r.Evidence = judge.Examine(x, q); broken {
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
	quiet := !g.holds && w.more == 0 // the gap holds no work back, and none of the run is in doubt
	if e.Unit() == experiments.Average && e.Measure.Values != nil && quiet {
		// A mean does not grow with the length of a steady state, unless the skip has cut waits short.
		grows = g.fails && slices.ContainsFunc(e.Measure.Values(sample, e.Args), func(d time.Duration) bool { return d > w.lag })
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

// ruleView returns the view of a pooled rule; nil for any other.
func (s *Study) ruleView(i int) *Study {
	rate := s.row(sort{}).mean(func(e *episode) float64 { return e.ruleEvidence(i).rate })
	if rate == 0 {
		return nil
	}
	p, usual := s.poolOf(s.Rules[i]), rate
	for _, r := range s.rows { // an outage has fewer successes to count, and a storm more calls
		if !p.fixed && !r.calm() {
			rate += s.perYear(r) * r.mean(func(e *episode) float64 { return e.ruleEvidence(i).all - float64(usual*e.ruleEvidence(i).length) }) / seconds
		}
	}
	rate = max(rate, usual/100)
	if loads := s.Rules[i].Expression.Args.Loads(); p.fixed && s.Rules[i].Expression.Unit() != experiments.Share {
		rate = s.meanRate(loads)
	}
	covered, _ := s.scarcest()
	return s.view(p.goal, func(e *episode) {
		r := e.ruleEvidence(i)
		e.bad, e.guess, e.extended, e.less = 0, 0, 0, min(e.less, max(0, r.bad/rate))
		e.include(r.times(1/rate), 1)
		if e.incidents == nil {
			if !p.timed { // microseconds or parts of an answer are no trials of their own
				e.sampled = min(e.sampled, r.cases)
			}
			e.add(e.undone.doubt)
		}
		if x := s.Rules[i].Expression; judge.IsFulfilled(x) {
			e.addStockDoubt(covered)
		} else if x.Unit() == experiments.Share && x.Args["load"] == "" && e.incidents == nil && covered < 1 {
			// A no is an answer to a load, but it may count against a system's share, as of completed orders.
			e.add(doubt{more: float64(seconds * (1 - covered)), why: soldOutWhy, wants: never})
		}
	})
}

// Hopeless tells whether the goal is undecided because of something that no budget can simulate.
func (r *Result) Hopeless() bool {
	return r.Advice != "" && (r.WorkToDecide == 0 || r.unknown == declinedWhy)
}

// open tells whether there is a goal that is undecided.
func (s *Study) open() bool {
	r := s.result(stats.Confidence)
	return s.Goal > 0 && !r.Met && !r.Missed
}

func (s *Study) verdict(i int, confidence float64) Rule {
	x := s.Rules[i]
	p := s.poolOf(x)
	if p.goal == 0 {
		return s.verdictOfEpisodes(i)
	}
	v := s.ruleView(i)
	if v == nil {
		return Rule{Text: x.Text, Why: "It has no value without a fault.", Final: true}
	}
	r := v.result(confidence)
	rule := Rule{Text: x.Text, Met: r.Met, Missed: r.Missed, Share: p.value(r.Availability), Episodes: r.Episodes, Why: r.Advice, Final: r.Hopeless()}
	rule.Limit = stats.Round(p.value(Estimate{Value: p.goal}).Value)
	if unit := x.Expression.Unit(); unit == experiments.Average || unit == experiments.PerOperation {
		rule.Share, rule.Mean = nil, rule.Share
	}
	if r.Advice != "" && r.Unknown.What != "" {
		rule.Why = r.UnknownRemark() + " " + r.Advice
	}
	return rule
}

// verdictOfEpisodes is met only if every row has episodes, and all of them have kept the rule.
func (s *Study) verdictOfEpisodes(i int) Rule {
	x := s.Rules[i]
	seen, untried, hidden := judge.Evidence{}, "", noObstacle
	for _, r := range s.rows {
		if len(r.episodes) < s.leastForRules(r) && untried == "" {
			untried = r.String()
		}
		for n := range r.episodes {
			one := r.episodes[n].ruleEvidence(i)
			if seen.Add(one.Evidence); one.Unknown > 0 && hidden != skippedWhy {
				hidden = one.hidden
			}
		}
	}
	rule := Rule{Text: x.Text, Episodes: seen.All(), Broken: seen.Broken, Unknown: seen.Unknown}
	// Invariant: a rule is final only if no further work could change its verdict.
	neverShown := hidden == skippedWhy || hidden == unseenWhy || seen.Inapplicable == seen.All()
	rule.Final = seen.Broken > 0 || untried == "" && neverShown
	always := s.row(sort{}).mean(func(e *episode) float64 { return oneIf(e.ruleEvidence(i).Broken == 0) }) == 0
	onceRefutes := judge.IsNever(x) || judge.IsLoss(x.Expression)
	switch {
	case rule.Broken > 0 && (onceRefutes || always && x.Expression.Unit() != experiments.Count):
		rule.Missed = true
	case rule.Broken > 0:
		rule.Why = fmt.Sprintf("It fails in %s of the episodes, and such values do not add up over a year. Use a goal on the yield or on a percentile.", words.Grouped(rule.Broken))
	case rule.Unknown > 0:
		rule.Why = fmt.Sprintf("It is unknown in %s of the episodes, %s", words.Grouped(rule.Unknown), obstacleTexts[hidden])
	case untried != "":
		rule.Why = fmt.Sprintf("%q has too few episodes. A larger --budget gives it more.", untried)
	case seen.Never() == judge.Met:
		rule.Met = true
	default:
		rule.Why = "It has no value in any episode."
	}
	return rule
}

// leastForRules returns how many episodes a row needs before a rule can count as kept in it.
func (s *Study) leastForRules(r *row) int {
	switch {
	case !slices.ContainsFunc(s.Rules, func(x experiments.Expectation) bool { return s.poolOf(x).goal == 0 }), s.remote(r):
		return 0
	case r.alone() && r.band == 0 && r.along == nil:
		return int(min(s.variety(r), r.count))
	}
	return 1
}
