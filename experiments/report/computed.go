package report

import (
	"slices"

	"nines/experiments"
	"nines/experiments/internal/verdicts/computed"
	"nines/experiments/run"
	"nines/sim/words"

	"github.com/jedib0t/go-pretty/v6/table"
)

// beside returns the measures of computed systems that every table shows.
func (a *answer) beside() (texts []string) {
	for _, v := range a.result.Variants {
		for _, text := range computed.Beside(v.Scenario) {
			texts = words.Once(texts, text)
		}
	}
	return texts
}

// besidePrimary returns those that a table of points has after the primary measure.
func (a *answer) besidePrimary() []string {
	return slices.DeleteFunc(a.beside(), func(text string) bool { return text == a.primary().Text })
}

// tabled returns the coordinates of a point that have a column. A computed table is short of room, so
// it leaves out an axis that has the values of the one before it throughout.
func (a *answer) tabled(v *run.Variant) (shown []experiments.Setting) {
	if !a.result.Computed() {
		return v.Coordinates
	}
	for i, c := range v.Coordinates {
		differs := func(other run.Variant) bool { return other.Coordinates[i].Text != other.Coordinates[i-1].Text }
		if i == 0 || slices.ContainsFunc(a.result.Variants, differs) {
			shown = append(shown, c)
		}
	}
	return shown
}

// values returns the cells of some measures at a point, without their intervals.
func (a *answer) values(v *run.Variant, measures []string) (cells table.Row) {
	const precision = 50 // gives two or three digits
	for _, text := range measures {
		m, ok := v.Metric(text)
		if !ok {
			cells, a.glossary.hasEmptyCell = append(cells, a.style.glyphs().none), true
			continue
		}
		c := a.pointScale(m)
		cells = append(cells, c.with(c.alone(m, m.Interval.Value, max(half(m), m.Interval.Value/precision))))
	}
	return cells
}

// pointScale returns the scale of a metric in a table of points. Computed shares have one for the
// whole column, because 0.02% is hard to compare with 3e-7.
func (a *answer) pointScale(m run.Metric) Scale {
	if !m.Computed || m.Expression.Unit() != experiments.Share {
		return ScaleFor(m)
	}
	column := []run.Metric{m}
	for i := range a.result.Variants[:min(len(a.result.Variants), pointsShown)] {
		other, ok := a.result.Variants[i].Metric(m.Expression.Text)
		if ok {
			column = append(column, other)
		}
	}
	return ScaleFor(column...)
}

// computed says which of the numbers that are shown are not from the runs, and how they
// were found. Of several that were sampled it describes the least certain one.
func (a *answer) computed(shown func(experiments.Expression) bool) (notes []string) {
	for _, exact := range []bool{true, false} {
		var measures, variants []string
		var worst run.Metric
		spread := func(m run.Metric) float64 { return m.Interval.High / m.Interval.Low }
		for _, v := range a.result.Variants {
			for _, m := range v.Metrics {
				if !m.Computed || m.Withheld() != "" || m.Exact != exact || !shown(m.Expression) {
					continue
				}
				if measures == nil || spread(m) > spread(worst) {
					worst = m
				}
				measures, variants = words.Once(measures, m.Expression.Text), append(variants, quoted(&v))
			}
		}
		if measures == nil {
			continue
		}
		what := words.List(measures, "and")
		switch variants = slices.Compact(variants); {
		case len(variants) == len(a.result.Variants):
		case a.result.Study:
			what += " in " + words.Count(len(variants), "configuration")
		default:
			what += " of " + words.Some(variants, namedMax)
		}
		how := worst.Interval.How()
		note := what + ": " + how.Name
		switch {
		case exact:
		case how.Details == "":
			note += ", 95% CI"
		case len(variants) > 1:
			note += ", 95% CI, at worst " + how.Details
		default:
			note += ", 95% CI, " + how.Details
		}
		notes = append(notes, note)
	}
	return notes
}
