package present

import (
	"cmp"
	"fmt"
	"math"
	"slices"
	"strings"

	"nines/experiments"
	"nines/experiments/internal/platform/digits"
	"nines/experiments/internal/verdicts/caveat"
	"nines/experiments/report"
	"nines/sim/words"

	"github.com/jedib0t/go-pretty/v6/table"
)

// This file prints sweep --year on a terminal. A point is one configuration of the sweep. Its standing is
// its combined verdict on the goal and the expectations (Rules). A line joins the points that differ in
// only one axis, and a crossing is where its downtime equals the error budget (Budget).

// The most lines, and axis values of each, that the terminal shows. More would bury the answer.
const (
	curvesShown = 6
	valuesShown = 7
)

// Tell prints what sweep --year prints.
func (c *Curves) Tell(p *Page) {
	all := c.leadingLines()
	first := slices.SortedStableFunc(slices.Values(all), goalCrossingFirst)[:min(len(all), curvesShown)]
	answers := []string{c.answer(first[0])}
	for _, v := range first[1:] {
		sentence := v.answer(c.downtimeName())
		if v.axis.Path == "" {
			sentence = c.answer(v)
		}
		answers = append(answers, sentence)
	}
	answers = c.withGaps(answers)
	p.Heading(p.Wrap(answers[0], p.Style.Width))
	for _, answer := range answers[1:] {
		p.Verbatim(p.Wrap(answer, p.Style.Width))
	}
	p.notes(c.shareAnswers(all))          // on other reported ratios, such as stale reads
	leading, _ := c.RankedCaveats.Split() // those that could overturn the answer
	p.notes(leading.Strings())
	p.Line("")
	if len(first) < len(all) {
		all = first
	}
	notes, shown := c.notes(), 0
	for i, lines := range groupedBy(all, func(v curve) string { return fmt.Sprintf("%s %q", v.axis.Path, v.axis.Values) }) {
		if i > 0 {
			p.Line("")
		}
		shown += p.axisTables(lines, c.downtimeName())
	}
	if shown < len(c.Points) {
		notes = append(notes, fmt.Sprintf("Not all %d configurations are shown here. The figures and --json have them all.", len(c.Points)))
	}
	p.notes(notes)
}

// axisTables prints the downtime and the reported shares of lines along one axis. It returns how many
// configurations it has shown.
func (p *Page) axisTables(lines []curve, downtimeName string) (shown int) {
	var values []int
	for _, k := range shownValues(slices.SortedStableFunc(slices.Values(lines), goalCrossingFirst)) {
		for _, v := range lines {
			if v.Points[k] >= 0 {
				values, shown = words.Once(values, k), shown+1
			}
		}
	}
	if estimatedShares(resultsOnLines(lines...)) != nil {
		p.Line("%s a year:", downtimeName)
	}
	p.curveTable(lines, values)
	p.shareTables(lines, values)
	return shown
}

// answer returns the opening paragraph for a line. A study without axes gets the paragraph of nines year,
// which compares its variants.
func (c *Curves) answer(v curve) string {
	if v.axis.Path != "" || len(v.withResult) == 0 {
		return paragraph(v.missingCallsSentence(), v.answer(c.downtimeName()))
	}
	var years []OneYear
	for k, p := range v.points {
		if p.Variant = v.axis.Values[k]; p.Result != nil {
			years = append(years, p.OneYear)
		}
	}
	if len(years) == 1 && len(v.points) == 1 && len(c.Points) > 1 { // beside variants that have axes
		return fmt.Sprintf("Variant %q: %s", years[0].Variant, yearAnswer(years))
	}
	if len(years) == 1 && len(v.points) > 1 {
		return fmt.Sprintf("Only variant %q has an estimate. %s", years[0].Variant, yearAnswer(years))
	}
	return yearAnswer(years)
}

// missingCallsSentence returns the line's first warning that an imported scenario may lack calls between
// services, or "".
func (v curve) missingCallsSentence() (sentence string) {
	for _, p := range v.withResult {
		sentence = cmp.Or(sentence, p.missingCallsSentence())
	}
	return sentence
}

// shownValues returns the sorted axis indexes that the terminal shows. In order of priority they are the
// ends, the neighbours of crossings, and evenly spaced others. An axis of categories is shown in full.
func shownValues(all []curve) []int {
	last := len(all[0].points) - 1
	if all[0].axis.Places == nil {
		return indices(last + 1)
	}
	shown := words.Once([]int{0}, last)
	for _, v := range all {
		for _, x := range v.Crossings {
			shown = words.Once(words.Once(shown, x.After), x.After+1)
		}
	}
	for step := valuesShown - 2; step > 0; step-- {
		shown = words.Once(shown, step*last/(valuesShown-1))
	}
	return slices.Sorted(slices.Values(shown[:min(len(shown), valuesShown)]))
}

// curveTable prints a column for each line, and one for its reference formula. Columns that do not fit
// continue in another table.
func (p *Page) curveTable(all []curve, values []int) {
	rows := []table.Row{{report.ShortPath(all[0].axis.Path)}}
	for _, k := range values {
		rows = append(rows, table.Row{all[0].axis.valueLabel(k)})
	}
	width := min(widest(rows, 0), nameColumnMin)
	column := func(v curve, name string, cell func(YearPoint) string) {
		rows[0] = append(rows[0], name)
		for i, k := range values {
			rows[i+1] = append(rows[i+1], cell(v.points[k]))
		}
		width += widest(rows, len(rows[0])-1) + 2
	}
	for i, v := range all {
		column(v, cmp.Or(v.Name, "minutes"), func(at YearPoint) string {
			if !p.Style.Unicode {
				return strings.ReplaceAll(at.cell(), "±", "+-")
			}
			return at.cell()
		})
		if v.some(func(p YearPoint) bool { return p.Reference != nil }) {
			column(v, "ref.", func(p YearPoint) string {
				if p.Reference == nil {
					return ""
				}
				return rough(p.Reference.BadMinutes)
			})
		}
		if width > p.Style.Width && i > 0 {
			p.curveTable(all[:i], values)
			p.curveTable(all[i:], values)
			return
		}
	}
	p.fitTable(rows)
}

// The mark of each standing in the terminal's table, and its explanation below the table.
var (
	standingMarks  = [...]string{"✓", "~", "?", "✗"}
	standingLegend = [...]string{"met", "met only if unobserved failures are ignored", "undecided", "missed"}
)

// cell formats the downtime and the verdict of a configuration. A narrow confidence interval is shortened
// to ± its longer side, unless that would put one of its ends on the wrong side of the error budget.
func (p YearPoint) cell() string {
	if p.Refused != "" {
		return "refused"
	} else if p.Result == nil {
		return ""
	}
	const (
		narrowMax = 30   // per cent; heuristic: wider intervals are too skewed for ±
		slack     = 1e-6 // keeps a floating-point error from rounding 5% up to 6%
	)
	e, limits := p.downtime(), roundingLimits(p.Budget)
	text := formatEstimate(e, limits...)
	side := math.Ceil(100*max(e.High-e.Value, e.Value-e.Low)/e.Value - slack)
	isNarrow := side > 0 && side <= narrowMax
	shown := roughValue(e.Value, limits...)
	misleads := !digits.SameSide(e.Low, shown*(1-side/100), limits) || !digits.SameSide(e.High, shown*(1+side/100), limits)
	if p.hasOnlyInterval() {
		text = rough(e.Low, limits...) + " to " + rough(e.High, limits...)
	} else if isNarrow && !misleads {
		text = fmt.Sprintf("%s ±%.0f%%", rough(e.Value, limits...), side)
	}
	if p.Goal > 0 {
		text += " " + standingMarks[p.standing()]
	}
	return text
}

// notes returns the text below the table: its legend, remarks, caveats, and advice for the configuration
// that needs the least simulation to get a verdict.
func (c *Curves) notes() []string {
	var marks [len(standings)]string
	var cheapest YearPoint
	for _, p := range c.Points {
		if p.Result == nil {
			continue
		}
		if s := p.standing(); p.Goal > 0 {
			marks[s] = "; " + standingMarks[s] + " " + standingLegend[s]
		}
		missed, _ := p.Verdict()
		hasAdvice := !missed && p.Advice != "" && !p.adviceRepeatsMissingCalls()
		// A WorkToDecide of 0 means that no amount of simulation helps.
		isCheaper := cheapest.Result == nil || cmp.Or(p.WorkToDecide, math.MaxInt64) < cmp.Or(cheapest.WorkToDecide, math.MaxInt64)
		if hasAdvice && isCheaper {
			cheapest = p
		}
	}
	notes := []string{fmt.Sprintf("%s a year, with 95%% confidence intervals%s. %s", words.Capital(c.downtimeName()), strings.Join(marks[:], ""), c.allowanceNote(c.Points, "minutes"))}
	if slices.ContainsFunc(c.leadingLines(), func(v curve) bool { return v.Crossings != nil && v.axis.interpolates() }) {
		notes[0] += " Thresholds are interpolated."
	}
	if sources := references(c.Points); sources != "" {
		notes[0] += " Column ref. is " + sources + "."
	}
	notes = slices.Concat(notes, c.remarks(), caveatsBelowTable(c.RankedCaveats))
	if cheapest.Result != nil {
		const namesMax = 1
		notes = append(notes, caveat.Scope([]string{c.shortName(cheapest)}, namesMax)+" "+cheapest.Advice)
	}
	return notes
}

// allowanceNote states the allowance for unobserved failures that could change the reading most: the
// largest relative to the downtime, or to the error budget if that is more. Old folders, which have no
// failure modes, keep the largest absolute allowance that they printed.
func (c *Curves) allowanceNote(points []YearPoint, unit string) string {
	unseen, at := largestAllowance(points)
	if unseen == 0 {
		return "Unobserved failures could add up to 0 " + unit + "."
	}
	// Omitted is that allowance, here for the measure that the goal applies to (Judged).
	weight := func(p YearPoint) float64 { return p.Judged().Omitted.BadMinutes / max(p.downtime().High, p.Budget) }
	var why string
	for _, p := range points {
		if hasModes := p.Result != nil && len(p.Modes) > 0; hasModes && weight(p) > weight(at) {
			at, why = p, ". They could add more only to configurations that already have more downtime"
		}
	}
	return fmt.Sprintf("Unobserved failures could add up to %s %s for %s%s.",
		rough(at.Judged().Omitted.BadMinutes), unit, caveat.QuoteConfiguration(c.shortName(at)), why)
}

// remarks returns each distinct remark once, with the configurations concerned unless all are.
func (c *Curves) remarks() (all []string) {
	concerned := make(map[string][]string)
	for _, p := range c.Points {
		for _, remark := range p.remarks() {
			all, concerned[remark] = words.Once(all, remark), append(concerned[remark], c.shortName(p))
		}
	}
	for i, remark := range all {
		if names := concerned[remark]; len(names) < len(c.Points) {
			all[i] = caveat.Scope(names, namesInAside) + " " + remark
		}
	}
	return all
}

// remarks says why a configuration has no estimate, or else what its table cell does not show.
func (p YearPoint) remarks() (all []string) {
	if p.Result == nil {
		return []string{"No estimate: " + p.Refused + "."}
	}
	for _, r := range p.Rules {
		if !r.Met {
			all = append(all, strings.TrimSpace(fmt.Sprintf("The expectation %s is %s. %s", r.Text, verdictWord(r.Met, r.Missed), r.Why)))
		}
	}
	return slices.Concat(all, inputRangeNotes(p.OneYear), ratioMeasureNotes(p.OneYear))
}

// shortName names a point in short: "three at 30 days".
func (c *Curves) shortName(p YearPoint) string {
	if len(c.Axes) == 0 { // the points of an interrupted sweep
		return p.fullName()
	}
	axes := c.allAxes()
	i := slices.IndexFunc(axes, func(a CurveAxis) bool { return p.Coordinates[a.Path] != "" })
	if i < 0 {
		return cmp.Or(p.Variant, "The design")
	}
	a := axes[i]
	return cmp.Or(p.name(p.having(studyAxes(axes[i+1:]))), report.ShortPath(a.Path)) + " at " + a.valueLabel(slices.Index(a.Values, p.Coordinates[a.Path]))
}

// studyAxes converts axes to the form that YearPoint.groupKey and YearPoint.name take.
func studyAxes(axes []CurveAxis) (all []experiments.Axis) {
	for _, a := range axes {
		all = append(all, experiments.Axis{Path: a.Path})
	}
	return all
}

// references names the measures and the sources of the references of some points.
func references(points []YearPoint) string {
	var all []string
	for _, p := range points {
		if r := p.Reference; r != nil {
			all = words.Once(all, fmt.Sprintf("the formula for %s (%s)", r.Measure, r.Source))
		}
	}
	return strings.Join(all, "; ")
}
