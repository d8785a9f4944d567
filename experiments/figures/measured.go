package figures

import (
	"cmp"
	"math"
	"slices"
	"strings"

	"nines/experiments"
	"nines/experiments/internal/platform/grouping"
	"nines/experiments/internal/present/chart"
	"nines/experiments/report"
	"nines/experiments/run"
	"nines/experiments/stats"
	"nines/plots"
)

// linesMax and barsMax are how many lines, or bars, a sheet takes that might be
// several.
const (
	linesMax = 9
	barsMax  = 24
)

// measured draws measures with their intervals: as curves, as nines or as
// bars. Measures of different units have sheets of their own.
func (p *picture) measured() {
	most := linesMax
	if p.Kind == experiments.FigureBars {
		most = barsMax
	}
	for _, f := range p.together(p.facets(p.By, p.X), most) {
		for _, measures := range p.alike(f.points) {
			switch {
			case p.Kind == experiments.FigureBars && !p.rare(measures): // their table has other units
				p.bars(f, measures)
			case p.X == "":
				p.columns(f, measures)
			default:
				p.curve(f, measures)
			}
		}
	}
}

// alike groups the measures that can share an axis.
func (p *picture) alike(points []int) [][]experiments.Expression {
	return grouping.By(p.expressions(p.Y, points), axisUnit)
}

// mark is one measure at one point of the study, and its place along the lower axis.
type mark struct {
	x       float64
	point   int
	measure experiments.Expression
}

// trace is the marks of one line.
type trace struct {
	name  string
	marks []mark
}

// curve draws measures against an axis of the study.
func (p *picture) curve(f facet, measures []experiments.Expression) {
	values := slices.DeleteFunc(p.values(f.points, p.X), func(value string) bool { return value == "" })
	if len(values) == 0 {
		return
	}
	along := p.style.Along(p.X, values)
	var traces []trace
	for _, points := range p.groups(f) {
		for _, m := range measures {
			t := trace{name: p.line(points[0], f.also, m, measures)}
			for _, point := range points {
				x, hasAxis := along.Places[p.at(point, p.X)]
				if !hasAxis {
					x = math.NaN() // a level line
				}
				t.marks = append(t.marks, mark{x, point, m})
			}
			slices.SortStableFunc(t.marks, func(a, b mark) int { return cmp.Compare(a.x, b.x) })
			traces = append(traces, t)
		}
	}
	title := p.against(p.headline(measures), p.style.AxisLabel(p.X))
	p.lines(sheet{facet: f, title: title, caption: []string{along.Remark}}, measures, along.Axis, traces)
}

// columns draws measures without an axis: one above the other what has a line
// elsewhere, a column a measure.
func (p *picture) columns(f facet, measures []experiments.Expression) {
	axis := plots.Axis{Names: make(map[float64]string)}
	for i, m := range measures {
		axis.Categories, axis.Names[float64(i)] = append(axis.Categories, apart(m, measures)), p.style.Apart(m, measures)
	}
	var traces []trace
	for _, points := range p.groups(f) {
		t := trace{name: p.group(points[0], f.also)}
		for i, m := range measures {
			t.marks = append(t.marks, mark{float64(i), points[0], m})
		}
		traces = append(traces, t)
	}
	p.lines(sheet{facet: f, title: p.titleBy(p.headline(measures))}, measures, axis, traces)
}

// lines adds a sheet of lines. A point without a value leaves a gap.
func (p *picture) lines(s sheet, measures []experiments.Expression, x plots.Axis, traces []trace) {
	s.measures, s.runs = measures, p.Replications
	q := p.quantity(measures, true)
	figure := plots.Curve{X: x}
	var all []plots.Estimate
	traces = slices.DeleteFunc(traces, func(t trace) bool { return !slices.ContainsFunc(t.marks, p.has) })
	for _, t := range traces {
		line := plots.Line{Name: t.name}
		for _, m := range t.marks {
			e, _ := p.value(&s, m, q)
			line.Points, all = append(line.Points, plots.Sample{X: m.x, Y: e}), append(all, e)
		}
		figure.Lines, s.lines = append(figure.Lines, line), append(s.lines, t.name)
	}
	y := p.style.Y(q, all)
	for _, line := range figure.Lines {
		for k := range line.Points {
			line.Points[k].Y = y.Drawn(line.Points[k].Y)
		}
	}
	figure.Y = y.Axis
	isNotZero := func(e plots.Estimate) bool { return e.Value > 0 }
	if p.Computed() && y.Scale == plots.Linear && y.Range.From == nil && !slices.ContainsFunc(all, isNotZero) {
		figure.Y.Range.From = new(0.0) // a flat line would stand in the middle, above negative rates
	}
	figure.References = atMarks(traces, func(m mark) float64 { return y.Drawn(plots.Estimate{Value: p.reference(m, q)}).Value })
	if q.Failing && measures[0].Unit() != experiments.Chance {
		figure.RunBounds = atMarks(traces, p.runBound)
	}
	figure.Title, figure.Caption, figure.Provenance = p.heading(s)
	p.add(s, figure)
}

// atMarks returns a number for each mark of some lines, or nil if all are NaN.
func atMarks(traces []trace, number func(mark) float64) (all [][]float64) {
	isEmpty := true
	for _, t := range traces {
		var numbers []float64
		for _, m := range t.marks {
			numbers = append(numbers, number(m))
			isEmpty = isEmpty && math.IsNaN(numbers[len(numbers)-1])
		}
		all = append(all, numbers)
	}
	if isEmpty {
		return nil
	}
	return all
}

// has tells whether some run has a value for a mark, or a computation withholds one. The legend then
// still names its line.
func (a *artist) has(m mark) bool {
	metric, ok := a.Variants[m.point].Metric(m.measure.Text)
	return ok || metric.Withheld() != ""
}

// reference returns what the scenario's first formula for a measure gives at a point, or NaN.
func (p *picture) reference(m mark, q chart.Quantity) float64 {
	for _, r := range p.scenario(m.point).References {
		if r.Measure != m.measure.Text {
			continue
		}
		if q.Failing && m.measure.Unit() != experiments.Chance {
			const places = 1e13 // the last bits of a formula differ between processors
			return stats.Round(math.Round((1-r.Expected)*places) / places)
		}
		return stats.Round(r.Expected)
	}
	return math.NaN()
}

// runBound returns at most how many runs have a failure, as a share, where none had one. Elsewhere it is NaN.
func (p *picture) runBound(m mark) float64 {
	if metric, ok := p.artist.Variants[m.point].Metric(m.measure.Text); ok && metric.Interval.Value == 1 && !metric.Computed {
		return stats.Round(stats.Unfailed(metric.Runs, run.Confidence).High)
	}
	return math.NaN()
}

// goal returns what all points are expected to reach, if one measure stands alone, and otherwise 0.
func (p *picture) goal(measures []experiments.Expression) (goal float64) {
	if len(measures) != 1 || measures[0].Unit() == experiments.Chance {
		return 0
	}
	for _, point := range p.all() {
		for _, x := range p.artist.Variants[point].Expectations {
			if x.Expression.Text != measures[0].Text {
				continue
			}
			// Lessons also expect that a poor design stays poor. That is no goal.
			isGoal := strings.HasPrefix(x.Relation, ">") || p.Computed() && strings.HasPrefix(x.Relation, "<")
			if !isGoal || goal != 0 && x.Value != goal {
				return 0
			}
			goal = x.Value
		}
	}
	return goal
}

// value returns the value and the interval that the summary has for a mark, as a quantity wants them.
func (p *picture) value(s *sheet, m mark, q chart.Quantity) (plots.Estimate, bool) {
	metric, ok := p.artist.Variants[m.point].Metric(m.measure.Text)
	if !ok {
		return plots.Estimate{Value: math.NaN(), Low: math.NaN(), High: math.NaN()}, false
	}
	s.methods = append(s.methods, metric.Interval.How())
	i := metric.ByRuns()
	if metric.Computed { // the runs are not behind it, so only the table counts them
		s.runs = 0
	}
	if metric.Computed && !p.scenario(m.point).Computed() {
		i.N = cmp.Or(i.N, p.Replications)
	}
	s.hasSpread = s.hasSpread || !metric.Computed || !metric.Exact
	if q.Failing && m.measure.Unit() != experiments.Chance {
		i = i.Complement()
	}
	return estimate(i, m.measure.Unit(), 1), true
}

// quantities returns the values of a measure in the runs of a point, in order.
func (a *artist) quantities(point int, text string) (all []experiments.Quantity) {
	for i, m := range a.scenario(point).Measures {
		if m.Text != text {
			continue
		}
		for _, r := range a.Of(point) {
			all = append(all, r.Quantities[i])
		}
	}
	return all
}

// bars sets measures side by side. What is only known to be longer than something is no bar, and is
// told below.
func (p *picture) bars(f facet, measures []experiments.Expression) {
	s := sheet{facet: f, measures: measures, runs: p.Replications, title: p.titleBy(p.headline(measures))}
	q := p.quantity(measures, false)
	q.AreBars, q.Goal = true, 0
	var figure plots.Bars
	var all []plots.Estimate
	for _, point := range slices.Concat(p.groups(f)...) {
		for _, m := range measures {
			switch e, ok := p.value(&s, mark{point: point, measure: m}, q); {
			case math.IsInf(e.Value, 1):
				metric, _ := p.artist.Variants[point].Metric(m.Text)
				value, _, _ := report.Told(metric)
				s.caption = append(s.caption, joined([]string{p.Result.Variants[point].Name(), m.Text}, ": ")+" is "+value+".")
			case ok:
				row := plots.Row{Name: p.line(point, f.also, m, measures), Value: e}
				figure.Rows, all, s.lines = append(figure.Rows, row), append(all, e), append(s.lines, row.Name)
			}
		}
	}
	y := p.style.Y(q, all)
	for i := range figure.Rows {
		figure.Rows[i].Value = y.Drawn(figure.Rows[i].Value)
	}
	figure.Axis = y.Axis
	figure.Title, figure.Caption, figure.Provenance = p.heading(s)
	p.add(s, figure)
}
