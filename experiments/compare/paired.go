package compare

import (
	"fmt"
	"math"
	"slices"

	"nines/experiments"
	"nines/experiments/run"
	"nines/experiments/stats"
	"nines/sim/dist"
)

// Metrics compares two metrics of one measure by Computed, Paired or Unpaired, as befits them.
// first and second are what their runs have. Of percentiles that long runs have gathered, only
// that part of a difference is tested which their resolution cannot explain.
func Metrics(a, b run.Metric, first, second []experiments.Quantity, paired bool) stats.Comparison {
	if a.Computed || b.Computed {
		return Computed(a, b)
	}
	if a.Expression.IsMeanLife() {
		return meanLives(a.Interval, b.Interval, first, second, paired)
	}
	test := Unpaired
	if paired {
		test = Paired
	}
	c, blur := test(a.Expression, first, second), blurOf(a, b)
	d := &c.Difference
	if blur == 0 || math.IsNaN(d.Value) {
		return c
	}
	if math.Abs(d.Value) > blur {
		nearer := slices.Clone(second)
		for i := range nearer {
			nearer[i].Num -= int64(math.Copysign(blur, d.Value))
		}
		c.P = test(a.Expression, first, nearer).P
	} else if !math.IsNaN(c.P) {
		c.P = 1
	}
	c.Adjusted, d.Low, d.High = c.P, stats.Round(d.Low-blur), stats.Round(d.High+blur)
	*d = d.With(d.How().Qualified(fmt.Sprintf("of percentiles within %g%%", 100*max(a.Resolution, b.Resolution))))
	return c
}

// blurOf returns by how much two metrics may differ for their resolution alone.
func blurOf(a, b run.Metric) (blur float64) {
	for _, m := range []run.Metric{a, b} {
		if m.Resolution > 0 {
			blur += float64(m.Resolution * m.Interval.Value)
		}
	}
	return blur
}

// Paired compares a measure, second minus first, in runs that met the same
// weather: entry i of both is of one world. Shares are pooled; of other
// measures the worlds count in which both have a value. Of a judgement the
// difference is that of the shares of violated runs, of a chance that of the
// affected ones, and P is McNemar's. What happens in runs is pooled over them,
// which leaves no pairs.
func Paired(m experiments.Expression, first, second []experiments.Quantity) stats.Comparison {
	if m.IsMeanLife() {
		return meanLives(meanLife(first), meanLife(second), first, second, true)
	}
	unit := unitOf(first)
	if c, ok := happenings(unit, m.Quantile(), first, second); ok {
		return c
	}
	var a, b stats.Share
	for i := range first {
		if unit.Weighted() || counts(first[i]) && counts(second[i]) {
			a, b = with(a, first[i]), with(b, second[i])
		}
	}
	if unit.Weighted() {
		return stats.PairedRatios(a, b, run.Confidence)
	}
	c := stats.Paired(a.Numerators, b.Numerators, run.Confidence)
	if unit.OfRuns() {
		c.P = stats.McNemar(onlyOne(a.Numerators, b.Numerators))
		c.Adjusted = c.P
	}
	return c
}

// Computed compares two metrics of which at least one is not from the runs: mean times
// between failures by their quotient, and all others by their difference.
func Computed(first, second run.Metric) stats.Comparison {
	apart := stats.Apart(first.Interval, second.Interval, run.Confidence)
	unit := first.Expression.Unit()
	hasLogarithms := unit == experiments.Between || first.Interval.Low > 0 && second.Interval.Low > 0
	if unit == experiments.Chance || !hasLogarithms {
		return apart
	}
	through := func(f func(float64) float64, i stats.Interval) stats.Interval {
		i.Value, i.Low, i.High = f(i.Value), f(i.Low), f(i.High)
		return i
	}
	c := stats.Apart(through(dist.Log, first.Interval), through(dist.Log, second.Interval), run.Confidence)
	c.Difference = through(dist.Exp, c.Difference)
	if unit != experiments.Between { // intervals that span decades are tested by their logarithms
		c.Difference = apart.Difference
	}
	return c
}

// onlyOne counts the worlds in which one of two designs has a property, and the
// other has not.
func onlyOne(a, b []float64) (onlyFirst, onlySecond int64) {
	for i := range a {
		switch {
		case a[i] > b[i]:
			onlyFirst++
		case a[i] < b[i]:
			onlySecond++
		}
	}
	return onlyFirst, onlySecond
}

// Unpaired compares a measure in runs that have nothing to do with each other.
// Of a judgement or a chance, P is Fisher's.
func Unpaired(m experiments.Expression, first, second []experiments.Quantity) stats.Comparison {
	if m.IsMeanLife() {
		return meanLives(meanLife(first), meanLife(second), first, second, false)
	}
	unit := unitOf(first)
	if c, ok := happenings(unit, m.Quantile(), first, second); ok {
		return c
	}
	a, b := column(first), column(second)
	if unit.Weighted() {
		return stats.UnpairedRatios(a, b, run.Confidence)
	}
	c := stats.Unpaired(a.Numerators, b.Numerators, run.Confidence)
	if unit.OfRuns() {
		c.P = stats.Fisher(int64(stats.Sum(a.Numerators)), int64(len(a.Numerators)), int64(stats.Sum(b.Numerators)), int64(len(b.Numerators)))
		c.Adjusted = c.P
	}
	return c
}

// happenings compares what is pooled over all runs: mean times between
// failures, by their quotient, and quantiles of recoveries.
func happenings(unit experiments.Unit, quantile float64, first, second []experiments.Quantity) (c stats.Comparison, ok bool) {
	switch unit {
	case experiments.Between:
		return stats.RatioOfMTBF(exposed(first), exposed(second), run.Confidence), true
	case experiments.Recovery:
		a, b := survival(first), survival(second)
		if quantile != 0.5 {
			return stats.Quantiles(a, b, quantile, run.Confidence), true
		}
		return stats.Medians(a, b, run.Confidence), true
	}
	return c, false
}

// exposed adds up how often something happened, and how long it might have.
func exposed(all []experiments.Quantity) (sum stats.Exposed) {
	for _, q := range all {
		sum.Events += q.Den
		sum.Exposure += float64(q.Num)
	}
	return sum
}

// unitOf is what all quantities of a measure are in.
func unitOf(all []experiments.Quantity) (u experiments.Unit) {
	if len(all) > 0 {
		u = all[0].Unit
	}
	return u
}

// counts tells whether a run says anything of a measure.
func counts(q experiments.Quantity) bool {
	if q.Unit == experiments.Judgement {
		return q.Verdict != experiments.Undecided
	}
	return q.Defined()
}

// with adds a run to a column; of judgements, 1 is a violated one.
func with(s stats.Share, q experiments.Quantity) stats.Share {
	num, den := q.Parts()
	if q.Unit == experiments.Judgement {
		num = 0
		if q.Verdict == experiments.Violated {
			num = 1
		}
	}
	return stats.Share{Numerators: append(s.Numerators, num), Denominators: append(s.Denominators, den)}
}

// column returns the runs that say anything.
func column(all []experiments.Quantity) (s stats.Share) {
	for _, q := range all {
		if q.Unit.Weighted() || counts(q) {
			s = with(s, q)
		}
	}
	return s
}
