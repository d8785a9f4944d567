package year

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"nines/experiments"
	"nines/experiments/internal/judge"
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

	// Other rules are judged in each episode.
	Episodes int64 `json:"episodes"`
	Broken   int64 `json:"broken"`
	Unknown  int64 `json:"unknown"`

	Why string `json:"why,omitempty"` // it is undecided, and what would decide it
}

// ruling is what a run has shown of a rule.
type ruling struct {
	judge.Evidence

	tally               // of a rule on a share: the cases that count against it
	cases, rate float64 // of a run without faults: all cases, and how many a second has
}

func (o *outcome) ruling(i int) ruling {
	if o.rulings == nil { // the run was cut short
		return ruling{Evidence: judge.Evidence{Unknown: 1}}
	}
	return o.rulings[i]
}

// goalOf returns the share of the cases that a rule wants to be good, if these add up over time.
// Otherwise it returns 0.
func goalOf(x experiments.Expectation) (goal float64) {
	switch e, most := x.Expression, strings.HasPrefix(x.Relation, "<"); {
	case e.Measure.Whole || e.Args["when"] != "" || x.Relation == "=":
	case e.Unit() == experiments.Share && most:
		goal = 1 - x.Value
	case e.Unit() == experiments.Share:
		goal = x.Value
	case e.Unit() == experiments.Span && e.Measure.Values != nil && e.Args["percentile"] != "" && most:
		goal = e.Quantile()
	}
	return oneIf(goal > 0 && goal < 1) * goal
}

// against counts the cases of a window that are bad for such a rule, and all its cases.
func against(x experiments.Expectation, o *experiments.Observation, w measure.Window) (bad, all float64) {
	e, part := x.Expression, o.During(w.From, max(w.From, w.To))
	if e.Unit() == experiments.Span {
		for _, v := range e.Measure.Values(part, e.Args) {
			bad, all = bad+oneIf(float64(v) > x.Value || x.Relation == "<" && float64(v) == x.Value), all+1
		}
		return bad, all
	}
	q := e.Evaluate(part)
	if strings.HasPrefix(x.Relation, "<") {
		return float64(q.Num), float64(q.Den)
	}
	return float64(q.Den - q.Num), float64(q.Den)
}

// counting returns the time of a run whose work has had its usual time to end.
func (w *watch) counting() measure.Window {
	to := cmp.Or(w.stop, w.known())
	for _, load := range w.followed {
		to = min(to, w.known()-sim.Time(w.routines[load].takes/2))
	}
	return measure.Window{From: w.start, To: max(w.start+1, to)}
}

// addUp counts the cases against a rule on a share, in simulated time and in the gaps.
func (w *watch) addUp(x experiments.Expectation, o *experiments.Observation) (r ruling) {
	whole := w.counting()
	r.bad, r.cases = against(x, o, whole)
	all, length := r.cases, whole.To.Sub(whole.From).Seconds()
	for _, thin := range w.thinned {
		bad, _ := against(x, o, measure.Window{From: max(thin.From, whole.From), To: min(thin.To, whole.To)})
		r.bad -= bad
	}
	var cut bool
	for _, g := range w.gaps {
		// Work that was sent earlier has met its fate before the skip. Waits are cut short by it.
		var age sim.Time
		for _, f := range g.flows {
			if f != nil {
				age = max(age, sim.Time(f.lossAge))
				cut = cut || f.grows() && (f.lost > 0 || w.lasts > w.ripens || x.Expression.Unit() == experiments.Span && x.Expression.Args["load"] == "")
			}
		}
		bad, cases := against(x, o, measure.Window{From: g.sample.From - age, To: g.sample.To - age})
		times := g.length / max(1e-9, g.sample.To.Sub(g.sample.From).Seconds())
		r.bad, all, length = r.bad+float64(bad*times), all+float64(cases*times), length+float64(oneIf(!g.thin)*g.length)
		if d := (doubt{float64(oneIf(cut || g.harms) * (cases - bad) * times), float64(oneIf(g.heals) * bad * times), waitingWhy, 2 * w.events()}); d.more+d.less > 0 {
			r.add(d)
		}
	}
	// The real catching up is longer than the simulated one.
	r.rate = all / length
	longer := float64(oneIf(cut) * w.undone.behind * r.rate)
	if b := w.backlog; b.filled > 0 && !cut {
		bad, _ := against(x, o, measure.Window{From: w.changed, To: min(whole.To, w.changed.Add(w.tail))})
		longer = min(bad, b.drained*r.rate) * b.unfilled / b.filled
	}
	if longer > 0 {
		r.add(doubt{more: longer, why: backlogWhy, wants: 2 * w.events()})
	}
	return r
}

// rule judges a run by a rule.
func (w *watch) rule(x experiments.Expectation, o *experiments.Observation) (r ruling) {
	if goalOf(x) > 0 {
		return w.addUp(x, o)
	}
	e := x.Expression
	if whole := w.counting(); !e.Measure.Whole && !judge.IsNever(x) {
		o = o.During(whole.From, whole.To)
	}
	q := e.Evaluate(o)
	broken, unknown := false, w.unawaited
	if system := e.Args["system"]; judge.IsLoss(e) && retention(w.stage.System(system)) != experiments.Endless && cmp.Or(e.Args["how"], "expired") == "expired" {
		broken, unknown = judge.IsNever(x) && slices.Contains(w.expiredIn, system), unknown || w.mayExpire
	}
	for _, g := range w.gaps { // what has begun may have grown in skipped time
		grows := !judge.IsNever(x) && (q.Num > 0 || q.Spells != nil) && (g.fails || g.holds || q.Unit == experiments.Count)
		unknown = unknown || grows || !e.Measure.Whole && !judge.IsNever(x) && !x.MetBy(e.Evaluate(o.During(g.sample.From, g.sample.To)))
	}
	if r.Evidence = judge.Examine(x, q); broken {
		r.Evidence = judge.Evidence{Broken: 1}
	} else if unknown && r.Broken == 0 {
		r.Evidence = judge.Evidence{Unknown: 1}
	}
	return r
}

// ruleView returns the view of a rule on a share; nil for any other.
func (s *Study) ruleView(i int) *Study {
	rate := s.row(sort{}).mean(func(e *episode) float64 { return e.ruling(i).rate })
	if rate == 0 {
		return nil
	}
	return s.view(goalOf(s.Rules[i]), func(e *episode) {
		r := e.ruling(i)
		e.bad, e.guess, e.extended, e.less = 0, 0, 0, min(e.less, max(0, r.bad/rate))
		e.include(r.times(1/rate), 1)
		if e.incidents == nil {
			e.sampled = r.cases
			e.add(e.undone.doubt)
		}
	})
}

// open tells whether there is a goal that is undecided.
func (s *Study) open() bool {
	r := s.result(stats.Confidence)
	return s.Goal > 0 && !r.Met && !r.Missed
}

func (s *Study) verdict(i int, confidence float64) Rule {
	x := s.Rules[i]
	if goalOf(x) == 0 {
		return s.verdictOfEpisodes(i)
	}
	v := s.ruleView(i)
	if v == nil {
		return Rule{Text: x.Text, Why: "It has no value without a fault."}
	}
	r := v.result(confidence)
	rule := Rule{Text: x.Text, Met: r.Met, Missed: r.Missed, Share: &r.Availability, Episodes: r.Episodes, Why: r.Advice}
	if a := r.Availability; x.Expression.Unit() == experiments.Share && strings.HasPrefix(x.Relation, "<") {
		rule.Share = &Estimate{1 - a.Value, 1 - a.High, 1 - a.Low}
	}
	if r.Advice != "" && r.Unknown.What != "" {
		rule.Why = r.UnknownRemark() + " " + r.Advice
	}
	return rule
}

// verdictOfEpisodes is met only if every row has episodes, and all of them have kept the rule.
func (s *Study) verdictOfEpisodes(i int) Rule {
	x := s.Rules[i]
	seen, untried := judge.Evidence{}, ""
	for _, r := range s.rows {
		if len(r.episodes) < s.leastForRules(r) && untried == "" {
			untried = r.String()
		}
		for n := range r.episodes {
			seen.Add(r.episodes[n].ruling(i).Evidence)
		}
	}
	rule := Rule{Text: x.Text, Episodes: seen.All(), Broken: seen.Broken, Unknown: seen.Unknown}
	always := s.row(sort{}).mean(func(e *episode) float64 { return oneIf(e.ruling(i).Broken == 0) }) == 0
	switch {
	case rule.Broken > 0 && (judge.IsNever(x) || judge.IsLoss(x.Expression) || always && x.Expression.Unit() != experiments.Count):
		rule.Missed = true
	case rule.Broken > 0:
		rule.Why = fmt.Sprintf("It fails in %s of the episodes, and such values do not add up over a year. Write it as a share or a percentile.", words.Grouped(rule.Broken))
	case rule.Unknown > 0:
		rule.Why = fmt.Sprintf("It is unknown in %s of the episodes. Try a larger --budget, or nines run with the fault at its full length.", words.Grouped(rule.Unknown))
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
	case !slices.ContainsFunc(s.Rules, func(x experiments.Expectation) bool { return goalOf(x) == 0 }):
		return 0
	case r.alone() && r.band == 0 && r.along == nil:
		return int(min(s.variety(r), r.count))
	}
	return 1
}
