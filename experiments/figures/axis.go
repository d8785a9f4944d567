package figures

import (
	"fmt"
	"math"

	"nines/experiments"
	"nines/experiments/internal/verdicts/method"
	"nines/experiments/run"
	"nines/experiments/stats"
	"nines/plots"
)

// factorOf is what values of a unit are multiplied by: shares are drawn in per
// cent. Times stay nanoseconds, and the figure chooses their unit.
func factorOf(u experiments.Unit) float64 {
	if u.Percent() {
		return 100
	}
	return 1
}

// axisUnit returns the same for all units whose values can share an axis.
func axisUnit(m experiments.Expression) experiments.Unit {
	switch u := m.Unit(); {
	case u.Percent():
		return u
	case u.Time():
		return experiments.Span
	}
	return experiments.Count
}

// estimate scales an interval of a unit; one that says nothing is none.
func estimate(i stats.Interval, u experiments.Unit, factor float64) plots.Estimate {
	if u.Percent() && !math.IsNaN(i.Value) {
		i = i.Within(0, 1)
	}
	return scaled(i, factor)
}

// scaled multiplies an interval, which may lie on either side of 0.
func scaled(i stats.Interval, factor float64) plots.Estimate {
	e := plots.Estimate{Value: i.Value * factor, Low: i.Low * factor, High: i.High * factor, N: int(i.N)}
	if math.IsInf(i.Value, 1) {
		return e // a bound
	}
	if math.IsInf(i.Low, 0) && math.IsInf(i.High, 0) {
		e.Low, e.High = math.NaN(), math.NaN()
	}
	return e
}

// axisOf returns what estimates of some measures of one scale are read from:
// logarithmic where equal factors tell them apart better than equal steps.
func axisOf(measures []experiments.Expression, all []plots.Estimate) plots.Axis {
	u := measures[0].Unit()
	axis := plots.Axis{Label: named(label(measures), u), Durations: u.Time()}
	least, most := ends(all, u)
	isWide := most >= least*wide || u == experiments.Between
	byNines := u.Percent() && u != experiments.Chance
	switch {
	case isWide && least > 0 && !byNines:
		axis.Scale = plots.Logarithmic
	case u.Percent() && most >= 50:
		axis.High = 100 // the wall that such shares are seen against
	}
	return axis
}

// ends returns the least and the largest of some estimates. Of what is only
// known to be longer than something, that counts; a chance of 0 is a bound, and
// has its place on every axis.
func ends(all []plots.Estimate, u experiments.Unit) (least, most float64) {
	least, most = math.Inf(1), math.Inf(-1)
	for _, e := range all {
		value := e.Value
		if math.IsInf(value, 1) {
			value = e.Low
		}
		if !math.IsNaN(value) && (value != 0 || u != experiments.Chance) {
			least, most = min(least, value), max(most, value)
		}
	}
	return least, most
}

// expressions returns the measures of those names that have a value somewhere.
func (a *artist) expressions(texts []string, points []int) (found []experiments.Expression) {
	for _, text := range texts {
		for _, point := range points {
			if m, ok := a.Variants[point].Metric(text); ok {
				found = append(found, m.Expression)
				break
			}
		}
	}
	return found
}

// methods says in short how the intervals were found.
func methods(all []method.Method) string {
	if words := method.Caption(all); words != "" {
		return fmt.Sprintf("%g%% confidence intervals: %s", 100*run.Confidence, method.Display(words))
	}
	return ""
}

// wide is the ratio of the largest to the smallest value from which on equal
// factors, not equal steps, tell the values apart.
const wide = 100
