package report

import (
	"fmt"
	"math"
	"slices"
	"strings"
	"time"

	"nines/experiments"
	"nines/experiments/run"
	"nines/sim"
)

// followFigure draws the first measure of the scenario's first timeline figure, all lines
// on one scale. It tells whether it did: it leaves plain yield to the usual lines.
func (a *answer) followFigure(variants []run.Variant) bool {
	figures := a.result.File.Figures
	i := slices.IndexFunc(figures, func(f experiments.Figure) bool { return f.Kind == experiments.FigureTimeline })
	if i < 0 {
		return false
	}
	curves := curvesOf(figures[i], variants)
	if work := slices.IndexFunc(figures, isTimelineOf("fulfilled")); work > 0 && isTimelineOf("yield")(figures[i]) && Unfulfilled(a.result) != "" {
		followed := curvesOf(figures[work], variants)
		// A variant that follows no work keeps its yield, which is the same.
		curves = append(followed, slices.DeleteFunc(curves, func(c curve) bool {
			return slices.ContainsFunc(followed, func(f curve) bool { return f.run == c.run })
		})...)
	}
	if len(curves) == 0 {
		return false
	}
	e, largest := curves[0].Expression, 0.0
	if e.Text == "yield("+strings.Join(e.Args.Loads(), "+")+")" {
		return false
	}
	if e.Unit().Percent() {
		largest = 1
	}
	var tracks []track
	var observed []*experiments.Observation
	for _, c := range curves {
		observed = append(observed, c.run)
		for _, s := range c.samples {
			largest = max(largest, c.value(s))
		}
		tracks = append(tracks, track{c.name, sparkMax, func(x axis, top int64) []int64 { return c.heights(x, top, largest) }})
	}
	scale, what, runs := ScaleOf(e, largest), e.Text, a.firstRunsOf(len(observed))
	if len(variants) == 1 {
		what, runs = e.Measure.Name, "first run"
	}
	a.timeline(observed, fmt.Sprintf("%s, 0 to %s, %s", what, scale.with(scale.Number(largest, 0)), runs), tracks)
	return true
}

func isTimelineOf(measure string) func(experiments.Figure) bool {
	return func(f experiments.Figure) bool {
		return f.Kind == experiments.FigureTimeline && len(f.Y) > 0 && strings.HasPrefix(f.Y[0], measure+"(")
	}
}

// curve is a measure over the time of one run.
type curve struct {
	experiments.Series
	name    string
	run     *experiments.Observation
	samples []experiments.Sample
}

// curvesOf returns the first series of a figure in each variant. Of a single variant, it
// returns all series of the same measure, such as one for each load.
func curvesOf(f experiments.Figure, variants []run.Variant) (curves []curve) {
	for _, name := range f.Y {
		for _, v := range variants {
			i := slices.IndexFunc(v.Scenario.Series, func(s experiments.Series) bool { return s.Name == name })
			if i < 0 || !f.Shows(v.Scenario.Name) {
				continue
			}
			c := curve{Series: v.Scenario.Series[i], name: v.Name(), run: v.First}
			if len(variants) == 1 {
				c.name = c.Expression.Text
			}
			if curves == nil || c.Expression.Measure == curves[0].Expression.Measure && v.Scenario.Window == curves[0].run.Scenario.Window {
				c.samples = c.Evaluate(v.First)
				curves = append(curves, c)
			}
		}
		if curves != nil && len(variants) > 1 {
			break
		}
	}
	return curves
}

// value returns a sample as a Scale takes it: times are in nanoseconds.
func (c curve) value(s experiments.Sample) float64 {
	value := float64(s.Num) / float64(s.Den)
	if c.Expression.Unit().Time() {
		return float64(value * float64(time.Second))
	}
	return value
}

// heights returns the mean of the samples in each column. The largest value is at the top.
func (c curve) heights(x axis, top int64, largest float64) []int64 {
	sums, counts := make([]float64, x.columns), make([]float64, x.columns)
	for _, s := range c.samples {
		from := sim.Start.Add(time.Duration(s.X))
		for i := x.column(from); i <= x.column(from.Add(c.Bucket-1)); i++ {
			sums[i] += c.value(s)
			counts[i]++
		}
	}
	heights := make([]int64, x.columns)
	for i, sum := range sums {
		switch {
		case counts[i] == 0:
			heights[i] = blank
		case sum > 0:
			heights[i] = int64(math.Round(sum / counts[i] / largest * float64(top)))
		}
	}
	return heights
}
