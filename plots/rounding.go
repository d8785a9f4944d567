package plots

import (
	"cmp"
	"slices"
	"strconv"
)

// roundedTo keeps so many significant digits.
func roundedTo(x float64, digits int) float64 {
	rounded, _ := strconv.ParseFloat(strconv.FormatFloat(x, 'g', digits, 64), 64) // printed just now
	return rounded
}

// digitsBeside returns how many significant digits keep a number on its side of each limit: three or more.
func digitsBeside(x float64, limits []float64) int {
	const exact = 14 // further digits are errors of the arithmetic
	digits := 3
	crosses := func(limit float64) bool {
		limit = roundedTo(limit, exact)
		return cmp.Compare(roundedTo(x, digits), limit) != cmp.Compare(roundedTo(x, exact), limit)
	}
	for slices.ContainsFunc(limits, crosses) {
		digits++
	}
	return digits
}
