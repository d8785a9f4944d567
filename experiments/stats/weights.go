package stats

import (
	"fmt"
	"math"

	"nines/experiments/internal/verdicts/method"
	"nines/sim/dist"
)

// Weights sums up the independent samples of importance sampling. The zero value has
// none.
type Weights struct {
	n                     int64
	sum, squares, largest float64
}

// weightMax is the largest share of the sum that one sample may hold. Above it, the
// samples that matter have hardly been seen, and the variance says nothing.
const weightMax = 0.1

// Add adds a sample.
func (w *Weights) Add(x float64) {
	w.n++
	w.sum += x
	w.squares += float64(x * x)
	w.largest = max(w.largest, x)
}

// effective returns the effective sample size (Kish, 1965).
func (w Weights) effective() float64 { return w.sum * w.sum / w.squares }

// RelativeError returns the standard error over the mean; NaN if all samples are 0.
func (w Weights) RelativeError() float64 {
	n := float64(w.n)
	return math.Sqrt(max(0, n/w.effective()-1) / (n - 1))
}

// Mean estimates the expectation. It returns an error if no sample has a weight, or one
// holds more than a tenth of the sum.
func (w Weights) Mean(confidence float64) (Interval, error) {
	demand(confidence)
	largest := w.largest / w.sum
	switch {
	case w.squares == 0:
		return Interval{}, fmt.Errorf("importance sampling found none in %d samples", w.n)
	case !(largest <= weightMax):
		return Interval{}, fmt.Errorf("importance sampling is not reliable here: one of %d samples holds %.0f%% of the weight", w.n, 100*largest)
	}
	// Weights lean to the right, so the interval is taken on a log scale.
	mean, factor := w.sum/float64(w.n), dist.Exp(float64(studentT(confidence, w.n-1)*w.RelativeError()))
	how := method.Named("importance sampling").Detailed(fmt.Sprintf("relative error %.2g%%, effective sample size %.0f, largest weight %.2g%%",
		100*w.RelativeError(), w.effective(), 100*largest))
	if largest > weightMax/5 {
		how = how.Doubted()
	}
	return Interval{Value: mean, Low: mean / factor, High: float64(mean * factor), N: w.n}.With(how), nil
}

// Apart compares two independent estimates of which only the intervals are known, second
// minus first. It recovers their variances from the ends (Zou and Donner, Statistics in
// Medicine 27, 2008).
func Apart(first, second Interval, confidence float64) Comparison {
	both := func(x, y float64) float64 { return math.Sqrt(float64(x*x) + float64(y*y)) }
	value := second.Value - first.Value
	below := both(second.Value-second.Low, first.High-first.Value)
	above := both(second.High-second.Value, first.Value-first.Low)
	c := Comparison{VarianceRatio: 1, isUnpaired: true}
	c.Difference = Interval{Value: value, Low: value - below, High: value + above, N: first.N + second.N}.With(method.Named("from the intervals of computed values"))
	if math.IsNaN(below + above) {
		c.Difference = unknown(math.NaN(), c.Difference.N, method.None(method.Samples, "no interval"))
		return c.judged(math.NaN(), confidence)
	}
	if value == 0 {
		return c.judged(1, confidence)
	}
	halves := max(value/below, -value/above) // from 0
	//nines:allow float the result is rounded to nine digits
	return c.judged(Round(math.Erfc(halves*math.Erfinv(confidence))), confidence)
}
