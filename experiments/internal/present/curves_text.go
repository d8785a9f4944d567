package present

import (
	"cmp"
	"fmt"
	"math"
	"slices"
	"strings"

	"nines/experiments/internal/answer"
	"nines/experiments/internal/platform/digits"
	"nines/experiments/internal/platform/grouping"
	"nines/experiments/internal/present/language"
	"nines/experiments/internal/present/layout"
	"nines/experiments/internal/verdicts/caveat"
	"nines/experiments/report"
	"nines/sim/words"
)

// This file has the short tables and the notes of sweep --year. A point is one configuration of the sweep. Its standing is
// its combined verdict on the goal and the expectations (Rules). A line joins the points that differ in
// only one axis, and a crossing is where its downtime equals the error budget (Budget).

// The most lines, and axis values of each, that the terminal shows. More would bury the answer.
const (
	curvesShown = 6
	valuesShown = 7
)

// lineTables returns the downtime and the reported shares along each axis, and the notes that explain them. They
// are short enough for a terminal, where they stand for the table of all configurations.
func (c curvesView) lineTables(all []curve) (blocks []layout.Block) {
	shown := 0
	for _, lines := range grouping.By(all, func(v curve) string { return fmt.Sprintf("%s %q", v.axis.Path, v.axis.Values) }) {
		var values []int
		for _, k := range shownValues(slices.SortedStableFunc(slices.Values(lines), goalCrossingFirst)) {
			for _, v := range lines {
				if v.Points[k] >= 0 {
					values, shown = words.Once(values, k), shown+1
				}
			}
		}
		blocks = append(blocks, c.axisTables(lines, values)...)
	}
	blocks = append(blocks, layout.Paragraph(c.legend()))
	if shown < len(c.Points) {
		blocks = append(blocks, layout.Paragraph(fmt.Sprintf("Not all %d configurations are shown here. The figures and --json have them all.", len(c.Points))))
	}
	return blocks
}

// axisTables has a row for some values of one axis, and a column for each line: first of the downtime, with
// the reference formula, and then of each reported share.
func (c curvesView) axisTables(lines []curve, values []int) (blocks []layout.Block) {
	newTable := func() layout.Table {
		t := layout.Table{Continues: true, Columns: []layout.Column{{Title: report.ShortPath(lines[0].axis.Path), Holds: layout.Words}}}
		for _, k := range values {
			t.Add(layout.Cell{Text: lines[0].axis.ValueLabel(k)})
		}
		return t
	}
	addColumn := func(t *layout.Table, v curve, column layout.Column, cell func(answer.YearPoint) string) {
		column.Holds = layout.Numbers
		t.Columns = append(t.Columns, column)
		for i, k := range values {
			t.Rows[i].Cells = append(t.Rows[i].Cells, layout.Cell{Text: cell(v.points[k])})
		}
	}
	downtime, shares := newTable(), estimatedShares(resultsOnLines(lines...))
	for _, v := range lines {
		addColumn(&downtime, v, layout.Column{Title: cmp.Or(v.Name, "minutes")}, pointCell)
		addColumn(&downtime, v, layout.Column{Title: "ref.", Attached: true}, referenceCell)
	}
	if shares != nil {
		downtime.Caption = c.downtimeName() + " a year:"
	}
	blocks = append(blocks, downtime)
	for _, s := range shares {
		t := newTable()
		t.Caption = s.Measure + " over the year:"
		for _, v := range lines {
			addColumn(&t, v, layout.Column{Title: cmp.Or(v.Name, "share")}, func(p answer.YearPoint) string { return english.shareCell(p.EstimateOf(s.Measure)).String() })
		}
		blocks = append(blocks, t)
	}
	return blocks
}

func referenceCell(p answer.YearPoint) string {
	if p.Reference == nil {
		return ""
	}
	return digits.Rough(p.Reference.BadMinutes)
}

// lineAnswer returns the opening paragraph for a line. A study without axes gets the paragraph of nines year,
// which compares its variants.
func (c curvesView) lineAnswer(v curve) string {
	if v.axis.Path != "" || len(v.withResult) == 0 {
		return language.Join(v.missingCallsSentence(), v.paragraph(c.downtimeName()))
	}
	var years []answer.OneYear
	for k, p := range v.points {
		if p.Result != nil {
			p.Variant = v.axis.Values[k]
			years = append(years, p.OneYear)
		}
	}
	if len(c.Points) == 1 { // its name says nothing
		years[0].Variant = ""
	}
	if len(years) == 1 && len(v.points) > 1 {
		return language.Join(c.say("Only variant {1} has an estimate.", c.quote(years[0].Variant)), c.yearsParagraph(years))
	}
	return c.yearsParagraph(years)
}

// missingCallsSentence returns the line's first warning that an imported scenario may lack calls between
// services, or "".
func (v curve) missingCallsSentence() (sentence string) {
	for _, p := range v.withResult {
		sentence = cmp.Or(sentence, english.missingCalls(p.OneYear))
	}
	return sentence
}

// shownValues returns the sorted axis indexes that the terminal shows. In order of priority they are the
// ends, the neighbours of crossings, and evenly spaced others. An axis of categories is shown in full.
func shownValues(all []curve) []int {
	last := len(all[0].points) - 1
	if all[0].axis.Places == nil {
		every := make([]int, last+1)
		for k := range every {
			every[k] = k
		}
		return every
	}
	shown := words.Once([]int{0}, last)
	for _, v := range all {
		for _, x := range v.Crossings {
			shown = words.Once(words.Once(shown, x.After), x.After+1)
		}
	}
	rows := valuesShown
	if last >= valuesShown {
		rows-- // for the line that says that some are left out
	}
	for step := rows - 2; step > 0; step-- {
		shown = words.Once(shown, step*last/(rows-1))
	}
	return slices.Sorted(slices.Values(shown[:min(len(shown), rows)]))
}

// The mark of each standing in the terminal's table, and its explanation below the table.
var (
	standingMarks  = [...]string{"✓", "~", "?", "✗"}
	standingLegend = [...]string{"met", "met only if unobserved failures are ignored", "undecided", "missed"}
)

// pointCell formats the downtime and the verdict of a configuration. A narrow confidence interval is shortened
// to ± its longer side, unless that would put one of its ends on the wrong side of the error budget.
func pointCell(p answer.YearPoint) string {
	if p.Refused != "" {
		return "refused"
	} else if p.Result == nil {
		return ""
	}
	const (
		narrowMax = 30   // per cent; heuristic: wider intervals are too skewed for ±
		slack     = 1e-6 // keeps a floating-point error from rounding 5% up to 6%
	)
	e, limits := p.Downtime(), answer.RoundingLimits(p.Budget)
	text := answer.FormatEstimate(e, limits...)
	side := math.Ceil(100*max(e.High-e.Value, e.Value-e.Low)/e.Value - slack)
	isNarrow := side > 0 && side <= narrowMax
	shown := digits.RoughValue(e.Value, limits...)
	misleads := !digits.SameSide(e.Low, shown*(1-side/100), limits) || !digits.SameSide(e.High, shown*(1+side/100), limits)
	if p.HasOnlyInterval() {
		text = digits.Rough(e.Low, limits...) + " to " + digits.Rough(e.High, limits...)
	} else if isNarrow && !misleads {
		text = fmt.Sprintf("%s ±%.0f%%", digits.Rough(e.Value, limits...), side)
	}
	if p.Goal > 0 {
		text += " " + standingMarks[p.Standing()]
	}
	return text
}

// legend explains the cells of lineTables.
func (c curvesView) legend() string {
	var marks [len(standings)]string
	for _, p := range c.Points {
		if p.Result != nil && p.Goal > 0 {
			marks[p.Standing()] = "; " + standingMarks[p.Standing()] + " " + standingLegend[p.Standing()]
		}
	}
	text := fmt.Sprintf("%s a year, with 95%% confidence intervals%s. %s", words.Capital(c.downtimeName()), strings.Join(marks[:], ""), c.allowanceNote(c.Points, "minutes"))
	if slices.ContainsFunc(c.leadingLines(), func(v curve) bool { return v.Crossings != nil && v.axis.Interpolates() }) {
		text += " Thresholds are interpolated."
	}
	if sources := references(c.Points); sources != "" {
		text += " Column ref. is " + sources + "."
	}
	return text
}

// advice returns that of the undecided configuration that needs the least simulation to get a verdict, or "".
func (c curvesView) advice() string {
	var cheapest answer.YearPoint
	for _, p := range c.Points {
		if p.Result == nil {
			continue
		}
		hasAdvice := p.Verdict() != answer.Missed && p.Advice != "" && !adviceRepeatsMissingCalls(p.OneYear)
		// A WorkToDecide of 0 means that no amount of simulation helps.
		isCheaper := cheapest.Result == nil || cmp.Or(p.WorkToDecide, math.MaxInt64) < cmp.Or(cheapest.WorkToDecide, math.MaxInt64)
		if hasAdvice && isCheaper {
			cheapest = p
		}
	}
	if cheapest.Result == nil {
		return ""
	}
	const namesMax = 1
	return caveat.Scope([]string{c.ShortName(cheapest)}, namesMax) + " " + cheapest.Advice
}

// allowanceNote states the allowance for unobserved failures that could change the reading most: the
// largest relative to the downtime, or to the error budget if that is more. Old folders, which have no
// failure modes, keep the largest absolute allowance that they printed.
func (c curvesView) allowanceNote(points []answer.YearPoint, unit string) string {
	unseen, at := largestAllowance(points)
	if unseen == 0 {
		return "Unobserved failures could add up to 0 " + unit + "."
	}
	// Omitted is that allowance, here for the measure that the goal applies to (Judged).
	weight := func(p answer.YearPoint) float64 {
		return p.Judged().Omitted.BadMinutes / max(p.Downtime().High, p.Budget)
	}
	var why string
	for _, p := range points {
		if hasModes := p.Result != nil && len(p.Modes) > 0; hasModes && weight(p) > weight(at) {
			at, why = p, ". They could add more only to configurations that already have more downtime"
		}
	}
	return fmt.Sprintf("Unobserved failures could add up to %s %s for %s%s.",
		digits.Rough(at.Judged().Omitted.BadMinutes), unit, caveat.QuoteConfiguration(c.ShortName(at)), why)
}

// remarks returns each distinct remark once, with the configurations concerned unless all are.
func (c curvesView) remarks() (all []string) {
	concerned := make(map[string][]string)
	for _, p := range c.Points {
		for _, remark := range c.remarksOn(p) {
			all, concerned[remark] = words.Once(all, remark), append(concerned[remark], c.ShortName(p))
		}
	}
	for i, remark := range all {
		if names := concerned[remark]; len(names) < len(c.Points) {
			all[i] = caveat.Scope(names, namesInAside) + " " + remark
		}
	}
	return all
}

// remarksOn says why a configuration has no estimate, or else what its table cell does not show.
func (w wording) remarksOn(p answer.YearPoint) (all []string) {
	if p.Result == nil {
		return []string{w.say("No estimate: {1}.", w.Text(p.Refused))}
	}
	for _, r := range p.Rules {
		if !r.Met {
			all = append(all, language.Join(w.say("The expectation {1} is {2}.", r.Text, w.verdictWord(r.Met, r.Missed)), w.Text(r.Why)))
		}
	}
	return slices.Concat(all, w.rangeNotes(p.OneYear), w.shareNotes(p.OneYear))
}

// references names the measures and the sources of the references of some points.
func references(points []answer.YearPoint) string {
	var all []string
	for _, p := range points {
		if r := p.Reference; r != nil {
			all = words.Once(all, fmt.Sprintf("the formula for %s (%s)", r.Measure, r.Source))
		}
	}
	return strings.Join(all, "; ")
}
