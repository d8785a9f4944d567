package report

import (
	"fmt"
	"slices"
	"strings"

	"nines/experiments"
	"nines/experiments/run"
	"nines/experiments/stats"
	"nines/sim/words"

	"github.com/jedib0t/go-pretty/v6/table"
)

// How many closed forms stand in a short answer: of those that differ, and of those
// that tell how rare it is what no run has seen.
const (
	theoryShown = 2
	rareShown   = 6
)

// beside is a closed form of a variant.
type beside struct {
	variant *run.Variant
	run.Theory
	rarest float64 // the least of what stands with it, of which the unit is
}

// theory prints closed forms beside what was simulated: in a short answer those that
// differ, how rare it is what no run has seen, and how many agree.
func (a *answer) theory() {
	var all []beside
	var agree, differ int
	for i := range a.result.Variants {
		v := &a.result.Variants[i]
		for _, t := range v.Theory {
			all = append(all, beside{v, t, t.Expected})
			switch t.Verdict {
			case stats.Agrees:
				agree++
			case stats.Differs:
				differ++
			}
		}
	}
	if len(all) == 0 {
		return
	}
	for i := range all { // chances are compared: one unit for all of them
		for _, b := range all {
			if b.unseen() && all[i].unseen() {
				all[i].rarest = min(all[i].rarest, b.Expected)
			}
		}
	}
	judged := agree + differ
	short := tooShort(all)
	if differ == 0 && !a.style.Verbose && !slices.ContainsFunc(all, beside.unseen) {
		var told []string
		if agree > 0 {
			told = append(told, tally(agree, differ, all))
		}
		if short != "" {
			told = append(told, short)
		}
		if len(told) > 0 {
			a.wrapped("simulation against theory: " + strings.Join(told, "; "))
		}
		return
	}
	slices.SortStableFunc(all, func(x, y beside) int { return x.rank() - y.rank() })
	shown := a.shown(all)
	a.gap()
	var notes []string
	t := NewTable()
	t.AppendHeader(table.Row{"theory", "simulated", "expected"})
	for _, b := range all[:shown] {
		t.AppendRow(b.row(a.style, judged > 0))
		notes = words.Once(notes, b.Source)
	}
	a.lines(t.Render())
	switch {
	case judged > 0:
		notes = append(notes, tally(agree, differ, all))
	case short != "":
	case a.result.Replications < 10:
		notes = append(notes, "a verdict needs at least 10 runs")
	default:
		notes = append(notes, "undecided: the confidence interval is too wide for the tolerance")
	}
	if short != "" {
		notes = append(notes, short)
	}
	if left := len(all) - shown; left > 0 {
		notes = append(notes, fmt.Sprintf("-v shows %d more", left))
	}
	a.wrapped(strings.Join(notes, "; "))
}

// tooShort says that runs are too short for a closed form, if they are, and how long
// the slowest queue takes to reach its steady state.
func tooShort(all []beside) string {
	settling := 0.0
	for _, b := range all {
		if b.Short {
			settling = max(settling, float64(b.Settling))
		}
	}
	if settling == 0 {
		return ""
	}
	c := ScaleOf(experiments.Expression{Measure: &experiments.Measure{Unit: experiments.Span}}, settling)
	return "run too short to tell: the queue takes about " + c.Number(settling, settling/10) + c.Unit + " to reach a steady state"
}

// tally counts verdicts: who does not agree need not differ.
func tally(agree, differ int, rows []beside) string {
	all, noun, fitted := len(rows), "formula", 0
	for _, b := range rows {
		if b.Origin != "" && b.Origin != "closed-form" {
			noun = "expected value"
		}
		if b.Fitted != "" {
			fitted++
		}
	}
	text := fmt.Sprintf("%d of %s %s", agree, words.Count(all, noun), words.Agree(agree, "agrees", "agree"))
	if differ > 0 {
		text += fmt.Sprintf(", %d %s", differ, words.Agree(differ, "differs", "differ"))
	}
	if open := all - agree - differ; open > 0 {
		text += fmt.Sprintf(", %d undecided", open)
	}
	if fitted > 0 {
		text += fmt.Sprintf(" (%d fitted)", fitted)
	}
	return text
}

// shown returns how many of the closed forms, in order, have a line of their own:
// in a short answer those that differ and those of what no run has seen, as far as
// it has room.
func (a *answer) shown(all []beside) int {
	if a.style.Verbose {
		return len(all)
	}
	for i, b := range all[:min(len(all), rareShown)] {
		if differs := b.Verdict == stats.Differs; differs && i >= theoryShown || !differs && !b.unseen() {
			return i
		}
	}
	return min(len(all), rareShown)
}

// unseen tells whether theory has a chance of what happened in no run.
func (t beside) unseen() bool {
	m := t.variant.Metrics[t.Metric]
	return m.Expression.Unit() == experiments.Chance && m.Interval.Value == 0 && t.Expected > 0
}

// rank puts first what the reader should see.
func (t beside) rank() int {
	expected := func(x run.Expectation) bool { return x.Metric == t.Metric }
	trivial := t.variant.Metrics[t.Metric].Expression.Unit() == experiments.Share && (t.Expected == 0 || t.Expected == 1)
	switch {
	case t.Verdict == stats.Differs:
		return 0
	case t.unseen():
		return 1
	case slices.ContainsFunc(t.variant.Expectations, expected) && !trivial:
		return 2
	case !trivial:
		return 3
	}
	return 4
}

// row sets a closed form beside what was simulated, with a verdict if there
// are runs enough to judge.
func (t beside) row(s Style, judged bool) table.Row {
	m := t.variant.Metrics[t.Metric]
	simulated := ScaleOf(m.Expression, max(known(m), t.Expected))
	if m.Computed {
		simulated = ScaleFor(m)
	}
	c := simulated
	if _, _, bound := c.bounded(m); bound != "" { // it says nothing about how large the expected is
		simulated, c = ScaleFor(m), ScaleOf(m.Expression, t.rarest)
	}
	name := m.Expression.Text
	if variant := t.variant.Name(); variant != "" {
		name += " of " + variant
	}
	expected := c.Number(t.Expected, t.Tolerance)
	if !t.unseen() { // then there is nothing to be tolerant of
		fitted, limits := c.fittedToTheory(t.Theory, m.Interval)
		m.Limits = slices.Concat(m.Limits, limits)
		expected = fitted.Number(t.Expected, t.Tolerance) + s.glyphs().plusMinus + fitted.beside(t.Expected, t.Tolerance, t.Tolerance)
	}
	expected += c.Unit
	verdict := ""
	if judged {
		verdict = t.Says()
	}
	return table.Row{name, simulated.long(m), expected, verdict}
}

// Beside prints what was simulated and the closed form that stands beside it.
func Beside(v *run.Variant, t run.Theory) (simulated, expected string) {
	row := beside{v, t, t.Expected}.row(Style{Unicode: true}, false)
	return row[1].(string), row[2].(string)
}
