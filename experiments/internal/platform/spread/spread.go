package spread

import (
	"math"
	"slices"

	"nines/plots"
)

const (
	wide          = 20          // a factor between positive values from which on logarithms suit them
	wideBesideNil = wide * wide // the same if some values are 0, which logarithms must set apart
)

// Span returns the least and the largest of the numbers above 0, and whether some are not above it.
func Span(numbers []float64) (least, most float64, hasOthers bool) {
	least = math.Inf(1)
	for _, v := range numbers {
		if v > 0 && !math.IsInf(v, 1) {
			least, most = min(least, v), max(most, v)
		}
		hasOthers = hasOthers || v <= 0
	}
	return least, most, hasOthers
}

// AreWide tells whether equal factors tell some numbers apart better than equal steps.
func AreWide(numbers []float64) bool {
	least, most, hasOthers := Span(numbers)
	if slices.ContainsFunc(numbers, func(v float64) bool { return v < 0 }) {
		return false
	}
	if hasOthers {
		return most >= least*wideBesideNil
	}
	return most >= least*wide*(1-1e-9)
}

// Scale returns the scale that suits some numbers that are not shares.
func Scale(numbers []float64) plots.Scale {
	if AreWide(numbers) {
		return plots.Logarithmic
	}
	return plots.Linear
}
