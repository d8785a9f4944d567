package digits

import (
	"cmp"
	"math"
	"slices"
	"strconv"
	"strings"
)

// Format prints a number without a unit, with the given number of digits. It may use commas as
// thousands separators.
type Format func(x float64, digits int) string

// Percent prints a fraction of 1 as a percentage, without the percent sign.
func Percent(share float64, decimals int) string {
	return strconv.FormatFloat(100*share, 'f', decimals, 64)
}

// ForPercent is Enough for Percent. Both limits and shares are fractions of 1.
func ForPercent(least int, limits []float64, shares ...float64) int {
	asShare := Format(func(share float64, decimals int) string { return Percent(share, decimals) + "e-2" })
	return asShare.Enough(least, limits, shares...)
}

// Rounded returns the number that a reader sees. It is x itself if the format prints no number.
func (f Format) Rounded(x float64, digits int) float64 {
	rounded, err := strconv.ParseFloat(strings.ReplaceAll(f(x, digits), ",", ""), 64)
	if err != nil {
		return x
	}
	return rounded
}

// addedMax bounds the search for digits: 17 significant digits distinguish any two float64 values.
const addedMax = 17

// Enough returns the fewest digits, from least on, with which each value stays on its side of
// each limit. More digits need not do that: 99.9504 is above 99.95 as 100.0, but not as 99.95.
func (f Format) Enough(least int, limits []float64, values ...float64) int {
	crosses := func(x float64, digits int) bool { return len(limits) > 0 && !SameSide(x, f.Rounded(x, digits), limits) }
	return Fewest(least, func(digits int) bool {
		return !slices.ContainsFunc(values, func(x float64) bool { return crosses(x, digits) })
	})
}

// Fewest returns the fewest digits, from least on, that are enough. If none are, it returns least.
func Fewest(least int, enough func(digits int) bool) int {
	for digits := least; digits <= least+addedMax; digits++ {
		if enough(digits) {
			return digits
		}
	}
	return least
}

// SameSide tells whether two numbers compare alike with each limit.
func SameSide(a, b float64, limits []float64) bool {
	for _, limit := range limits {
		if side(a, limit) != side(b, limit) {
			return false
		}
	}
	return true
}

// noise bounds the relative error of a change of units: 100 × 0.9995 is not quite 99.95.
const noise = 1e-14

// side is like cmp.Compare, but treats numbers that differ only by floating-point noise as equal.
func side(x, limit float64) int {
	if math.Abs(x-limit) <= noise*min(math.Abs(x), math.Abs(limit)) {
		return 0
	}
	return cmp.Compare(x, limit)
}
