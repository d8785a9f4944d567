package figures

import (
	"math"
	"strings"
	"time"

	"nines/experiments"
	"nines/experiments/report"
	"nines/experiments/run"
	"nines/experiments/stats"
	"nines/plots"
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
			case p.Kind == experiments.FigureBars && !p.rare(measures): // bars have no logarithmic axis
				p.bars(f, measures)
			case p.X == "":
				p.columns(f, measures)
			default:
				p.curve(f, measures)
			}
		}
	}
}

// rare tells whether some measure has a computed value that is too small for per cent, or
// too long for a duration.
func (p *picture) rare(measures []experiments.Expression) bool {
	for _, v := range p.artist.Variants {
		for _, e := range measures {
			if m, _ := v.Metric(e.Text); m.Computed && (m.Interval.Value < 1e-4 || m.Interval.Value > 100*year) {
				return true
			}
		}
	}
	return false
}

const year = float64(365 * 24 * time.Hour)

// rareAxis returns a logarithmic axis of plain chances, or of years, and the factor from the
// base unit. It converts the lines.
func rareAxis(measures []experiments.Expression, lines []plots.Line) (axis plots.Axis, factor float64) {
	axis, factor = plots.Axis{Label: "share of " + label(measures), Scale: plots.Logarithmic}, 1
	if measures[0].Unit().Time() {
		axis.Label, factor = label(measures)+", "+inYears, 1/year
	}
	by := factor / factorOf(measures[0].Unit())
	for _, line := range lines {
		for i := range line.Points {
			y := &line.Points[i].Y
			y.Value, y.Low, y.High = y.Value*by, y.Low*by, y.High*by
		}
	}
	return axis, factor
}

// linesMax and barsMax are how many lines, or bars, a sheet takes that might be
// several.
const (
	linesMax = 9
	barsMax  = 24
)

// alike groups the measures that can share an axis.
func (p *picture) alike(points []int) [][]experiments.Expression {
	return grouped(p.expressions(p.Y, points), axisUnit)
}

// curve draws measures against an axis of the study.
func (p *picture) curve(f facet, measures []experiments.Expression) {
	along := p.studyAxis(f.points, p.X)
	s := sheet{facet: f, what: short(measures), runs: p.Replications, title: headline(measures) + " against " + along.name + p.byAxis(), nines: p.byNines(f, measures)}
	s.caption = []string{along.caption}
	var lines []plots.Line
	for _, g := range p.groups(f) {
		for _, m := range measures {
			line := plots.Line{Name: name(g.name, m, measures)}
			for _, point := range p.ordered(g.points, p.X, along) {
				if e, ok := p.value(&s, point, m); ok {
					line.Points = append(line.Points, plots.Sample{X: along.place[p.at(point, p.X)], Y: e})
				}
			}
			if len(line.Points) > 0 {
				lines, s.lines = append(lines, line), append(s.lines, line.Name)
			}
		}
	}
	p.lines(s, measures, along.axis, lines)
}

// columns draws measures without an axis: one above the other what has a line
// elsewhere, a column a measure.
func (p *picture) columns(f facet, measures []experiments.Expression) {
	s := sheet{facet: f, what: short(measures), runs: p.Replications, title: headline(measures) + " by " + report.ShortPath(p.By), nines: p.byNines(f, measures)}
	var axis plots.Axis
	for _, m := range measures {
		axis.Categories = append(axis.Categories, apart(m, measures))
	}
	var lines []plots.Line
	for _, g := range p.groups(f) {
		line := plots.Line{Name: g.name}
		for i, m := range measures {
			for _, point := range g.points {
				if e, ok := p.value(&s, point, m); ok {
					line.Points = append(line.Points, plots.Sample{X: float64(i), Y: e})
				}
			}
		}
		if len(line.Points) > 0 {
			lines, s.lines = append(lines, line), append(s.lines, line.Name)
		}
	}
	p.lines(s, measures, axis, lines)
}

// byNines tells whether measures are drawn as nines: if that was asked for, or if some
// share of what was offered is 99 % or more, where equal steps tell nothing apart. What
// never failed has no place among nines, only a bound: beside shares that equal steps do
// tell apart, it stands at 100 %.
func (p *picture) byNines(f facet, measures []experiments.Expression) bool {
	var near, perfect, lower bool
	for _, m := range measures {
		for _, point := range f.points {
			metric, ok := p.artist.Variants[point].Metric(m.Text)
			switch value := metric.Interval.Value; {
			case !ok || !m.Measure.Offered:
			case value == 1:
				perfect = true
			case value >= 0.99:
				near = true
			default:
				lower = true
			}
		}
	}
	return p.Kind == experiments.FigureNines || near || perfect && !lower
}

// goal returns what is expected of a measure at least, if it stands alone.
func (p *picture) goal(measures []experiments.Expression) (value float64, text string) {
	for _, v := range p.artist.Variants {
		for _, x := range v.Expectations {
			if len(measures) == 1 && x.Expression.Text == measures[0].Text && strings.HasPrefix(x.Relation, ">") && measures[0].Unit() != experiments.Chance {
				return x.Value, x.Text
			}
		}
	}
	return 0, ""
}

// lines adds a sheet of lines, as nines or as they are.
func (p *picture) lines(s sheet, measures []experiments.Expression, x plots.Axis, lines []plots.Line) {
	var y plots.Axis
	factor := factorOf(measures[0].Unit())
	switch {
	case !s.nines && p.rare(measures):
		y, factor = rareAxis(measures, lines)
	case !s.nines:
		y = axisOf(measures, estimates(lines))
	case measures[0].Unit() == experiments.Chance:
		y = plots.Axis{Label: "runs without " + common(measures).Args["event"], Scale: plots.Nines}
	default:
		y = plots.Axis{Label: label(measures), Scale: plots.Nines}
	}
	if goal, text := p.goal(measures); text != "" {
		y.Goal = goal * factor
		if s.nines {
			y.Goal = 1 - goal
		}
		s.caption = append(s.caption, "The dashed line is the goal: "+text+".")
	}
	title, caption, origin := p.heading(s)
	p.add(s, plots.Curve{Title: title, Caption: caption, Provenance: origin, X: x, Y: y, Lines: lines})
}

// estimates returns the values of some lines.
func estimates(lines []plots.Line) (all []plots.Estimate) {
	for _, l := range lines {
		for _, s := range l.Points {
			all = append(all, s.Y)
		}
	}
	return all
}

// value returns what a figure shows of a measure at a point. What is only known
// to be longer than something is no bar, and is told below.
func (p *picture) value(s *sheet, point int, m experiments.Expression) (plots.Estimate, bool) {
	metric, ok := p.artist.Variants[point].Metric(m.Text)
	if !ok {
		return plots.Estimate{}, false
	}
	if s.nines {
		i := p.unavailability(point, metric)
		s.methods = append(s.methods, i.How())
		return estimate(i, experiments.Share, 1), true
	}
	if math.IsInf(metric.Interval.Value, 1) && p.Kind == experiments.FigureBars {
		value, _, _ := report.Told(metric)
		s.caption = append(s.caption, joined([]string{p.Result.Variants[point].Name(), m.Text}, ": ")+" is "+value+".")
		return plots.Estimate{}, false
	}
	s.methods = append(s.methods, metric.Interval.How())
	return estimate(metric.ByRuns(), m.Unit(), factorOf(m.Unit())), true
}

// unavailability pools what was not served. It is not one minus what was,
// which would lose the last digits of many nines. Where nothing failed, its
// upper end is the bound that this proves.
func (p *picture) unavailability(point int, m run.Metric) stats.Interval {
	switch isChance := m.Expression.Unit() == experiments.Chance; {
	case isChance && m.Interval.Value == 0:
		return stats.Unfailed(m.Runs, run.Confidence)
	case isChance: // the share of runs in which something happened
		return m.Interval
	}
	var nums, dens []float64
	runs := int64(0)
	for _, q := range p.quantities(point, m.Expression.Text) {
		nums, dens = append(nums, float64(q.Den-q.Num)), append(dens, float64(q.Den))
		if q.Den > 0 {
			runs++
		}
	}
	i := stats.RatioOfSums(nums, dens, run.Confidence)
	if i.Value == 0 {
		i = stats.Unfailed(runs, run.Confidence)
		i.Low = 0
	}
	return i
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

// bars sets measures side by side.
func (p *picture) bars(f facet, measures []experiments.Expression) {
	u := measures[0].Unit()
	s := sheet{facet: f, what: short(measures), runs: p.Replications, title: headline(measures) + " by " + report.ShortPath(p.By)}
	var rows []plots.Row
	for _, g := range p.groups(f) {
		for _, point := range g.points {
			for _, m := range measures {
				if e, ok := p.value(&s, point, m); ok {
					row := plots.Row{Name: name(g.name, m, measures), Value: e}
					rows, s.lines = append(rows, row), append(s.lines, row.Name)
				}
			}
		}
	}
	axis := plots.Axis{Label: named(label(measures), u), Durations: u.Time()}
	if u.Percent() && u != experiments.Chance { // of which there is little, as a rule
		axis.High = 100
	}
	title, caption, origin := p.heading(s)
	p.add(s, plots.Bars{Title: title, Caption: caption, Provenance: origin, Axis: axis, Rows: rows})
}
