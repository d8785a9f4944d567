package answer

import (
	"cmp"
	"math"
	"slices"

	"nines/experiments/stats"
	"nines/experiments/year"
	"nines/sim/dist"
)

// This file finds the axis values at which yearly downtime equals the error budget (Budget). A point is one
// configuration of the sweep. The Places of an axis are the numeric positions of its values, and nil for
// categories.

// Crossings returns a Crossing for each pair of adjacent configurations on different sides of the goal.
// Both must have an estimate, so no crossing spans a gap.
func (a CurveAxis) Crossings(points []YearPoint) (all []Crossing) {
	for k := 1; k < len(a.Places); k++ {
		bothEstimated := points[k-1].Estimated() && points[k].Estimated()
		if !bothEstimated || points[k-1].EstimateMeetsGoal() == points[k].EstimateMeetsGoal() {
			continue
		}
		good, bad := k, k-1
		if !points[k].EstimateMeetsGoal() {
			good, bad = bad, good
		}
		x := Crossing{After: k - 1, ReachedAbove: good == k}
		x.Value, _ = a.between(points, bad, good, func(e year.Estimate) float64 { return e.Value })
		x.Low = a.edge(points, bad, bad-good, func(e year.Estimate) float64 { return e.Low })
		x.High = a.edge(points, good, good-bad, func(e year.Estimate) float64 { return e.High })
		// The bounds may curve differently from the estimates. Keep Value inside its interval.
		if x.High != nil && (*x.High < x.Value) == x.ReachedAbove {
			x.High = new(x.Value)
		}
		if x.Low != nil && (*x.Low > x.Value) == x.ReachedAbove {
			x.Low = new(x.Value)
		}
		if !x.ReachedAbove {
			x.Low, x.High = x.High, x.Low
		}
		all = append(all, x)
	}
	return all
}

// Interpolates tells whether a crossing can lie between two values of the axis.
func (a CurveAxis) Interpolates() bool { return !a.IsCount() && len(a.Places) > 2 }

// edge finds one end of a crossing's confidence interval. It walks from index from in direction step, away
// from the crossing, while the estimates stay on the same side of the goal. It returns the position beyond
// which the bound that end selects stays on that side too, or nil if there is none.
func (a CurveAxis) edge(points []YearPoint, from, step int, end func(year.Estimate) float64) (at *float64) {
	side := points[from].EstimateMeetsGoal()
	onSameSide := func(k int) bool {
		return k >= 0 && k < len(points) && points[k].Result != nil && points[k].EstimateMeetsGoal() == side
	}
	for k := from; onSameSide(k); k += step {
		switch {
		case (end(points[k].Downtime()) <= points[k].Budget) != side:
			at = nil
		case at == nil:
			_, bound := a.between(points, k-step, k, end)
			at = &bound
		}
	}
	return at
}

// between interpolates the position at which the minutes selected by of equal the error budget, between
// the adjacent indexes from and to. The curve's shape is unknown there, so it also returns bound: the
// farthest towards to that the crossing could be.
func (a CurveAxis) between(points []YearPoint, from, to int, of func(year.Estimate) float64) (at, bound float64) {
	x, budget := a.Places, points[to].Budget
	y := func(k int) float64 { return of(points[k].Downtime()) }
	switch {
	case a.IsCount() && y(to) > budget:
		return x[from], x[from] // of two counts, the crossing is the one within the budget
	case a.IsCount(), (y(from) <= budget) == (y(to) <= budget):
		return x[to], x[to]
	}
	clamp := func(v float64) float64 { return stats.Round(max(x[min(from, to)], min(v, x[max(from, to)]))) }
	// outer has the segments on either side of this one, each as {shared index, outer index}.
	outer := slices.DeleteFunc([][2]int{{from, 2*from - to}, {to, 2*to - from}}, func(pair [2]int) bool {
		return pair[1] < 0 || pair[1] >= len(points) || !points[pair[1]].Estimated()
	})
	if len(outer) == 0 { // nothing tells how the curve bends
		return x[to], x[to]
	}

	// The downtime of a single fault follows a power law in its rate or repair time. Interpolate that
	// way if an outer segment has about the same exponent.
	const exponentTolerance = 0.2 // heuristic
	power := func(i, j int) float64 { return dist.Log(y(j)/y(i)) / dist.Log(x[j]/x[i]) }
	byPower := func(i, j int) float64 { return clamp(x[i] * dist.Exp(dist.Log(budget/y(i))/power(i, j))) }
	var confirmed []float64
	for _, pair := range outer {
		i, j := pair[0], pair[1]
		hasLogarithms := min(x[from], x[to], x[j], y(from), y(to), y(j)) > 0
		if hasLogarithms && math.Abs(power(i, j)/power(from, to)-1) < exponentTolerance {
			confirmed = append(confirmed, byPower(i, j))
		}
	}
	if confirmed != nil {
		at = byPower(from, to)
		return at, nearest(x[to], at, nearest(at, confirmed...))
	}

	// Otherwise assume that the curve is convex or concave, so that it lies between its chord and the
	// extensions of the outer segments. A falling curve is transformed to 1/x, because downtime is
	// about linear in 1/MTTF.
	t := func(v float64) float64 { return v }
	if (y(to) < y(from)) == (to > from) && x[0] > 0 {
		t = func(v float64) float64 { return 1 / v }
	}
	slope := func(i, j int) float64 { return (y(j) - y(i)) / (t(x[j]) - t(x[i])) }
	bySecant := func(i, j int) float64 {
		other, part := from+to-i, 1.0 // a secant that leads away bounds nothing
		if slope(i, j)/slope(from, to) > 0 {
			part = min(1, (budget-y(i))/slope(i, j)/(t(x[other])-t(x[i])))
		}
		return clamp(t(t(x[i]) + float64(part*(t(x[other])-t(x[i])))))
	}
	chord := bySecant(from, to)
	one, last := bySecant(outer[0][0], outer[0][1]), bySecant(outer[len(outer)-1][0], outer[len(outer)-1][1])
	bound = nearest(x[to], chord, one, last)
	if (one < chord) == (last < chord) {
		bound = nearest(x[to], chord, nearest(chord, one, last))
	}
	return bound, bound
}

// nearest returns the value closest to to. There must be at least one.
func nearest(to float64, values ...float64) float64 {
	return slices.MinFunc(values, func(a, b float64) int { return cmp.Compare(math.Abs(a-to), math.Abs(b-to)) })
}
