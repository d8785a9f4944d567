package stats

import (
	"fmt"
	"math"
)

// Median is the time by which half have ended, without an interval: +Inf if
// that was not seen, and nothing if there are no lifetimes.
//
// Deprecated: Use [Survival.Quantile].
func (s *Survival) Median() float64 { return s.Quantile(0.5, 0.95).Value }

// Nines turns an interval of unavailability into nines, -log10: 0.001 is three.
// Only the ends are transformed, after the averaging, for the mean of nines is
// not the nines of the mean: one perfect run would make it infinite.
//
// Deprecated: Draw shares on the axis plots.Nines.
func (i Interval) Nines() Interval {
	i.Value, i.Low, i.High = nines(i.Value), nines(i.High), nines(i.Low)
	return i
}

// nines is -log10 of a share; nothing at all is infinitely many nines.
func nines(unavailability float64) float64 {
	if unavailability <= 0 {
		return math.Inf(1)
	}
	return Round(-math.Log10(unavailability)) //nines:allow float rounded to nine digits at once
}

// NinesPoint is what an axis of nines shows of an unavailability: a point with
// its interval, or, if no failure was seen, only that it lies above Low, an open
// triangle.
//
// Deprecated: Draw shares on the axis plots.Nines.
type NinesPoint struct {
	Interval      // in nines
	Open     bool // Value and High are +Inf: nobody knows how far up
}

// NinesOf turns a mean unavailability into nines for a figure. One of exactly
// zero is no infinity of nines, but the bound of Unfailed; one whose interval
// merely reaches zero has an open upper end.
//
// Deprecated: Draw shares on the axis plots.Nines.
func NinesOf(unavailability Interval, confidence float64) NinesPoint {
	u := unavailability.Within(0, 1)
	if u.Value == 0 && u.N > 0 {
		bound := Unfailed(u.N, confidence)
		return NinesPoint{Interval: bound.Nines(), Open: true}
	}
	return NinesPoint{Interval: u.Nines()}
}

// RareEvent describes what most replications are spared: how likely it is to
// happen in a run at all, and how large it is when it does. One average over
// all runs would hide both behind its many zeros.
//
// Deprecated: Use [Proportion] and [Mean].
type RareEvent struct {
	Probability Interval // that a run is affected
	Size        Interval // mean over the affected runs
}

// Rare splits samples, one per replication, into those that are zero and those
// that are not. With fewer than five affected runs Size has no interval.
//
// Deprecated: Use [Proportion] and [Mean].
func Rare(samples []float64, confidence float64) RareEvent {
	var affected []float64
	for _, x := range samples {
		if x != 0 {
			affected = append(affected, x)
		}
	}
	n := int64(len(affected))
	e := RareEvent{
		Probability: Proportion(n, int64(len(samples)), confidence),
		Size:        Mean(affected, confidence),
	}
	if n < 5 {
		e.Size = unknown(e.Size.Value, n, noInterval(fmt.Sprintf("only %d of %d runs affected", n, len(samples))))
	}
	return e
}

// Steady estimates the mean of a steady run from its series: what MSER5 calls
// warm-up is dropped, the rest goes to BatchMeans. Without a steady state there
// is no interval.
//
// Deprecated: Use [MSER5] and [BatchMeans].
func Steady(series []float64, batches int, confidence float64) Interval {
	cut, ok := MSER5(series)
	i := BatchMeans(series[cut:], batches, confidence)
	if !ok {
		return unknown(i.Value, i.N, noInterval(fmt.Sprintf("no steady state found in %d values", len(series))))
	}
	i = i.With(i.How().After(fmt.Sprintf("warm-up of %d of %d dropped by MSER-5", cut, len(series))))
	if warmupsMin*cut > len(series) {
		i = i.With(i.How().Qualified(fmt.Sprintf("run shorter than %d warm-ups", warmupsMin)).Doubted())
	}
	return i
}

// warmupsMin is how many times as long as its warm-up a run should be.
const warmupsMin = 10
