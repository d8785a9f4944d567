package fates

import (
	"slices"
	"time"

	"nines/experiments"
	"nines/workloads/measure"
)

// This file measures durations when some work never finishes. A Quantity is the value of a measure in
// one run. Its Open counts the unfinished operations that could still raise it. The unit Span is a
// single duration, and Average is a mean of Den durations.

// Waited returns the durations of finished work and the ages of work that is unfinished at the end
// of the run, in any order. Measuring only finished work would look best just when all work has
// stopped.
type Waited func(*experiments.Observation, experiments.Arguments) (took, ages []time.Duration)

// Values is the Measure.Values of such times. Waiting work counts with its age.
func (w Waited) Values(o *experiments.Observation, args experiments.Arguments) []time.Duration {
	all, ages := w(o, args)
	all = append(all, ages...)
	slices.Sort(all)
	return all
}

// Evaluate returns the mean or a percentile. Waiting work ranks behind all that has ended. If the
// value depends on how much longer it waits, it counts with its age, and the quantity is Open.
func (w Waited) Evaluate(o *experiments.Observation, args experiments.Arguments) experiments.Quantity {
	took, ages := w(o, args)
	all := append(took, ages...)
	n := int64(len(all))
	open := OpenAmong(int64(len(ages)), n, args)
	if args["percentile"] == "" {
		var whole, rest int64 // a sum of long times may overflow
		for _, span := range all {
			whole, rest = whole+int64(span)/n, rest+int64(span)%n
		}
		return experiments.Quantity{Unit: experiments.Average, Num: whole + rest/max(1, n), Den: n, Missing: n == 0, Open: open}
	}
	if n == 0 {
		return experiments.Quantity{Unit: experiments.Span, Missing: true}
	}
	if open == 0 {
		all = all[:len(took)]
	}
	slices.Sort(all)
	return experiments.Quantity{Unit: experiments.Span, Num: int64(all[rank(n, args)-1]), Open: open}
}

// OpenAmong returns the Quantity.Open of a mean or percentile of n durations, of which waiting are
// unfinished. It is 0 if they are too few to affect the percentile.
func OpenAmong(waiting, n int64, args experiments.Arguments) int64 {
	if args["percentile"] != "" && rank(n, args) <= n-waiting {
		return 0
	}
	return waiting
}

// rank returns the place of a percentile among n values, from 1.
func rank(n int64, args experiments.Arguments) int64 {
	return max(1, (args.Percentile("percentile")*n+measure.ShareWhole-1)/measure.ShareWhole) // fixed point: ShareWhole is 100%
}

// WaitedDoc explains a measure of Waited times.
const WaitedDoc = "Work that is unfinished when the run ends ranks as slower than all finished work. If that affects the result, its age at the end of the run is used. The result is then only a lower bound, so it cannot satisfy an expectation that sets an upper limit."
