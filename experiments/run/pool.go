package run

import (
	"cmp"
	"fmt"
	"math"

	"nines/experiments"
	"nines/experiments/internal/verdicts/method"
	"nines/experiments/stats"
	"nines/sim/words"
)

// intervals say how a study wants those of its numbers.
type intervals struct {
	bootstrap  bool // where there are not too many runs for it
	seed       uint64
	confidence float64
}

// bootstrapMax is how many runs are resampled: of more, the usual intervals are
// as good, and resampling would take longer than the runs.
const bootstrapMax = 1000

// sumUp pools the i-th measure of the runs.
func (how intervals) sumUp(m experiments.Expression, runs []Run, i int) Metric {
	how.confidence = cmp.Or(how.confidence, Confidence)
	metric := Metric{Expression: m, confidence: how.confidence}
	var having []experiments.Quantity
	for _, run := range runs {
		metric.gaps(run.Quantities[i])
		if q := run.Quantities[i]; q.Defined() {
			having = append(having, q)
			metric.count(q)
		}
	}
	metric.Runs = int64(len(having))
	metric.Exact = m.Unit().Repeats() && same(having)
	switch {
	case metric.Runs == 0:
		metric.Interval = stats.Interval{Value: math.NaN(), Low: math.NaN(), High: math.NaN()}.With(method.None(method.Data, "no run has a value"))
	case m.IsMeanLife():
		metric.Interval = stats.KaplanMeier(Lifetimes(having)...).Mean(how.confidence)
		metric.Outlasted = 0 // a mean may be shorter than all censored lives
	case m.Unit() == experiments.Recovery && m.Quantile() != 0.5: // a resample never reaches beyond the sample, but a tail does
		metric.Interval = metric.pooled(having)
	case how.bootstrap && !m.Unit().OfRuns() && metric.Runs <= bootstrapMax:
		metric.Interval = how.resampled(m.Unit(), having)
	default:
		metric.Interval = metric.pooled(having)
	}
	metric.Interval = possible(metric.Interval, m.Unit())
	return metric
}

// count adds the verdict of a run, its events and its spells.
func (m *Metric) count(q experiments.Quantity) {
	switch m.Expression.Unit() {
	case experiments.Chance:
		m.Affected += q.Num
	case experiments.Between:
		m.Affected += q.Den
	}
	for _, spell := range q.Spells {
		m.Spells++
		if !spell.Ended {
			if m.Censored++; m.Censored == 1 || float64(spell.Length) < m.Outlasted {
				m.Outlasted = float64(spell.Length)
			}
		}
	}
	switch q.Verdict {
	case experiments.Holds:
		m.Holds++
	case experiments.Violated:
		m.Violated++
	default:
		m.Undecided++
	}
}

// same tells whether all runs have one value.
func same(all []experiments.Quantity) bool {
	for _, q := range all {
		if !q.Equal(all[0]) {
			return false
		}
	}
	return true
}

// pooled estimates a measure in the way of its unit.
func (m *Metric) pooled(having []experiments.Quantity) stats.Interval {
	nums, dens := columns(having)
	switch unit := m.Expression.Unit(); {
	case unit == experiments.Judgement:
		return stats.Proportion(m.Violated, m.Holds+m.Violated, m.confidence)
	case unit == experiments.Chance:
		return chance(m.Affected, m.Runs, m.confidence)
	case unit == experiments.Between:
		return stats.MTBF(int64(stats.Sum(dens)), stats.Sum(nums), m.confidence)
	case unit == experiments.Recovery:
		return stats.KaplanMeier(Lifetimes(having)...).Quantile(m.Expression.Quantile(), m.confidence)
	case unit.Weighted():
		return stats.RatioOfSums(nums, dens, m.confidence)
	}
	return stats.Mean(nums, m.confidence)
}

// resampled estimates a measure by what it becomes when runs are drawn with
// replacement from those that there are.
func (how intervals) resampled(unit experiments.Unit, having []experiments.Quantity) stats.Interval {
	statistic := func(rows []int64) float64 {
		chosen := make([]experiments.Quantity, len(rows))
		for i, row := range rows {
			chosen[i] = having[row]
		}
		nums, dens := columns(chosen)
		switch {
		case unit == experiments.Recovery:
			return stats.KaplanMeier(Lifetimes(chosen)...).Time(0.5)
		case unit.Quotient() || unit.Weighted():
			return stats.Sum(nums) / stats.Sum(dens)
		}
		return stats.Sum(nums) / float64(len(nums))
	}
	return stats.Bootstrap{Seed: how.seed}.Estimate(int64(len(having)), statistic, how.confidence)
}

// columns are the numerators and denominators of some runs.
func columns(all []experiments.Quantity) (nums, dens []float64) {
	for _, q := range all {
		num, den := q.Parts()
		nums, dens = append(nums, num), append(dens, den)
	}
	return nums, dens
}

// Lifetimes are the spells of each run that has some, in nanoseconds.
func Lifetimes(all []experiments.Quantity) (runs [][]stats.Lifetime) {
	for _, q := range all {
		lifetimes := make([]stats.Lifetime, len(q.Spells))
		for i, spell := range q.Spells {
			lifetimes[i] = stats.Lifetime{Span: float64(spell.Length), Censored: !spell.Ended}
		}
		if len(lifetimes) > 0 {
			runs = append(runs, lifetimes)
		}
	}
	return runs
}

// affectedMin is from how many affected runs on the share of runs that are
// affected says more than that there are such.
const affectedMin = 5

// Few tells whether something happened in so few runs that its share of them says
// little more than that it happens.
func (m Metric) Few() bool {
	return m.Expression.Unit() == experiments.Chance && !m.Computed && m.Affected > 0 && m.Affected < affectedMin
}

// chance estimates how likely a run is to be affected.
func chance(affected, of int64, confidence float64) stats.Interval {
	i := stats.Proportion(affected, of, confidence)
	if affected > 0 && affected < affectedMin {
		i = i.With(i.How().Detailed(fmt.Sprintf("only %d of %s affected", affected, words.Count(of, "run"))))
	}
	return i
}
