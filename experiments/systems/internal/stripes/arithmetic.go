package stripes

import (
	"math"
	"slices"

	"nines/sim"
	"nines/sim/dist"
)

var never = math.Inf(1)

func floor(x float64) int64 { return dist.Saturate(math.Floor(x)) }

func seconds(nanoseconds float64) float64 { return max(0, nanoseconds) / 1e9 }

func power(x float64, n int) float64 {
	product := 1.0
	for range n {
		product *= x
	}
	return product
}

// choose returns the binomial coefficient.
func choose(n, k int) float64 {
	ways := 1.0
	for i := range k {
		ways = ways * float64(n-i) / float64(i+1)
	}
	return ways
}

// within returns the chance that k machines, drawn from all, are among some.
func within(k, some, all int) float64 {
	chance := 1.0
	for i := range k {
		chance *= float64(max(0, some-i)) / float64(all-i)
	}
	return chance
}

// harmonic returns the mean of the largest of n exponential times, each of mean 1.
func harmonic(n int) (sum float64) {
	for i := range n {
		sum += 1 / float64(i+1)
	}
	return sum
}

// bisect returns where a condition stops holding, between 0 and 1.
func bisect(holds func(float64) bool) float64 {
	const halvings = 60
	low, high := 0.0, 1.0
	for range halvings {
		middle := (low + high) / 2
		if holds(middle) {
			low = middle
		} else {
			high = middle
		}
	}
	return low
}

// firstTick returns the first time from a given one on at which a periodic timer fires.
func firstTick(phase, period, from float64) float64 {
	return phase + float64(period*math.Ceil((from-phase)/period))
}

// pick draws an index in proportion to some weights.
func pick(weights []float64, total float64, draws *sim.Stream) int {
	return pickAt(weights, float64(draws.Float64()*total))
}

// pickAt returns the index at which the sum of some weights passes a value.
func pickAt(weights []float64, left float64) int {
	at := slices.IndexFunc(weights, func(weight float64) bool {
		left -= weight
		return left < 0
	})
	if at < 0 { // by rounding
		return len(weights) - 1
	}
	return at
}

// isPoissonBelow draws whether a Poisson count with some mean is below a limit.
func isPoissonBelow(limit int64, mean float64, draws *sim.Stream) bool {
	for range limit {
		mean += dist.Log(draws.Open01())
		if mean < 0 {
			return true
		}
	}
	return false
}
