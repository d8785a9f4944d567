package trial

import (
	"math"
)

// window is how the requests went that were sent in a span of time.
type window struct {
	offered, bad     float64
	latency, squares float64 // sums over the requests
	again, badAgain  float64 // requests of users who have failed before, since the last change
}

func (w window) share() float64 { return w.bad / max(1, w.offered) }

func (w window) plus(other window) window {
	return window{w.offered + other.offered, w.bad + other.bad, w.latency + other.latency, w.squares + other.squares, w.again + other.again, w.badAgain + other.badAgain}
}

// worse tells whether more requests failed than in another window, by more than chance and
// a tenth.
func (w window) worse(other window) bool {
	pooled := (w.bad + other.bad) / max(1, w.offered+other.offered)
	deviation := math.Sqrt(pooled * (1 - pooled) * (1/max(1, w.offered) + 1/max(1, other.offered)))
	return float64(0.9*w.share())-other.share() > 3*deviation
}

// like tells whether nothing has changed between two windows. Latency shows a queue that
// grows or shrinks before any request fails.
func (w window) like(other window) bool {
	a, varianceA := w.meanLatency()
	b, varianceB := other.meanLatency()
	return !w.worse(other) && !other.worse(w) && math.Abs(a-b) <= float64(0.1*max(a, b))+float64(4*math.Sqrt(varianceA+varianceB))
}

func (w window) meanLatency() (mean, variance float64) {
	n := max(1, w.offered)
	mean = w.latency / n
	return mean, max(0, w.squares/n-float64(mean*mean)) / n
}

// persists tells whether users who have failed go on failing as often as others. Otherwise
// each may fail only until it has found another machine.
func (w window) persists() bool {
	return w.again >= 50 && w.badAgain/w.again >= float64(0.8*w.share())
}
