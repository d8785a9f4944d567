package find

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	"nines/experiments"
	"nines/experiments/document"
	"nines/experiments/formula"
	"nines/experiments/internal/present/digits"
	"nines/experiments/internal/verdicts/caveat"
	"nines/experiments/internal/verdicts/judge"
	"nines/experiments/run"
	"nines/sim/words"
)

// wanted are the goals before a design has decoded them.
type wanted struct {
	written []*document.Node
	given   int      // so many first ones are the user's; the others are the scenario's rules on losses
	skipped []string // its other rules
}

// goals returns what is wanted of some designs. yearly tells whether the faults of one count only over a year.
func (o Options) goals(file *experiments.File, designs []*experiments.Scenario, yearly func(*experiments.Scenario) bool) (w wanted, err error) {
	texts, err := o.spelledOut(file, designs, yearly)
	if err != nil {
		return w, err
	}
	for _, text := range texts {
		goal, err := document.Parse("--goal", []byte(text))
		if err != nil {
			return w, err
		}
		w.written = append(w.written, goal.Root)
	}
	if own := file.Written.Get("expect"); texts == nil && own != nil {
		w.written = slices.Clip(own.Items)
	}
	if w.given = len(w.written); w.given == 0 {
		return w, errors.New(`there is no goal: add --goal 99.95%, or --goal "latency(users, p99) < 200ms"`)
	}
	w.addRules(slices.DeleteFunc(slices.Clone(file.Variants), func(s *experiments.Scenario) bool { return o.Variant != "" && s.Name != o.Variant }))
	return w, nil
}

// spelledOut turns each bare percentage into a goal for the yield, and one for the fulfilled share
// if that can differ in some design.
func (o Options) spelledOut(file *experiments.File, designs []*experiments.Scenario, yearly func(*experiments.Scenario) bool) (texts []string, err error) {
	var open []string
	for _, l := range file.Variants[0].Loads {
		if l.Open != nil {
			open = append(open, l.Name)
		}
	}
	builtIn := judge.IsFulfilled(experiments.Expression{Measure: o.Registry.Measure("fulfilled", nil)})
	differs := builtIn && slices.ContainsFunc(designs, func(s *experiments.Scenario) bool {
		// A year counts the writes that a store loses as events, and not in the share.
		loses := len(s.Faults) > 0 && !yearly(s) && !s.Long() && slices.ContainsFunc(judge.Stores(s), func(lost experiments.Expression) bool { return lost.Measure.Histories })
		return loses || slices.ContainsFunc(s.Loads, func(l experiments.Load) bool { return l.Open != nil && !l.Flood && judge.Differs(s, l.Name) })
	})
	for _, text := range o.Goals {
		_, bare := formula.Quantity(text)
		switch bound := "(" + strings.Join(open, "+") + ") >= " + text; {
		case !bare:
			texts = append(texts, text)
		case open == nil:
			return nil, fmt.Errorf("the scenario has no open-loop workload to which an availability goal of %s could apply: name a measure in --goal", text)
		case differs:
			texts = append(texts, "yield"+bound, "fulfilled"+bound)
		default:
			texts = append(texts, "yield"+bound)
		}
	}
	return texts, nil
}

// addRules adds the rules on losses that all variants have. A goal on the same measure replaces a rule.
func (w *wanted) addRules(variants []*experiments.Scenario) {
	for _, s := range variants {
		for _, x := range s.Expectations {
			lacks := func(other *experiments.Scenario) bool {
				return !slices.ContainsFunc(other.Expectations, func(y experiments.Expectation) bool { return y.Text == x.Text })
			}
			switch {
			case slices.ContainsFunc(w.written, func(n *document.Node) bool { return n.Text == x.Text || strings.HasPrefix(n.Text, x.Expression.Text) }):
			case judge.IsNever(x) && judge.IsLoss(x.Expression) && !slices.ContainsFunc(variants, lacks):
				w.written = append(w.written, document.NewText(x.Text))
			default:
				w.skipped = words.Once(w.skipped, x.Text)
			}
		}
	}
}

// of returns the goals as a design has decoded them.
func (w wanted) of(design *experiments.File, zone float64) (goals []Goal) {
	for i, x := range design.Variants[0].Expectations {
		goals = append(goals, Goal{Expectation: x, zone: zone, own: i >= w.given})
	}
	return goals
}

func (g Goal) follows() bool { return judge.IsFulfilled(g.Expression) }

// ofFault tells whether a goal is about a part of the scenario's own runs.
func (g Goal) ofFault() bool {
	return g.Expression.Args["when"] != "" || g.Expression.Args["fault"] != ""
}

// lasts tells whether a goal is about all times, so that rare faults count. A chance and a mean
// time to failure say themselves which time they are about.
func (g Goal) lasts() bool {
	unit := g.Expression.Unit()
	return !g.ofFault() && unit != experiments.Chance && unit != experiments.Between
}

// available tells whether a goal is one for the availability of whole loads.
func (g Goal) available() bool {
	e := g.Expression
	return g.AtLeast() && (e.Measure.Name == "yield" || g.follows()) && e.Text == e.Measure.Name+"("+e.Args["load"]+")"
}

// sameTarget tells whether two goals are what a bare percentage stands for.
func sameTarget(a, b Goal) bool {
	return a.available() && b.available() && a.Value == b.Value && a.Expression.Args["load"] == b.Expression.Args["load"]
}

// unfulfilled returns a Caveat if no goal is about the fulfilled share, and that of a load is
// worse than the yield. The last few operations of any run may still wait.
func unfulfilled(goals []Goal, s *experiments.Scenario, runs []run.Run, yield float64) caveat.List {
	for i, m := range s.Measures {
		if !judge.IsFulfilled(m) || slices.ContainsFunc(goals, Goal.follows) {
			continue
		}
		share, open := pooled(runs, i)
		if own := slices.IndexFunc(s.Measures, func(y experiments.Expression) bool { return y.Text == "yield("+m.Args["load"]+")" }); own >= 0 {
			yield, _ = pooled(runs, own)
		}
		if slices.ContainsFunc(runs, func(r run.Run) bool { return r.Quantities[i].Unknown }) {
			return caveat.List{caveat.About(caveat.Unfulfilled, m.Text, "But "+m.Text+" is unknown. This happens, for example, if nearly all requests are declined.")}
		} else if worse(share+min(open, 0.01), yield) {
			return onlyFulfilled(m.Text, share)
		}
	}
	return nil
}

// pooled returns a share over all runs, and the share that still waits. Both are NaN without any operation.
func pooled(runs []run.Run, column int) (share, open float64) {
	var all float64
	for _, r := range runs {
		q := r.Quantities[column]
		share, open, all = share+float64(q.Num), open+float64(q.Open), all+float64(q.Den)
	}
	return share / all, open / all
}

func worse(fulfilled, yield float64) bool { return 1-fulfilled > 1.1*(1-yield) }

func onlyFulfilled(measure string, share float64) caveat.List {
	finding := fmt.Sprintf("But %s is only %s: some requests get a successful response, but their work is not completed.", measure, percent(share))
	return caveat.List{caveat.About(caveat.Unfulfilled, measure, finding)}
}

// percent shows two digits of what is missing from a share, and more if it is near a limit.
func percent(share float64, limits ...float64) string {
	decimals := 0
	for missing := 1 - share; missing > 0 && missing < 0.1; missing *= 10 {
		decimals++
	}
	return digits.Percent(share, digits.ForPercent(decimals, limits, share)) + "%"
}
