package tidy

import (
	"cmp"
	"math"
	"slices"

	"nines/experiments"
	"nines/experiments/report"
	"nines/experiments/run"
	"nines/experiments/stats"
)

// OfRuns returns the table of an ordinary sweep, with the numbers of its summary.json. The result
// may be that of a stored folder.
func OfRuns(r *run.Result) []byte {
	var points []Point
	for _, v := range r.Variants {
		p := Point{Variant: v.Scenario.Name, Coordinates: report.NewCoordinates(v.Coordinates)}
		for i, m := range v.Metrics {
			p.Rows = append(p.Rows, rowOf(m, expected(v, i)))
		}
		points = append(points, p)
	}
	if !r.Study {
		return Table(nil, points)
	}
	return Table(r.File.Study.Axes, points)
}

// expected returns what the first formula for a variant's metric predicts, or NaN.
func expected(v run.Variant, metric int) float64 {
	if i := slices.IndexFunc(v.Theory, func(t run.Theory) bool { return t.Metric == metric }); i >= 0 {
		return v.Theory[i].Expected
	}
	return math.NaN()
}

func rowOf(m run.Metric, reference float64) Row {
	unit := m.Expression.Unit()
	i, formula := report.InBaseUnit(m.Interval, unit), report.InBaseUnit(stats.Interval{Value: reference}, unit)
	return Row{
		Measure: m.Expression.Text, Value: stats.Round(i.Value), Low: stats.Round(i.Low), High: stats.Round(i.High),
		Unit: unitOf(m.Expression), N: i.N, Reference: stats.Round(formula.Value), Note: noteOn(m),
	}
}

func unitOf(e experiments.Expression) string {
	switch {
	case e.Unit().Percent():
		return Fraction
	case e.Unit().Time():
		return Seconds
	}
	return cmp.Or(e.Measure.Counts, Number)
}

// noteOn says why cells of a row are empty, or else what its numbers do not tell.
func noteOn(m run.Metric) string {
	switch i := m.Interval; {
	case m.Withheld() != "":
		return NoEstimate + m.Withheld()
	case math.IsNaN(i.Value):
		return NoEstimate + "no run has a value"
	case math.IsInf(i.Value, 0):
		return NoEstimate + "the runs give only a lower bound"
	case m.Expression.Unit() == experiments.Judgement:
		return "the share of runs that violate the check"
	case math.IsInf(i.Low, 0) || math.IsInf(i.High, 0):
		return "the confidence interval is unbounded"
	case i.Doubtful():
		return "the confidence interval may be too narrow"
	}
	return ""
}
