package report

import (
	"cmp"
	"fmt"
	"math"
	"slices"
	"strconv"
	"strings"

	"nines/experiments"
	"nines/experiments/internal/judge"
	"nines/experiments/internal/verdicts/caveat"
	"nines/experiments/internal/vocabulary/contract"
	"nines/experiments/run"
	"nines/sim/words"
)

// conclusion prints what came out.
func (a *answer) conclusion(leading caveat.List) {
	for line := range strings.SplitSeq(a.language.Wrap(a.language.Conclusion(a.result), a.style.Columns()), "\n") {
		a.line("%s", a.style.paint(bold, strings.TrimRight(line, " ")))
	}
	a.caveats(leading...)
}

// caveats prints some as one paragraph.
func (a *answer) caveats(some ...caveat.Caveat) {
	if len(some) == 0 {
		return
	}
	text := caveat.List(some).In(a.language)
	for line := range strings.SplitSeq(a.language.Wrap(text, a.style.Columns()), "\n") {
		a.line("%s", line)
	}
}

// Conclusion returns what came out, in a sentence or two with the run's own numbers:
// what the author of the scenario says, as long as all that was expected is met, or else
// what the primary measure says. The latter follows a violated check, and the work that was
// answered and not done. If runs have collapsed, that stands before either.
func Conclusion(r *run.Result) string { return ConclusionIn(English{}, r) }

// ConclusionIn is like Conclusion, with each sentence translated by the Text of a language.
func ConclusionIn(l Language, r *run.Result) string {
	if len(r.Variants) > 0 && !slices.ContainsFunc(r.Variants, isJudged) {
		return l.Text("Undecided: " + judge.NotJudged(r.Variants[0].Scenario) + ".")
	}
	if said := authors(l, r); said != "" {
		return caveat.Paragraph(l.Text, append(collapsed(r), said)...)
	}
	a := &answer{result: r}
	primary, work := a.headline(), unfulfilled(r)
	said, hasGoal := a.goal(primary)
	caveatSaysIt := len(r.Variants) == 1 && work != nil && work[0].Parts[0] == primary.Text
	switch period, standsOut := a.notablePeriod(primary); {
	case hasGoal:
	case !caveatSaysIt:
		said = a.compared(primary)
	case standsOut:
		said = a.compared(period.Expression)
	}
	return caveat.Paragraph(l.Text, append(collapsed(r), a.violation(primary), work.After(""), said)...)
}

func isJudged(v run.Variant) bool { return judge.Unmodelled(v.Scenario) == nil }

// authors returns what the author of the scenario says; empty if there is nothing, or
// if it may not be true of these runs.
func authors(l Language, r *run.Result) string {
	if t := Count(r); r.Study || t.Met < t.All() {
		return ""
	}
	var b strings.Builder
	for _, p := range r.File.Conclusion {
		b.WriteString(p.Words)
		if p.Measure == "" {
			continue
		}
		i := slices.IndexFunc(r.Variants, func(v run.Variant) bool { return v.Scenario.Name == p.Variant })
		m, _ := r.Variants[i].Metric(p.Measure)
		if m.Runs == 0 {
			return ""
		}
		m.Computed = m.Computed && m.Interval.Value < 1e-3 // in per cent, as the numbers around it
		value := plain(m)
		if m.Expression.Unit() == experiments.Judgement { // it is words, not a number
			value = l.Text(value)
		}
		b.WriteString(value)
	}
	return strings.Join(strings.Fields(b.String()), " ")
}

// plain prints a metric as a sentence says it, without its interval and with no decimals
// beyond three digits. What a plain number counts is in the sentence.
func plain(m run.Metric) string {
	if m.Expression.Unit() == experiments.Judgement {
		return fmt.Sprintf("violated in %d of %s", m.Violated, words.Count(m.Holds+m.Violated+m.Undecided, "run"))
	}
	c := sentenceScale(m)
	if m.Expression.Measure.Counts != "" {
		c.Unit = ""
	}
	if least, _, bound := c.bounded(m); bound != "" {
		return least + bound + c.Unit
	}
	number := c.alone(m, m.Interval.Value, half(m))
	if rounded := c.alone(m, m.Interval.Value, 0); len(rounded) < len(number) {
		number = rounded
	}
	if whole, err := strconv.ParseUint(number, 10, 64); err == nil && whole >= 10_000 {
		number = words.Grouped(whole)
	}
	return atLeast(m) + number + c.Unit
}

// atLeast is said before a number that counts unfinished work with its age so far.
func atLeast(m run.Metric) string {
	if m.Open > 0 && !m.Expression.Unit().Percent() {
		return "at least "
	}
	return ""
}

// goal says at which points of a study the primary measure is large, or small, enough.
func (a *answer) goal(primary experiments.Expression) (text string, ok bool) {
	var met []*run.Variant
	var nearest *run.Variant
	expected, distance, points := run.Expectation{}, 0.0, 0
	for i := range a.result.Variants {
		v := &a.result.Variants[i]
		for _, x := range v.Expectations {
			if !a.result.Study || x.Expression.Text != primary.Text || !v.Metrics[x.Metric].Applies() || !isJudged(*v) {
				continue
			}
			if x.Relation == "" || x.Relation == "=" || points > 0 && x.Text != expected.Text {
				return "", false // no goal, or several
			}
			expected = x
			points++
			if x.Status == run.Met {
				met = append(met, v)
			}
			from, to := x.Range()
			value := v.Metrics[x.Metric].Interval.Value
			if off := max(from-value, value-to); v.Metrics[x.Metric].Runs > 0 && (nearest == nil || off < distance) {
				nearest, distance = v, off
			}
		}
	}
	switch {
	case nearest == nil:
		return "", false
	case len(met) == 0:
		m, _ := nearest.Metric(primary.Text)
		return fmt.Sprintf("No configuration is shown to meet %s. The nearest is %s, with %s.", expected.Text, quoted(nearest), plain(m)), true
	case len(met) == points:
		return fmt.Sprintf("All %d configurations meet %s.", len(met), expected.Text), true
	}
	var names []string
	for _, v := range met {
		names = append(names, quoted(v))
	}
	return fmt.Sprintf("%d of %s %s %s: %s.", len(met), words.Count(points, "configuration"), words.Agree(len(met), "meets", "meet"),
		expected.Text, words.Some(names, namedMax)), true
}

// namedMax is how many values, or points, a conclusion names.
const namedMax = 3

// meanwhile says what the worst fault did to the primary measure of a single system, if that is of
// the whole run: users do not remember the average.
func (a *answer) meanwhile(primary experiments.Expression) string {
	m, ok := a.notablePeriod(primary)
	if !ok {
		return ""
	}
	return ", and " + plain(m) + " during " + strconv.Quote(contract.FaultIn(m.Expression))
}

// plural is what the parts of a result are.
func (a *answer) plural() string {
	if a.result.Study {
		return "configurations"
	}
	return "variants"
}

// level is a value, and the variants that have it.
type level struct {
	names []string
	value float64
	text  string
}

// compared says the primary measure of each variant or, of many, the extremes.
func (a *answer) compared(primary experiments.Expression) string {
	var groups []level
	for i := range a.result.Variants {
		v := &a.result.Variants[i]
		m, _ := v.Metric(primary.Text)
		if m.Runs == 0 {
			continue
		}
		text, value := plain(m), m.Interval.Value
		if i := slices.IndexFunc(v.Theory, func(t run.Theory) bool { return t.Measure == primary.Text }); i >= 0 {
			if b := (beside{variant: v, Theory: v.Theory[i], rarest: v.Theory[i].Expected}); b.unseen() {
				text, value = "an expected "+strings.TrimSuffix(b.row(Style{}, false)[2].(string), " "), v.Theory[i].Expected
			}
		}
		k := slices.IndexFunc(groups, func(g level) bool { return g.text == text })
		if k < 0 {
			k, groups = len(groups), append(groups, level{value: value, text: text})
		}
		groups[k].names = append(groups[k].names, quoted(v))
	}
	if len(groups) == 0 && a.result.Computed() {
		return "There is no estimate of " + primary.Text + "."
	}
	if len(groups) == 0 {
		return "No run has a value of " + primary.Text + "."
	}
	rest := ""
	if between := len(groups) - 2; len(groups) > namedMax || a.result.Study && between > 0 {
		order := func(x, y level) int { return cmp.Compare(x.value, y.value) }
		groups = []level{slices.MinFunc(groups, order), slices.MaxFunc(groups, order)}
		if isBound := primary.Measure.Lifetime && math.IsInf(groups[1].value, 1); !isBound {
			rest = "; all other results lie between these two"
		}
	}
	var parts []string
	for i, g := range groups {
		said := g.text
		if i == 0 {
			said = primary.Clause(g.text)
		}
		where := " in " + words.Agree(len(g.names), "variant ", "variants ") + words.List(g.names, "and")
		switch {
		case len(groups) == 1 && len(g.names) > namedMax:
			where = fmt.Sprintf(" in all %d %s", len(g.names), a.plural())
		case a.result.Study:
			where = " with " + g.names[0]
			if others := len(g.names) - 1; others > 0 {
				where += " and " + words.Count(others, "other configuration")
			}
		}
		if g.names[0] != "" && len(a.result.Variants) > 1 {
			said += where
		}
		parts = append(parts, said)
	}
	if n := len(parts); n > 1 && slices.ContainsFunc(groups, func(g level) bool { return len(g.names) > 1 }) {
		parts[n-2] += "," // "with a and b, and 5% with c"
	}
	text := words.List(parts, "and") + rest + a.meanwhile(primary) + "."
	if strings.HasPrefix(text, primary.Text) {
		return text // a name stays as it is
	}
	return words.Capital(text)
}
