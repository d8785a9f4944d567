package report

import (
	"slices"
	"strconv"
	"strings"

	"nines/experiments"
	"nines/experiments/internal/scenarios/axes"
	"nines/experiments/run"
	"nines/sim/words"

	"github.com/jedib0t/go-pretty/v6/table"
	"github.com/jedib0t/go-pretty/v6/text"
)

// coordinates prints a point without its variant.
func coordinates(v *run.Variant) string {
	return experiments.Point{Coordinates: v.Coordinates}.String()
}

// ShortPath leaves out of a path the part of the scenario that it is in: "db.replicas".
func ShortPath(path string) string {
	_, rest, _ := strings.Cut(path, ".")
	if strings.Contains(rest, ".") {
		return rest
	}
	return path
}

// short names a point of a study as a sentence does: "abd (db.replicas=3)". Several values
// are in brackets, because a sentence may list several points.
func short(v *run.Variant) string {
	var parts []string
	for _, c := range axes.Applied(v.Coordinates) {
		parts = append(parts, ShortPath(c.Path)+"="+c.Text)
	}
	name, text := v.Scenario.Name, strings.Join(parts, ", ")
	if name == "" && len(parts) < 2 {
		return text
	}
	if text != "" {
		text = "(" + text + ")"
	}
	return strings.TrimSpace(name + " " + text)
}

// pointsShown is how many points stand in a short answer.
const pointsShown = 40

// points prints the primary measure at each point, a line a point.
func (a *answer) points() {
	primary := a.primary()
	block := a.pointsTable(primary, false)
	narrow := text.LongestLineLen(block) > a.style.Columns()
	if narrow {
		block = a.pointsTable(primary, true)
	}
	a.lines(block)
	doubtful := func(v run.Variant) bool {
		m, ok := v.Metric(primary.Text)
		return ok && explained(m) && m.Interval.Doubtful()
	}
	a.pointsNote(slices.ContainsFunc(a.result.Variants, doubtful), narrow)
	a.remarks(func(e experiments.Expression) bool { return e.Text == primary.Text })
	a.glossary.offset, a.glossary.measures = a.Len(), []experiments.Expression{primary}
	for _, c := range a.columns() {
		if slices.Contains(a.besidePrimary(), c.expression.Text) {
			a.glossary.measures = append(a.glossary.measures, c.expression)
		}
	}
}

// pointsTable renders the table of points; a narrow one names an axis by the
// last step of its path, and gives half of the interval in place of its ends.
func (a *answer) pointsTable(primary experiments.Expression, narrow bool) string {
	t := NewTable()
	head := table.Row{""}
	for _, c := range a.tabled(&a.result.Variants[0]) {
		name := ShortPath(c.Path)
		if narrow {
			name = name[strings.LastIndexByte(name, '.')+1:]
		}
		head = append(head, name)
	}
	texts := len(head)
	beside := a.besidePrimary()
	head = append(head, primary.Text)
	switch {
	case narrow:
	case a.result.Computed():
		head = append(head, "95% CI")
	default:
		head = append(head, "95% CI", "n")
	}
	for _, measure := range beside {
		head = append(head, measure)
	}
	t.AppendHeader(head)
	for i := range a.result.Variants[:min(len(a.result.Variants), pointsShown)] {
		v := &a.result.Variants[i]
		m, _ := v.Metric(primary.Text)
		// Among simulated variants, a computed one may lack the primary measure, and have those beside it.
		if m.Expression.Text == primary.Text || v.Scenario.Computed() {
			m.Expression = primary
			t.AppendRow(append(a.point(v, m, narrow), a.values(v, beside)...))
		}
	}
	AlignRight(t, texts+1, len(head)-texts)
	return t.Render()
}

// kept is the sign for what became of all that was expected of a point; empty if that
// was nothing.
func (a *answer) kept(v *run.Variant) string {
	if len(v.Expectations) == 0 {
		return ""
	}
	worst := run.Met
	for _, x := range v.Expectations {
		if v.Metrics[x.Metric].Applies() && (x.Status == run.Failed || worst == run.Met) {
			worst = x.Status
		}
	}
	return a.mark(worst)
}

// point is the row of a point.
func (a *answer) point(v *run.Variant, m run.Metric, narrow bool) table.Row {
	row := table.Row{strings.TrimSpace(a.kept(v) + " " + v.Scenario.Name)}
	for _, c := range a.tabled(v) {
		row = append(row, c.Text)
	}
	c := a.pointScale(m)
	interval, value := strings.TrimSpace(c.ends(m)), c.with(c.value(m))
	_, sign, bound := c.bounded(m)
	switch {
	case bound != "":
		value, interval = sign+bound+c.Unit, ""
	case decided(m) == 0:
		value, a.glossary.hasEmptyCell = a.style.glyphs().none, true
	case narrow && m.Computed && m.Expression.Unit() == experiments.PerOperation: // the glossary has its long unit
		value = a.style.cell(c, m)
	case narrow:
		value = a.style.cell(c, m) + c.Unit
	}
	if narrow {
		return append(row, value)
	}
	if m.Computed && m.Exact {
		interval = "exact"
	}
	switch {
	case a.result.Computed():
		return append(row, value, interval)
	case m.Computed && m.Exact:
		return append(row, value, interval, "")
	case m.Computed:
		return append(row, value, interval, strconv.FormatInt(m.Samples(), 10))
	}
	return append(row, value, interval, strconv.FormatInt(decided(m), 10))
}

// pointsNote says what the numbers are, and how many were left out.
func (a *answer) pointsNote(doubtful, narrow bool) {
	legend := "CI: confidence interval; n: sample size"
	switch {
	case a.result.Computed(): // its method is named with its interval
		legend = ""
	case narrow:
		legend = a.style.glyphs().plusMinus + " and [ ]: 95% CI"
	}
	if gloss, ok := glosses[a.primary().Measure.Name]; ok {
		legend = gloss + "; " + legend
	}
	// Under the name of a check, "100%" would read as its opposite.
	if a.primary().Unit() == experiments.Judgement {
		legend = "%: runs that violate the check; " + legend
	}
	a.wrapped(legend)
	var notes []string
	open := func(v run.Variant) bool {
		return a.kept(&v) == a.style.mark(run.Undecided) && !slices.ContainsFunc(v.Expectations, func(x run.Expectation) bool { return a.lacksEvidence(&v, x) })
	}
	if slices.ContainsFunc(a.result.Variants, open) && !a.result.Computed() {
		notes = append(notes, a.style.glyphs().undecided+": undecided, more runs may decide it")
	}
	if a.isCensored(a.primary()) {
		notes = append(notes, censoredNote)
	}
	if doubtful {
		notes = append(notes, "some CIs may be too narrow")
	}
	if p := a.result.File.Study.Precision; p.Wanted() && a.result.Replications >= p.AtMost && !a.result.Computed() {
		notes = append(notes, "some CIs may be wider than requested: the limit on runs was reached")
	}
	if left := len(a.result.Variants) - pointsShown; left > 0 {
		file := "runs.csv"
		if a.result.Computed() { // its runs have no values
			file = "points.csv"
		}
		notes = append(notes, words.Count(left, "more configuration")+": see -v or "+file)
	}
	hidden := len(a.columns()) - 1 - len(a.besidePrimary())
	if hidden > 0 && a.result.Computed() {
		notes = append(notes, "-v shows "+words.Count(hidden, "more measure"))
	}
	a.wrapped(strings.Join(notes, "; "))
}

// primary returns the measure that a study is about: the one it declares, or else the
// first number that was asked for, or the first judgement. What nobody asked for, and an
// expectation or a figure needs, comes last.
func (a *answer) primary() experiments.Expression {
	metrics := a.result.Variants[0].Metrics
	asked := func(m run.Metric) bool {
		return slices.ContainsFunc(a.result.Variants[0].Scenario.Asked, func(e experiments.Expression) bool { return e.Text == m.Expression.Text })
	}
	number := func(m run.Metric) bool { return m.Expression.Unit() != experiments.Judgement }
	// A schedule is there for its verdict.
	scheduled := slices.ContainsFunc(a.result.Variants[0].Scenario.Loads, func(l experiments.Load) bool { return l.Pace > 0 })
	for _, fits := range []func(run.Metric) bool{
		func(m run.Metric) bool { return a.isPrimary(m.Expression) },
		func(m run.Metric) bool { return asked(m) && number(m) },
		asked,
		func(m run.Metric) bool { return m.Expression.Measure.Lifetime }, // it is measured only on purpose
		func(m run.Metric) bool { return number(m) || scheduled },
	} {
		if i := slices.IndexFunc(metrics, fits); i >= 0 {
			return metrics[i].Expression
		}
	}
	return metrics[0].Expression
}
