package axes

import (
	"strconv"
	"strings"
	"time"
)

// Year is the unit "y" in nanoseconds.
const Year = float64(365 * 24 * time.Hour)

// ReadYears reads a decimal number of years, such as "1e6y" or "500 years". A duration ends at 292
// years, and a computed time to a loss does not.
func ReadYears(text string) (years float64, ok bool) {
	number, hasUnit := strings.CutSuffix(strings.Replace(text, "years", "y", 1), "y")
	number = strings.TrimSpace(number)
	years, err := strconv.ParseFloat(number, 64)
	isDecimal := strings.Trim(number, "+-0123456789.eE") == "" // ParseFloat also takes "inf" and "0x1p4"
	return years, hasUnit && err == nil && isDecimal
}
