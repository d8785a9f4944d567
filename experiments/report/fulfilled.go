package report

import (
	"fmt"
	"slices"
	"strings"

	"nines/experiments"
	"nines/experiments/internal/verdicts/caveat"
	"nines/experiments/internal/vocabulary/fates"
	"nines/experiments/run"
	"nines/experiments/stats"
	"nines/sim/words"
)

// shortfall returns the yield that belongs to a metric of fulfilled work, and by how much the work
// may fall short of it. That is 0 for other metrics, and where both are printed alike.
func shortfall(v *run.Variant, work run.Metric) (yield run.Metric, gap float64) {
	yield, ok := v.Metric("yield" + strings.TrimPrefix(work.Expression.Text, "fulfilled"))
	work.Limits = slices.Concat(work.Limits, yield.Limits) // equal values must get equal digits
	yield.Limits = work.Limits
	switch {
	case !ok || !fates.IsFulfilled(work.Expression) || !work.Applies():
		return yield, 0
	case work.Runs == 0:
		return yield, yield.Interval.Value
	case work.Unknown == 0 && plain(yield) == plain(work):
		return yield, 0
	}
	return yield, yield.Interval.Value - work.Interval.Value*float64(work.Runs)/float64(work.Runs+work.Unknown)
}

// Unfulfilled says in a sentence where the answers hide the most work that was not done. It is
// empty if they hide none.
func Unfulfilled(r *run.Result) string { return unfulfilled(r).After("") }

// unfulfilled is Unfulfilled as a caveat. Its parts are the yield and the measure of the work.
func unfulfilled(r *run.Result) (worst caveat.List) {
	widest := 0.0
	for i := range r.Variants {
		v := &r.Variants[i]
		for _, work := range v.Metrics {
			if yield, gap := shortfall(v, work); gap > widest {
				finding := words.Capital(yield.Expression.Clause(plain(yield))) + with(r, v) + ", but " + fate(work, r.Replications) + "."
				widest, worst = gap, caveat.Of(caveat.Unfulfilled, []string{yield.Expression.Text, work.Expression.Text}, finding)
			}
		}
	}
	return worst
}

// fate says what became of the work.
func fate(work run.Metric, runs int64) string {
	switch {
	case work.Untested():
		return fmt.Sprintf("nearly all were declined in %d of %s", work.Unknown, words.Count(runs, "run"))
	case work.Unknown > 0:
		return fmt.Sprintf("it is unknown in %d of %s how many were completed", work.Unknown, words.Count(runs, "run"))
	case work.Open == 0:
		return plain(work) + " were completed"
	}
	share := work.Waiting()
	waiting := run.Metric{Expression: work.Expression, Runs: 1, Exact: true, Interval: stats.Interval{Value: share, Low: share, High: share}}
	return plain(work) + " were completed, and " + plain(waiting) + " are still pending"
}

// isRedundant tells whether a measure is only there to find a shortfall, and has found none.
func (a *answer) isRedundant(e experiments.Expression) bool {
	load, file := "("+e.Args["load"]+")", a.result.File
	if e.Text != "yield"+load && (e.Text != "fulfilled"+load || !fates.IsFulfilled(e)) || a.isPrimary(e) ||
		slices.ContainsFunc(file.Conclusion, func(p experiments.Passage) bool { return p.Measure == e.Text }) {
		return false
	}
	followed := false
	for i := range a.result.Variants {
		v := &a.result.Variants[i]
		work, _ := v.Metric("fulfilled" + load)
		_, gap := shortfall(v, work)
		if gap > 0 || v.Scenario.Asked == nil && e.Text == "yield"+load ||
			slices.ContainsFunc(v.Scenario.Asked, func(asked experiments.Expression) bool { return asked.Text == e.Text }) ||
			slices.ContainsFunc(v.Expectations, func(x run.Expectation) bool { return x.Expression.Text == e.Text }) {
			return false
		}
		followed = followed || work.Applies()
	}
	return followed
}
