package present

import (
	"cmp"
	"math"
	"slices"

	"nines/experiments/stats"
	"nines/experiments/year"
	"nines/sim/dist"
)

// crossings finds where neighbours lie on different sides of the goal. None leads across a gap.
func (a CurveAxis) crossings(points []YearPoint) (all []Crossing) {
	for k := 1; k < len(a.Places); k++ {
		if !points[k-1].estimated() || !points[k].estimated() || points[k-1].reaches() == points[k].reaches() {
			continue
		}
		good, bad := k, k-1
		if !points[k].reaches() {
			good, bad = bad, good
		}
		x := Crossing{After: k - 1, ReachedAbove: good == k}
		x.Value, _ = a.between(points, bad, good, func(e year.Estimate) float64 { return e.Value })
		x.Low = a.edge(points, bad, bad-good, func(e year.Estimate) float64 { return e.Low })
		x.High = a.edge(points, good, good-bad, func(e year.Estimate) float64 { return e.High })
		if x.High != nil && (*x.High < x.Value) == x.ReachedAbove { // the edges may bend otherwise than the estimates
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

// interpolates tells whether a crossing can lie between two values of the axis.
func (a CurveAxis) interpolates() bool { return !a.counts() && len(a.Places) > 2 }

// edge walks away from a crossing for as long as the estimates stay on their side of the goal. It
// returns from where on one end of their intervals does so, too.
func (a CurveAxis) edge(points []YearPoint, from, step int, end func(year.Estimate) float64) (at *float64) {
	side := points[from].reaches()
	for k := from; k >= 0 && k < len(points) && points[k].Result != nil && points[k].reaches() == side; k += step {
		switch {
		case (end(points[k].bad()) <= points[k].Budget) != side:
			at = nil
		case at == nil:
			_, bound := a.between(points, k-step, k, end)
			at = &bound
		}
	}
	return at
}

// between interpolates where some minutes equal the budget, between two neighbours. The shape of the
// curve is not known there, so the crossing may be as far towards the second as bound.
func (a CurveAxis) between(points []YearPoint, from, to int, of func(year.Estimate) float64) (at, bound float64) {
	x, y, budget := a.Places, func(k int) float64 { return of(points[k].bad()) }, points[to].Budget
	switch {
	case a.counts() && y(to) > budget:
		return x[from], x[from] // of two counts, the crossing is the one within the budget
	case a.counts(), (y(from) <= budget) == (y(to) <= budget):
		return x[to], x[to]
	}
	within := func(v float64) float64 { return stats.Round(max(x[min(from, to)], min(v, x[max(from, to)]))) }
	outer := slices.DeleteFunc([][2]int{{from, 2*from - to}, {to, 2*to - from}}, func(pair [2]int) bool {
		return pair[1] < 0 || pair[1] >= len(points) || !points[pair[1]].estimated()
	})
	if len(outer) == 0 { // nothing tells how the curve bends
		return x[to], x[to]
	}

	// One risk costs a power of its rate or its repair time. A third point must confirm that power.
	power := func(i, j int) float64 { return dist.Log(y(j)/y(i)) / dist.Log(x[j]/x[i]) }
	byPower := func(i, j int) float64 { return within(x[i] * dist.Exp(dist.Log(budget/y(i))/power(i, j))) }
	var confirmed []float64
	for _, pair := range outer {
		i, j := pair[0], pair[1]
		if min(x[from], x[to], x[j], y(from), y(to), y(j)) > 0 && math.Abs(power(i, j)/power(from, to)-1) < 0.2 {
			confirmed = append(confirmed, byPower(i, j))
		}
	}
	if confirmed != nil {
		at = byPower(from, to)
		return at, nearest(x[to], at, nearest(at, confirmed...))
	}

	// A curve that bends one way lies between its chord and the secants beside it. One that falls
	// is taken over 1/x, in which the cost of a lifetime is straight.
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
		return within(t(t(x[i]) + float64(part*(t(x[other])-t(x[i])))))
	}
	chord := bySecant(from, to)
	one, last := bySecant(outer[0][0], outer[0][1]), bySecant(outer[len(outer)-1][0], outer[len(outer)-1][1])
	if bound = nearest(x[to], chord, one, last); (one < chord) == (last < chord) {
		bound = nearest(x[to], chord, nearest(chord, one, last))
	}
	return bound, bound
}

func nearest(to float64, values ...float64) float64 {
	return slices.MinFunc(values, func(a, b float64) int { return cmp.Compare(math.Abs(a-to), math.Abs(b-to)) })
}
