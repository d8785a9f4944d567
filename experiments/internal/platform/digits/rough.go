package digits

import (
	"math"
	"strconv"
	"strings"

	"nines/sim/words"
)

const (
	PlacesMax = 9 // results are stored with nine digits

	// A number below tinyNumber that needs more than PlainPlacesMax decimal places gets an exponent,
	// because its zeros would be hard to count.
	tinyNumber     = 1e-4
	PlainPlacesMax = 5
)

// Decimals returns the number of decimal places that show two significant digits of x, up to
// PlacesMax.
func Decimals(x float64) int {
	if x == 0 {
		return 0
	}
	return max(0, min(1-int(math.Floor(math.Log10(math.Abs(x)))), PlacesMax))
}

// Fixed formats x with the given number of decimal places, or with an exponent if x is tiny.
func Fixed(x float64, places int) string {
	if math.Abs(x) < tinyNumber && places > PlainPlacesMax {
		significant := int(max(2, float64(places)+1+math.Floor(math.Log10(math.Abs(x)))))
		return strings.Replace(strconv.FormatFloat(x, 'g', significant, 64), "e-0", "e-", 1)
	}
	if places == 0 && x > -0.5 {
		return words.Grouped(int64(math.Round(x)))
	}
	return strconv.FormatFloat(x, 'f', places, 64)
}

// Rough formats x with two significant digits, or with its whole integer part. It adds digits where
// rounding would move x onto or across one of the limits, so that the text never contradicts a verdict.
func Rough(x float64, limits ...float64) string { return Fixed(x, RoughDecimals(x, limits)) }

// RoughDecimals returns the number of decimal places that Rough uses.
func RoughDecimals(x float64, limits []float64) int {
	return Format(Fixed).Enough(Decimals(x), limits, x)
}

// RoughValue returns the number that Rough prints.
func RoughValue(x float64, limits ...float64) float64 {
	return Format(Fixed).Rounded(x, RoughDecimals(x, limits))
}
