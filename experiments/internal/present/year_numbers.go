package present

import (
	"fmt"
	"math"
	"strconv"

	"nines/experiments/internal/answer"
	"nines/experiments/internal/platform/digits"
	"nines/experiments/year"
)

// roughFactor formats a multiplier without rounding it to 1, which would read as no change.
func roughFactor(factor float64) string { return digits.Rough(factor, 1) }

// resolvedAvailability is like answer.FormatAvailability, but adds decimal places until the ends of the confidence
// interval differ.
func resolvedAvailability(e year.Estimate) string {
	for d := digits.ForPercent(digits.Decimals(100*(1-e.Low)), nil, e.Value, e.Low, e.High); d <= digits.PlacesMax; d++ {
		if low, high := digits.Percent(e.Low, d), digits.Percent(e.High, d); low != high {
			return fmt.Sprintf("%s%% [%s, %s]", digits.Percent(e.Value, d), low, high)
		}
	}
	return answer.FormatAvailability(e)
}

// printedBudget formats the error budget. It rounds, unless that would move the error budget across a
// total that is printed with it.
func printedBudget(budget float64, all []answer.OneYear) string {
	var totals []float64
	add := func(e *year.Estimate) {
		if e != nil {
			totals = append(totals, e.Value, e.Low, e.High)
		}
	}
	for _, y := range all {
		add(&y.BadMinutes)
		totals = append(totals, y.BadMinutes.High+y.Omitted.BadMinutes, y.Years.Median, y.Years.Bad)
		for _, r := range y.Ranges { // inputs given as ranges, with the downtime at each end
			add(r.Low.Judged())
			add(r.High.Judged())
		}
		for _, half := range y.Halves {
			add(half.Judged())
		}
	}
	if digits.SameSide(budget, digits.RoughValue(budget), totals) {
		return digits.Rough(budget)
	}
	return digits.Rough(budget, budget)
}

// shareOfBudget formats minutes of downtime as a percentage of the error budget, or of the total downtime
// if there is no goal.
func shareOfBudget(r *year.Result, bad float64) string {
	whole, limits := r.Budget, []float64{100}
	if r.Goal == 0 {
		const totalMin = 1e-9 // avoids a division by zero
		whole, limits = max(r.BadMinutes.Value, totalMin), nil
	}
	format := digits.Format(func(x float64, d int) string {
		return strconv.FormatFloat(math.Round(x*math.Pow10(d))/math.Pow10(d)+0, 'f', d, 64) // +0 turns -0 into 0
	})
	share := 100 * bad / whole
	const decimalsMin = 1
	return format(share, format.Enough(decimalsMin, limits, share)) + "%"
}

// formatNines formats yearly minutes of downtime as a number of nines. It rounds down, with enough digits that a
// result which reaches the goal does not appear to miss it.
func formatNines(r *year.Result, bad float64) string {
	const (
		unavailabilityMin = 1e-15 // keeps the nines of zero downtime finite
		slack             = 1e-9  // keeps a floating-point error from turning 3 into 2.9
	)
	count := func(bad float64) float64 { return -math.Log10(min(1, max(bad/year.Minutes, unavailabilityMin))) }
	down := digits.Format(func(x float64, d int) string {
		return strconv.FormatFloat(math.Floor(x*math.Pow10(d)+slack)/math.Pow10(d)+0, 'f', d, 64)
	})
	var limits []float64
	if r.Goal > 0 {
		limits = append(limits, count(r.Budget))
	}
	const decimalsMin = 1
	return down(count(bad), down.Enough(decimalsMin, limits, count(bad)))
}

// roughPlain formats x with two significant digits, or its whole integer part. Unlike digits.Rough, it drops
// trailing zeros for use in a sentence: 2 instead of 2.0.
func roughPlain(x float64) string {
	d := digits.Decimals(x)
	if d > digits.PlainPlacesMax { // the exponent form has no trailing zeros
		return digits.Fixed(x, d)
	}
	for d > 0 && math.Mod(math.Round(x*math.Pow10(d)), 10) == 0 {
		d--
	}
	return digits.Fixed(x, d)
}

// roughTime formats a duration in the largest unit that fits, such as "1.5 h".
func roughTime(seconds float64) string {
	const nearlyOne = 0.99 // so that 59.7 minutes read as about an hour
	units := []struct {
		name    string
		seconds float64
	}{{"d", 86400}, {"h", 3600}, {"min", 60}, {"s", 1}}
	for _, unit := range units {
		if seconds >= nearlyOne*unit.seconds {
			return roughPlain(seconds/unit.seconds) + " " + unit.name
		}
	}
	return roughPlain(1000*seconds) + " ms"
}
