package present

import (
	"fmt"
	"math"
	"strconv"
	"strings"

	"nines/experiments/internal/present/digits"
	"nines/experiments/stats"
	"nines/experiments/year"
	"nines/sim/words"
)

// decimals returns how many a number needs for two significant digits.
func decimals(x float64) int {
	if x == 0 {
		return 0
	}
	return max(0, min(1-int(math.Floor(math.Log10(math.Abs(x)))), 9))
}

// fixed prints a number with so many decimals, or with an exponent if it is tiny.
func fixed(x float64, decimals int) string {
	if math.Abs(x) < 1e-4 && decimals > 5 {
		significant := int(max(2, float64(decimals)+1+math.Floor(math.Log10(math.Abs(x)))))
		return strings.Replace(strconv.FormatFloat(x, 'g', significant, 64), "e-0", "e-", 1)
	}
	if decimals == 0 && x > -0.5 {
		return words.Grouped(int64(math.Round(x)))
	}
	return strconv.FormatFloat(x, 'f', decimals, 64)
}

// rough prints two significant digits, or all that stand before the point. Near a limit it prints more.
func rough(x float64, limits ...float64) string { return fixed(x, roughDecimals(x, limits)) }

func roughDecimals(x float64, limits []float64) int {
	return digits.Format(fixed).Enough(decimals(x), limits, x)
}

// roughValue returns the number that rough prints.
func roughValue(x float64, limits ...float64) float64 {
	return digits.Format(fixed).Rounded(x, roughDecimals(x, limits))
}

// minutes prints an estimate of bad minutes.
func minutes(e year.Estimate, limits ...float64) string {
	d := minutesDecimals(e, limits)
	if e.Low == e.High {
		return fixed(e.Value, d)
	}
	return fmt.Sprintf("%s [%s, %s]", fixed(e.Value, d), fixed(e.Low, d), fixed(e.High, d))
}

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

// availability prints a share with two digits of what it lacks. Near a limit it prints more.
func availability(e year.Estimate, limits ...float64) string {
	d := digits.ForPercent(decimals(100*(1-e.Low)), limits, e.Value, e.Low, e.High)
	return fmt.Sprintf("%s%% [%s, %s]", digits.Percent(e.Value, d), digits.Percent(e.Low, d), digits.Percent(e.High, d))
}

// limitOrNone returns a limit for which 0 means that there is none.
func limitOrNone(limit float64) []float64 {
	if limit == 0 {
		return nil
	}
	return []float64{limit}
}

// budgetLeft returns the minutes that a goal allows besides some that are spent. There are two
// such limits, because printedBudget may be exact or rough.
func budgetLeft(r *year.Result, spent float64) []float64 {
	if r.Goal == 0 {
		return nil
	}
	// Nine digits, like the numbers of a result: a small difference would magnify the error of a float.
	return []float64{stats.Round(r.Budget - spent), stats.Round(roughValue(r.Budget) - spent)}
}

// printedBudget is rough, unless that would move it across a total of one of the years.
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
		for _, r := range y.Ranges {
			add(r.Low.Judged())
			add(r.High.Judged())
		}
	}
	if digits.SameSide(budget, roughValue(budget), totals) {
		return rough(budget)
	}
	return rough(budget, budget)
}

// totalMinutes prints the bad minutes of a year, and those that were never seen. A goal is met if
// the upper bound and the latter together are within the budget, so their sum keeps its side too.
func totalMinutes(r *year.Result) (bad, unseen string) {
	limits := budgetLeft(r, 0)
	high := func() float64 {
		return digits.Format(fixed).Rounded(r.BadMinutes.High, minutesDecimals(r.BadMinutes, limits))
	}
	if left := budgetLeft(r, r.Omitted.BadMinutes); !digits.SameSide(r.BadMinutes.High, high(), left) {
		limits = append(limits, left...)
	}
	return minutes(r.BadMinutes, limits...), rough(r.Omitted.BadMinutes, budgetLeft(r, high())...)
}

// shareOfBudget prints bad minutes as a share of those that the goal allows, or of all if there is none.
func shareOfBudget(r *year.Result, bad float64) string {
	whole, limits := r.Budget, []float64{100}
	if r.Goal == 0 {
		whole, limits = max(r.BadMinutes.Value, 1e-9), nil
	}
	format := digits.Format(func(x float64, d int) string {
		return strconv.FormatFloat(math.Round(x*math.Pow10(d))/math.Pow10(d)+0, 'f', d, 64) // +0 turns -0 into 0
	})
	share := 100 * bad / whole
	return format(share, format.Enough(1, limits, share)) + "%"
}

// nines prints those of some bad minutes, rounded down, but not below those of a goal that they reach.
func nines(r *year.Result, bad float64) string {
	count := func(bad float64) float64 { return -math.Log10(min(1, max(bad/year.Minutes, 1e-15))) }
	down := digits.Format(func(x float64, d int) string {
		return strconv.FormatFloat(math.Floor(x*math.Pow10(d)+1e-9)/math.Pow10(d)+0, 'f', d, 64)
	})
	var limits []float64
	if r.Goal > 0 {
		limits = append(limits, count(r.Budget))
	}
	return down(count(bad), down.Enough(1, limits, count(bad)))
}
