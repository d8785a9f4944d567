package answer

import (
	"fmt"
	"math"

	"nines/experiments/find"
	"nines/experiments/internal/judge"
	"nines/experiments/internal/platform/digits"
	"nines/experiments/report"
	"nines/experiments/run"
	"nines/experiments/stats"
	"nines/experiments/year"
)

// This file formats the numbers that answers store within caveats, or compare as a reader would see them.

// FormatEstimate formats an estimate as "value [low, high]", or as a single number if it is exact. See digits.Rough for
// limits.
func FormatEstimate(e year.Estimate, limits ...float64) string {
	d := minutesDecimals(e, limits)
	if e.Low == e.High {
		return digits.Fixed(e.Value, d)
	}
	return fmt.Sprintf("%s [%s, %s]", digits.Fixed(e.Value, d), digits.Fixed(e.Low, d), digits.Fixed(e.High, d))
}

// minutesDecimals returns the decimal places shared by an estimate and its confidence interval. It adds
// one if both ends would look equal, and more near a limit.
func minutesDecimals(e year.Estimate, limits []float64) int {
	if e.Low == e.High {
		return digits.RoughDecimals(e.Value, limits)
	}
	d := digits.Decimals(max(math.Abs(e.Value), e.High/10))
	if digits.Fixed(e.Low, d) == digits.Fixed(e.High, d) {
		d++
	}
	return digits.Format(digits.Fixed).Enough(d, limits, e.Value, e.Low, e.High)
}

// FormatAvailability formats a percentage and its confidence interval with two significant digits of the
// unavailability, as in "99.942% [99.936, 99.954]". See digits.Rough for limits.
func FormatAvailability(e year.Estimate, limits ...float64) string {
	d := digits.ForPercent(digits.Decimals(100*(1-e.Low)), limits, e.Value, e.Low, e.High)
	return fmt.Sprintf("%s%% [%s, %s]", digits.Percent(e.Value, d), digits.Percent(e.Low, d), digits.Percent(e.High, d))
}

// RoundingLimits turns an optional goal or error budget, where 0 means none, into the limits that digits.Rough
// takes.
func RoundingLimits(limit float64) []float64 {
	if limit == 0 {
		return nil
	}
	return []float64{limit}
}

// BudgetLimits returns the error budget as the limits that rounded downtime must not cross (see
// digits.Rough).
func BudgetLimits(r *year.Result) []float64 { return BudgetLeft(r, 0) }

// BudgetLeft returns the error budget minus spent minutes, as limits for digits.Rough, or nil without a goal. It
// returns both the exact and the rounded value, because either may be printed.
func BudgetLeft(r *year.Result, spent float64) []float64 {
	if r.Goal == 0 {
		return nil
	}
	// Nine digits, like the numbers of a result: a small difference would magnify the error of a float.
	return []float64{stats.Round(r.Budget - spent), stats.Round(digits.RoughValue(r.Budget) - spent)}
}

// FormatGoal formats the estimate of a goal's measure, with enough digits that rounding never moves it onto
// or across a limit of the goal.
func FormatGoal(g find.Goal, e find.Estimate) string {
	i := e.Interval
	switch {
	case e.Method == judge.NoValue:
		return judge.NoValue
	case g.Yearly:
		return FormatAvailability(year.Estimate{Value: i.Value, Low: i.Low, High: i.High}, g.Limits()...)
	}
	m := run.Metric{Expression: g.Expression, Interval: i, Runs: max(1, i.N), Computed: e.Computed, Exact: i.Low == i.High, Limits: g.Limits()}
	return report.ScaleFor(m).Metric(m)
}
