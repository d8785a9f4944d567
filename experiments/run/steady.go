package run

import (
	"fmt"
	"math"
	"slices"
	"time"

	"nines/experiments"
	"nines/experiments/internal/verdicts/method"
	"nines/experiments/stats"
	"nines/sim"
	"nines/sim/words"
	"nines/workloads/measure"
)

// warmupsMin is how many times as long as a warm-up that was found a run should
// be. A cut chosen by the data takes bursts at the head for warm-up, and the
// estimate leans away from them.
const warmupsMin = 10

// steady puts an interval around a measure of steady runs: of one run by its
// batches; of several each is a sample, and it remains to be said in how many
// no steady state was found.
func (m *Metric) steady(s *experiments.Scenario, runs []Run) {
	series, ranks := s.Batches(m.Expression), s.Ranks(m.Expression)
	if series < 0 || m.Runs == 0 {
		return
	}
	if len(runs) == 1 && runs[0].Series != nil {
		m.batched(s.Window, runs[0].Series[series])
		if ranks >= 0 && m.beyond(runs[0].Series[ranks]) {
			m.Interval.High = math.Inf(1)
			m.Interval = m.Interval.With(m.Interval.How().Qualified("too few long ones for an upper end"))
		}
		return
	}
	if ranks >= 0 && m.Runs > 1 && !m.Exact {
		m.percentile(runs, ranks)
	} else if m.Expression.Unit() == experiments.Average {
		m.Interval = m.Interval.Positive()
	}
	lost, followed := 0, 0
	for _, r := range runs {
		if r.Series != nil {
			followed++
			if len(r.Series[series]) == 0 {
				lost++
			}
		}
	}
	if lost > 0 {
		m.Interval = m.Interval.With(m.Interval.How().Qualified(fmt.Sprintf("no steady state found in %d of %s", lost, words.Count(followed, "run"))))
	}
}

// percentile estimates a percentile over the values of all runs whose values are kept.
func (m *Metric) percentile(runs []Run, ranks int) {
	var all [][]stats.Bucket
	for _, r := range runs {
		if r.Series == nil {
			continue
		}
		var values []stats.Bucket
		for _, sample := range r.Series[ranks] {
			values = append(values, stats.Bucket{Value: time.Duration(sample.X), Count: sample.Num})
		}
		all = append(all, values)
	}
	share := float64(m.Expression.Args.Percentile("percentile")) / measure.ShareWhole
	m.Interval = stats.Percentile(all, share, m.confidence)
}

// beyond tells whether a percentile may lie beyond the longest value of a run, by the
// 3/n rule.
func (m *Metric) beyond(ranks []experiments.Sample) bool {
	longer := measure.ShareWhole - int64(m.Expression.Args.Percentile("percentile"))
	return len(ranks) > 0 && ranks[0].Den*longer < 3*measure.ShareWhole
}

// batched puts an interval around the value of a single run, by its batches.
// The value stays the run's own: only of a ratio do the batches average to it.
// A count or a total has no interval, nor has what is found in stretches of
// time, which batches cut in two; there the run speaks for itself alone.
func (m *Metric) batched(w experiments.Window, samples []experiments.Sample) {
	byRatio := m.Expression.Unit().Ratio() && !m.takes(experiments.ArgSpan)
	switch {
	case w.FindWarmup && len(samples) == 0:
		m.spread(0, math.Inf(1), math.Inf(1), method.None(method.Samples, "no steady state found: no interval"))
		return
	case !byRatio && !m.takes(experiments.ArgPercentile):
	case len(samples) < 2:
		m.spread(len(samples), math.Inf(1), math.Inf(1), method.None(method.Samples, fmt.Sprintf("a value in %d of %d batches: no interval", len(samples), w.Batches)))
	case byRatio:
		m.ratio(samples)
	default:
		m.sectioned(samples)
	}
	if w.FindWarmup {
		m.afterWarmup(w, sim.Time(samples[0].X).Sub(w.From))
	}
}

// takes tells whether the measure has an argument of a type.
func (m *Metric) takes(t experiments.ArgType) bool {
	return slices.ContainsFunc(m.Expression.Measure.Args, func(a experiments.Arg) bool { return a.Type == t })
}

// ratio estimates how far a quotient of counts may be off by the ratio of the
// batches' sums.
func (m *Metric) ratio(samples []experiments.Sample) {
	nums, dens := make([]float64, len(samples)), make([]float64, len(samples))
	for i, sample := range samples {
		nums[i], dens[i] = float64(sample.Num), float64(sample.Den)
	}
	i := stats.BatchRatio(nums, dens, len(samples), m.confidence)
	m.spread(len(samples), i.Value-i.Low, i.High-i.Value, inOneRun(i, "ratio of batches, jackknife of %d batches in 1 run, Student t"))
}

// sectioned estimates how far a percentile of the run may be off by those of
// its batches (Asmussen and Glynn, Stochastic Simulation, 2007, section III.5).
// Their mean is no percentile of the run: in a batch the extremes are rarer.
func (m *Metric) sectioned(samples []experiments.Sample) {
	values := make([]float64, len(samples))
	for i, sample := range samples {
		values[i] = float64(sample.Num)
	}
	i := stats.BatchMeans(values, len(values), m.confidence)
	half := max(i.High-i.Value, i.Value-i.Low)
	how := inOneRun(i, "sectioning, %d batches in 1 run, Student t")
	if !how.MayCoverLess {
		how = how.Doubted()
	}
	m.spread(len(samples), half, half, how)
}

// spread puts an interval around the value of the run, which is then one of
// many that the run might have had.
func (m *Metric) spread(batches int, below, above float64, how method.Method) {
	value := m.Interval.Value
	m.Exact = false
	m.Interval = stats.Interval{Value: value, Low: value - below, High: value + above, N: int64(batches)}.With(how)
	m.Interval = possible(m.Interval, m.Expression.Unit())
}

// inOneRun returns the method of an interval whose samples are the batches of one run. The format
// of its name takes their number.
func inOneRun(i stats.Interval, format string) method.Method {
	how := i.How()
	switch how.Lacks {
	case "":
		how.Name = fmt.Sprintf(format, i.N)
	case method.Variation:
		how.Name = fmt.Sprintf("batches as runs, no variation in %d batches of 1 run", i.N)
	}
	return how
}

// afterWarmup says how long the warm-up was that was found and left out.
func (m *Metric) afterWarmup(w experiments.Window, warmup time.Duration) {
	m.Interval = m.Interval.With(m.Interval.How().After("warm-up of " + sim.FormatDuration(warmup) + " dropped by MSER-5"))
	if warmupsMin*warmup > w.Length() {
		m.Interval = m.Interval.With(m.Interval.How().Qualified(fmt.Sprintf("run shorter than %d warm-ups", warmupsMin)).Doubted())
	}
}
