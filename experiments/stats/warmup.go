package stats

import "slices"

// mserBatch is the five of MSER-5.
const mserBatch = 5

// MSER5 finds how many values at the head of a series belong to its warm-up
// (White, Simulation 69, 1997; White, Cobb and Spratt, WSC 2000). Values are
// averaged by fives; the cut is where what remains estimates its own mean best,
// that is where the squares about it, divided by the square of their number, are
// least. It serves output of any distribution, and needs no parameter.
//
// Only the first half may be cut. If the least value lies at that limit, or
// there are fewer than ten values, ok is false: no steady state was found, the
// run is too short.
func MSER5(series []float64) (truncate int, ok bool) {
	means := batchMeans(series[:len(series)/mserBatch*mserBatch], len(series)/mserBatch)
	limit := len(means) / 2
	if limit == 0 {
		return 0, false
	}
	best, least := 0, 0.0
	mean, squares := 0.0, 0.0
	for cut := len(means) - 1; cut >= 0; cut-- {
		// From the back, one value more at a time (Welford 1962).
		remaining := float64(len(means) - cut)
		delta := means[cut] - mean
		mean += delta / remaining
		squares += float64(delta * (means[cut] - mean))
		if spread := squares / float64(remaining*remaining); cut == limit || cut < limit && spread <= least {
			best, least = cut, spread
		}
	}
	return best * mserBatch, best < limit
}

// Warmup is MSER5, but it cuts nothing from a series whose first batch lies within the
// range of those that would remain. MSER-5 alone takes any early burst for a warm-up.
// Then each run of a queue looks a little too fast, and more runs do not make up for it.
func Warmup(series []float64) (truncate int, ok bool) {
	truncate, ok = MSER5(series)
	if truncate == 0 {
		return 0, ok
	}
	first, rest := Sum(series[:mserBatch])/mserBatch, batchMeans(series[truncate:], (len(series)-truncate)/mserBatch)
	if slices.Min(rest) <= first && first <= slices.Max(rest) {
		return 0, ok
	}
	return truncate, ok
}
