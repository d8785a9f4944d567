package judge

import (
	"math"
	"slices"

	"nines/experiments"
	"nines/experiments/stats"
	"nines/sim/words"
)

// This file turns measured values into verdicts. A Quantity is the value of a measure in one run: Num,
// or Num/Den for a ratio. Its Open counts the operations that were unfinished when the run ended. A
// quantity with the unit Judgement is a pass/fail check, and has a Verdict instead of a number.

// Status is what the evidence says of an expectation.
type Status uint8

// An expectation is Met only if it survives the worst case of what was not seen, and Missed only
// if the best case does not save it.
const (
	Undecided Status = iota
	Met
	Missed
)

// Within evaluates x for a value that may lie anywhere from low to high. The caller must widen that
// range to cover everything that it could not observe.
func Within(x experiments.Expectation, low, high float64) Status {
	from, to := x.Range() // the values that x accepts
	below, above := x.Relation == "<", x.Relation == ">"
	touchesOpenEnd := below && high == to || above && low == from
	allTooLow := high < from || above && high == from
	allTooHigh := low > to || below && low == to
	contained := low >= from && high <= to
	// Invariant: a verdict holds for every number of the range.
	switch {
	case allTooLow, allTooHigh:
		return Missed
	case contained && !touchesOpenEnd:
		return Met
	}
	return Undecided
}

// Limits returns the values at which the verdict on an expectation changes.
func Limits(x experiments.Expectation) []float64 {
	if x.Relation == "" {
		return nil
	}
	return []float64{x.Value - x.Tolerance, x.Value + x.Tolerance}
}

// Unseen returns an upper confidence bound on the probability of an outcome that did not occur in n
// trials. At 95% it is about 3/n (the rule of three), so a thousand requests cannot show five
// nines.
func Unseen(n int64, confidence float64) float64 {
	if n <= 0 {
		return 1
	}
	return stats.AtMost(0, n, confidence)
}

// IsUnknown reports whether a measure applies to a run, but its value could not be determined. Such
// a run may be the worst of all, so it cannot be ignored like one to which the measure does not
// apply.
func IsUnknown(e experiments.Expression, q experiments.Quantity) bool {
	if q.Defined() {
		return q.Unit == experiments.Judgement && q.Verdict == experiments.Undecided
	}
	appliesToEveryRun := e.Measure != nil && e.Measure.Complete
	return q.Unknown || appliesToEveryRun
}

// Highest returns the largest value that q can reach once its unfinished (Open) work ends. For a
// share, all that work may succeed. Any other quantity with unfinished work is unbounded.
func Highest(q experiments.Quantity) experiments.Quantity {
	switch {
	case q.Open == 0:
	case q.Unit == experiments.Share:
		q.Num += q.Open
	default:
		q.Num = math.MaxInt64
	}
	q.Open = 0
	return q
}

// Evidence counts runs or trials by what each showed about one invariant.
type Evidence struct {
	Kept, Broken int64
	Unknown      int64 // it may have been violated
	Inapplicable int64 // there was nothing to check
}

// Examine returns the evidence of one run.
func Examine(x experiments.Expectation, q experiments.Quantity) Evidence {
	status := Missed
	switch {
	case IsUnknown(x.Expression, q):
		status = Undecided
	case !q.Defined():
		return Evidence{Inapplicable: 1}
	case q.Open > 0:
		status = Within(x, valueOf(q), valueOf(Highest(q)))
	case x.MetBy(q):
		status = Met
	}
	return [...]Evidence{Undecided: {Unknown: 1}, Met: {Kept: 1}, Missed: {Broken: 1}}[status]
}

func valueOf(q experiments.Quantity) float64 {
	if q.Unit.Ratio() {
		return float64(q.Num) / float64(q.Den)
	}
	return float64(q.Num)
}

// Add counts more runs.
func (e *Evidence) Add(more Evidence) {
	*e = Evidence{e.Kept + more.Kept, e.Broken + more.Broken, e.Unknown + more.Unknown, e.Inapplicable + more.Inapplicable}
}

// All returns how many runs were counted.
func (e Evidence) All() int64 { return e.Kept + e.Broken + e.Unknown + e.Inapplicable }

// Never returns the verdict on an invariant. It is Met if it held in some run, and no run violated
// it or left it unknown.
func (e Evidence) Never() Status { return e.unless(e.Unknown > 0) }

// Searched is Never for random fault schedules. Some of those always leave the result unknown, so
// it is enough that the invariant could be checked in half of them.
func (e Evidence) Searched() Status { return e.unless(2*e.Kept < e.All()) }

// unless returns Met unless a run violated the invariant, none checked it, or doubtful is set.
func (e Evidence) unless(doubtful bool) Status {
	switch {
	case e.Broken > 0:
		return Missed
	case doubtful || e.Kept == 0:
		return Undecided
	}
	return Met
}

// NoValue is the Method of an interval whose runs all left the measure unknown.
const NoValue = "unknown"

// Skipped returns the texts of a scenario's expectations that are not among those judged.
func Skipped(s *experiments.Scenario, judged ...experiments.Expectation) (texts []string) {
	for _, x := range s.Expectations {
		if !slices.ContainsFunc(judged, func(y experiments.Expectation) bool { return y.Text == x.Text }) {
			texts = words.Once(texts, x.Text)
		}
	}
	return texts
}
