package stats

import (
	"cmp"
	"math"
	"slices"

	"nines/sim/dist"
)

// Percentile estimates what a share of all values does not exceed, where each run
// holds some of them, in ascending order. The values of all runs are pooled. A short
// run often misses the long ones, so the mean of the runs' own percentiles is wrong.
//
// The interval is Woodruff's (JASA 47, 1952). The jackknife over runs tells how far the
// share of values below the estimate may be off, and the values at the ends of that are
// the ends of the interval. It has no upper end if that would be beyond the longest value.
func Percentile(runs [][]Bucket, share, confidence float64) Interval {
	all := slices.Concat(runs...)
	slices.SortFunc(all, func(a, b Bucket) int { return cmp.Compare(a.Value, b.Value) })
	total := float64(counted(all))
	at := func(share float64) float64 {
		rank := dist.Saturate(math.Ceil(Round(share * total)))
		for _, b := range all {
			if rank -= b.Count; rank <= 0 {
				return float64(b.Value)
			}
		}
		return math.Inf(1)
	}
	value := at(share)
	below, whole := make([]float64, len(runs)), make([]float64, len(runs))
	for i, run := range runs {
		end := slices.IndexFunc(run, func(b Bucket) bool { return float64(b.Value) > value })
		if end < 0 {
			end = len(run)
		}
		below[i], whole[i] = float64(counted(run[:end])), float64(counted(run))
	}
	_, without := ratio(below, whole, confidence)
	if without == nil {
		return unknown(value, int64(len(runs)), noInterval("too few values"))
	}
	shares := jackknife(share, without).studentized(confidence, "pooled percentile, jackknife")
	i := Interval{Value: value, High: math.Inf(1), N: shares.N}.With(shares.How())
	if Round(shares.Low*total) > 0 {
		i.Low = at(shares.Low)
	}
	if Round((1-shares.High)*total) >= 1 {
		i.High = at(shares.High)
	} else {
		i = i.With(i.How().Qualified("too few long ones for an upper end"))
	}
	return i
}

// counted is how many values some buckets hold.
func counted(buckets []Bucket) (n int64) {
	for _, b := range buckets {
		n += b.Count
	}
	return n
}
