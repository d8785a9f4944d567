package stats

import (
	"math"
	"slices"
	"strings"
	"testing"

	"gonum.org/v1/gonum/stat/distuv"

	"nines/sim"
)

// wholly returns the interval of n runs of 100 requests, of which k serve so many and the others none.
func wholly(k, n int64, served float64) Interval {
	parts := make([]float64, n)
	for i := range k {
		parts[i] = served
	}
	return RatioOfSums(parts, slices.Repeat([]float64{100}, int(n)), Confidence)
}

func isCut(i Interval) bool { return strings.Contains(i.Method, "binomial") }

// Without the cut, 3 of 20 reach up to 86%, and 4 of 20 only to 51%.
func TestAShareOfWholeRunsIsNoWiderThanTheirCount(t *testing.T) {
	for _, n := range []int64{10, 15, 20, 30, 60} {
		for k := int64(1); k <= n/5; k++ {
			few, most, exact := wholly(k, n, 100), wholly(n-k, n, 100), Proportion(k, n, Confidence)
			if few.High > exact.High+1e-8 || math.Abs(most.Complement().High-few.High) > 1e-8 {
				t.Errorf("%d of %d: %v, and of the others %v; the exact interval is %v", k, n, few, most, exact)
			}
			if nearly := wholly(k, n, 97); nearly.High > few.High {
				t.Errorf("%d of %d: %v if they serve a little less, and else %v", k, n, nearly, few)
			}
		}
	}
}

// Retries for each request, for example, have no upper limit.
func TestARatioAboveOneIsNotCut(t *testing.T) {
	if ratio, mean := wholly(3, 20, 200), Mean(append(make([]float64, 17), 2, 2, 2), Confidence); math.Abs(ratio.High-mean.High) > 1e-8 {
		t.Errorf("the ratio is %v, and the mean of the same runs %v", ratio, mean)
	}
}

// For runs that are wholly 0 or 1, how often the truth lies beyond an end that was cut is a finite sum.
func TestTheCutCoversExactly(t *testing.T) {
	for _, n := range []int64{10, 20, 30, 60} {
		for p := 0.005; p < 0.5; p += 0.005 {
			var missed float64
			for k := int64(1); k <= n/5; k++ {
				if in := wholly(k, n, 100); isCut(in) && in.High < p {
					missed += distuv.Binomial{N: float64(n), P: p}.Prob(float64(k))
				}
			}
			if missed > (1-Confidence)/2 {
				t.Errorf("n = %d, p = %.3f: the interval is too low with probability %v", n, p, missed)
			}
		}
	}
}

// With uneven loads and runs that fail only nearly, the binomial bound is no longer exact.
func TestTheCutCoversUnevenRuns(t *testing.T) {
	const runs, times, severity = 20, 2000, 0.9
	for _, chance := range []float64{0.15, 0.25, 0.35, 0.45} {
		var cut, tooLow int64
		for i := range uint64(times) {
			s := sim.NewKey(1, i, "uneven runs", 0).At(0, 0)
			failed, offered := make([]float64, runs), make([]float64, runs)
			for run := range offered {
				offered[run] = 20 + 180*s.Float64()
				if s.Float64() < chance {
					failed[run] = offered[run] * (severity + (1-severity)*(2*s.Float64()-1))
				}
			}
			if in := RatioOfSums(failed, offered, Confidence); isCut(in) {
				cut, tooLow = cut+1, tooLow+one(in.High < chance*severity)
			}
		}
		if cut == 0 || float64(tooLow)/times > (1-Confidence)/2 {
			t.Errorf("with outages in %v of the runs, %d of %d intervals are cut, and %d of these are too low", chance, cut, times, tooLow)
		}
	}
}
