package present

import (
	"fmt"
	"math"
	"strconv"
	"strings"

	"nines/experiments/internal/platform/digits"
	"nines/experiments/stats"
	"nines/experiments/year"
	"nines/sim/words"
)

// This file formats the numbers of a yearly estimate. BadMinutes is the yearly downtime, and Budget the
// error budget. Omitted is the allowance for failures too rare to appear in the trials. Years.Bad is the
// 95th percentile of yearly downtime. digits.Format.Enough and digits.ForPercent return the fewest decimal
// places, from their first argument up, that keep each value on its side of each limit.

const (
	decimalPlacesMax = 9 // results are stored with nine digits

	// A number below tinyNumber that needs more than plainPlacesMax decimal places gets an exponent,
	// because its zeros would be hard to count.
	tinyNumber     = 1e-4
	plainPlacesMax = 5
)

// decimals returns the number of decimal places that show two significant digits of x, up to
// decimalPlacesMax.
func decimals(x float64) int {
	if x == 0 {
		return 0
	}
	return max(0, min(1-int(math.Floor(math.Log10(math.Abs(x)))), decimalPlacesMax))
}

// fixed formats x with the given number of decimal places, or with an exponent if x is tiny.
func fixed(x float64, decimals int) string {
	if math.Abs(x) < tinyNumber && decimals > plainPlacesMax {
		significant := int(max(2, float64(decimals)+1+math.Floor(math.Log10(math.Abs(x)))))
		return strings.Replace(strconv.FormatFloat(x, 'g', significant, 64), "e-0", "e-", 1)
	}
	if decimals == 0 && x > -0.5 {
		return words.Grouped(int64(math.Round(x)))
	}
	return strconv.FormatFloat(x, 'f', decimals, 64)
}

// rough formats x with two significant digits, or with its whole integer part. It adds digits where
// rounding would move x onto or across one of the limits, so that the text never contradicts a verdict.
func rough(x float64, limits ...float64) string { return fixed(x, roughDecimals(x, limits)) }

// roughFactor formats a multiplier without rounding it to 1, which would read as no change.
func roughFactor(factor float64) string { return rough(factor, 1) }

// roughDecimals returns the number of decimal places that rough uses.
func roughDecimals(x float64, limits []float64) int {
	return digits.Format(fixed).Enough(decimals(x), limits, x)
}

// roughValue returns the number that rough prints.
func roughValue(x float64, limits ...float64) float64 {
	return digits.Format(fixed).Rounded(x, roughDecimals(x, limits))
}

// formatEstimate formats an estimate as "value [low, high]", or as a single number if it is exact. See rough for
// limits.
func formatEstimate(e year.Estimate, limits ...float64) string {
	d := minutesDecimals(e, limits)
	if e.Low == e.High {
		return fixed(e.Value, d)
	}
	return fmt.Sprintf("%s [%s, %s]", fixed(e.Value, d), fixed(e.Low, d), fixed(e.High, d))
}

// minutesDecimals returns the decimal places shared by an estimate and its confidence interval. It adds
// one if both ends would look equal, and more near a limit.
func minutesDecimals(e year.Estimate, limits []float64) int {
	if e.Low == e.High {
		return roughDecimals(e.Value, limits)
	}
	d := decimals(max(math.Abs(e.Value), e.High/10))
	if fixed(e.Low, d) == fixed(e.High, d) {
		d++
	}
	return digits.Format(fixed).Enough(d, limits, e.Value, e.Low, e.High)
}

// formatAvailability formats a percentage and its confidence interval with two significant digits of the
// unavailability, as in "99.942% [99.936, 99.954]". See rough for limits.
func formatAvailability(e year.Estimate, limits ...float64) string {
	d := digits.ForPercent(decimals(100*(1-e.Low)), limits, e.Value, e.Low, e.High)
	return fmt.Sprintf("%s%% [%s, %s]", digits.Percent(e.Value, d), digits.Percent(e.Low, d), digits.Percent(e.High, d))
}

// resolvedAvailability is like formatAvailability, but adds decimal places until the ends of the confidence
// interval differ.
func resolvedAvailability(e year.Estimate) string {
	for d := digits.ForPercent(decimals(100*(1-e.Low)), nil, e.Value, e.Low, e.High); d <= decimalPlacesMax; d++ {
		if low, high := digits.Percent(e.Low, d), digits.Percent(e.High, d); low != high {
			return fmt.Sprintf("%s%% [%s, %s]", digits.Percent(e.Value, d), low, high)
		}
	}
	return formatAvailability(e)
}

// roundingLimits turns an optional goal or error budget, where 0 means none, into the limits that rough
// takes.
func roundingLimits(limit float64) []float64 {
	if limit == 0 {
		return nil
	}
	return []float64{limit}
}

// budgetRoundingLimits returns the error budget as the limits that rounded downtime must not cross (see
// rough).
func budgetRoundingLimits(r *year.Result) []float64 { return budgetLeft(r, 0) }

// budgetLeft returns the error budget minus spent minutes, as limits for rough, or nil without a goal. It
// returns both the exact and the rounded value, because printedBudget may show either.
func budgetLeft(r *year.Result, spent float64) []float64 {
	if r.Goal == 0 {
		return nil
	}
	// Nine digits, like the numbers of a result: a small difference would magnify the error of a float.
	return []float64{stats.Round(r.Budget - spent), stats.Round(roughValue(r.Budget) - spent)}
}

// printedBudget formats the error budget. It rounds, unless that would move the error budget across a
// total that is printed with it.
func printedBudget(budget float64, all []OneYear) string {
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
	}
	if digits.SameSide(budget, roughValue(budget), totals) {
		return rough(budget)
	}
	return rough(budget, budget)
}

// downtimeAndAllowance formats the yearly downtime, and the allowance for unobserved failures. A goal is met if
// the upper bound plus the allowance is within the error budget, so the sum of the two printed numbers
// must also stay on the correct side of it.
func downtimeAndAllowance(r *year.Result) (bad, unseen string) {
	limits := budgetRoundingLimits(r)
	high := func() float64 {
		return digits.Format(fixed).Rounded(r.BadMinutes.High, minutesDecimals(r.BadMinutes, limits))
	}
	if left := budgetLeft(r, r.Omitted.BadMinutes); !digits.SameSide(r.BadMinutes.High, high(), left) {
		limits = append(limits, left...)
	}
	return formatEstimate(r.BadMinutes, limits...), rough(r.Omitted.BadMinutes, budgetLeft(r, high())...)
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
