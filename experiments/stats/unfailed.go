package stats

import "nines/sim/words"

// Unfailed is the unavailability of which nothing was seen in n replications.
// With confidence, at most about 3/n of all runs have a failure; and since no
// run is unavailable for more than its whole, the mean is at most that. The
// bound is loose, and nothing tighter is known.
func Unfailed(n int64, confidence float64) Interval {
	return Interval{High: AtMost(0, n, confidence), N: n}.With(noData("no failure in " + words.Count(n, "run") + ": at most 3/n"))
}
