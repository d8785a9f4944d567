package steady

import "math"

// Window is how the requests went that were sent in a span of time.
type Window struct {
	Offered, Bad     float64
	Latency, Squares float64 // sums over the requests
	Again, BadAgain  float64 // requests of users who have failed before, since the last change
}

// Share returns that of the requests which failed.
func (w Window) Share() float64 { return w.Bad / max(1, w.Offered) }

// Plus returns the requests of both.
func (w Window) Plus(other Window) Window {
	return Window{
		Offered: w.Offered + other.Offered, Bad: w.Bad + other.Bad,
		Latency: w.Latency + other.Latency, Squares: w.Squares + other.Squares,
		Again: w.Again + other.Again, BadAgain: w.BadAgain + other.BadAgain,
	}
}

// sameWithin is the share by which two windows of one state may differ on top of chance. Requests
// are not independent, so without it large windows would hardly ever be alike.
const sameWithin = 0.1

// latencyErrors is by how many standard errors two mean latencies may differ by chance. It is more
// than for shares, because latencies have long tails.
const latencyErrors = 4

// Worse tells whether clearly more requests failed than in another window.
func (w Window) Worse(other Window) bool {
	const deviations = 3 // a trial compares many windows, so chance would often exceed two
	pooled := (w.Bad + other.Bad) / max(1, w.Offered+other.Offered)
	deviation := math.Sqrt(pooled * (1 - pooled) * (1/max(1, w.Offered) + 1/max(1, other.Offered)))
	return float64((1-sameWithin)*w.Share())-other.Share() > deviations*deviation
}

// Like tells whether nothing has changed between two windows. Latency shows a queue that
// grows or shrinks before any request fails.
func (w Window) Like(other Window) bool {
	a, varianceA := w.MeanLatency()
	b, varianceB := other.MeanLatency()
	return !w.Worse(other) && !other.Worse(w) && math.Abs(a-b) <= float64(sameWithin*max(a, b))+float64(latencyErrors*math.Sqrt(varianceA+varianceB))
}

// MeanLatency returns it in seconds, with the variance of that mean.
func (w Window) MeanLatency() (mean, variance float64) {
	n := max(1, w.Offered)
	mean = w.Latency / n
	return mean, max(0, w.Squares/n-float64(mean*mean)) / n
}

// undiminished is how much of a share of failures must be left if they are to count as lasting.
// The rest is room for chance.
const undiminished = 0.8

// persists tells whether users who have failed go on failing as often as others. Otherwise
// each may fail only until it has found another machine.
func (w Window) persists() bool {
	const enough = 50 // requests, which tell a share to about 7%
	return w.Again >= enough && w.BadAgain/w.Again >= float64(undiminished*w.Share())
}

// Baseline is how requests go without a fault.
type Baseline struct {
	Usual  Window // in this run, just before its first fault
	Normal Window // in the survey, at the peak of the load
}

// Fails tells whether more requests have failed in a window than do without a fault.
func (b Baseline) Fails(seen Window) bool { return seen.Worse(b.Usual) && seen.Worse(b.Normal) }
