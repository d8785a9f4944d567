package experiments

import (
	"time"

	"nines/experiments/stats"
	"nines/sim"
)

// A steady run is measured in its steady state: what comes before, the warm-up,
// is left out. Where the scenario does not say how long that is, MSER-5 finds it
// for each measure by itself, from the measure over time.

// slots is in how many parts a run is divided to find its warm-up; MSER-5
// averages them by fives.
const slots, warmupStep = 300, 5

// Evaluate computes a measure of one run: of a steady one, after its warm-up.
func (s *Scenario) Evaluate(e Expression, o *Observation) Quantity {
	if !s.Window.FindWarmup || !e.followed() {
		return e.Evaluate(o)
	}
	from, _ := e.warmup(o)
	return e.Evaluate(o.During(from, s.Window.To))
}

// followed tells whether a measure can be followed through a run.
func (e Expression) followed() bool { return e.Unit() != Judgement && !e.Measure.Whole }

// warmup returns when the steady state of a measure begins; ok is false if it
// was not found in the first half of the run. A part in which the measure has
// no value counts as the one before.
func (e Expression) warmup(o *Observation) (from sim.Time, ok bool) {
	window := o.Scenario.Window
	if !window.FindWarmup {
		return window.From, true
	}
	series := make([]float64, 0, slots)
	for i := range int64(slots) {
		value := 0.0
		if len(series) > 0 {
			value = series[len(series)-1]
		}
		q := e.Evaluate(o.During(window.part(window.From, i, slots), window.part(window.From, i+1, slots)))
		switch {
		case !q.Defined():
		case q.Unit.Ratio():
			value = float64(q.Num) / float64(q.Den)
		default:
			value = float64(q.Num)
		}
		series = append(series, value)
	}
	cut, ok := stats.Warmup(series)
	return window.part(window.From, int64(cut), slots), ok
}

// part returns when part i of n begins, of what is left of the window from an
// instant on.
func (w Window) part(from sim.Time, i, n int64) sim.Time {
	length := w.To.Sub(from)
	whole, rest := int64(length)/n, int64(length)%n
	return from.Add(time.Duration(whole*i + rest*i/n))
}

// batches computes a measure in equal parts of the steady state: nothing if
// there is none. A part in which the measure has no value has no sample.
func (s Series) batches(o *Observation) (samples []Sample) {
	from, ok := s.Expression.warmup(o)
	if !ok {
		return nil
	}
	window := o.Scenario.Window
	for i := range s.Batches {
		begin := window.part(from, i, s.Batches)
		q := s.Expression.Evaluate(o.During(begin, window.part(from, i+1, s.Batches)))
		if q.Defined() {
			samples = append(samples, newSample(begin, q))
		}
	}
	return samples
}

// rankedFinely is how many groups of neighbours there are at least on either side of
// any value: the share of what is longer is known to a few per cent of itself.
const rankedFinely = 20

// ranks keeps the values of the steady state, in ascending order and groups of
// neighbours, each at its middle. The groups become smaller toward the ends, where a
// single value counts.
func (e Expression) ranks(o *Observation) (samples []Sample) {
	from, _ := e.warmup(o)
	part := o.During(from, o.Scenario.Window.To)
	var count int64
	var ranked func(int64) time.Duration
	if o.Gathered && e.Measure.Summed != nil {
		sum := e.Measure.Summed(part, e.Args)
		count, ranked = sum.Count, sum.ranked
	} else {
		values := e.Measure.Values(part, e.Args)
		count, ranked = int64(len(values)), func(i int64) time.Duration { return values[i] }
	}
	for at := int64(0); at < count; {
		size := max(1, min(at, count-at)/rankedFinely)
		samples = append(samples, Sample{X: int64(ranked(at + size/2)), Num: size, Den: count})
		at += size
	}
	return samples
}
