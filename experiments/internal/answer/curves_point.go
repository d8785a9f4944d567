package answer

import (
	"math"
	"slices"

	"nines/experiments"
	"nines/experiments/report"
	"nines/experiments/year"
)

// YearPoint is the yearly estimate of one configuration (point) of a study. Its Result is nil if there is
// no estimate.
type YearPoint struct {
	OneYear
	Coordinates report.Coordinates `json:"coordinates"`
	Refused     string             `json:"refused,omitempty"` // why it has no Result
	Reference   *YearReference     `json:"reference,omitempty"`
	Imprecise   *year.Imprecision  `json:"imprecise,omitempty"` // its Needs are those of the whole study

	// NoEstimate is set if it was refused or has only bounds. The folders of 1.1.0 and before lack it.
	NoEstimate bool `json:"noEstimate,omitempty"`
}

// YearReference is the downtime that the scenario's reference formula predicts for a configuration. It is
// shown for comparison, and affects no verdict.
type YearReference struct {
	Measure    string  `json:"measure"`
	Source     string  `json:"source"`
	BadMinutes float64 `json:"badMinutes"`

	tolerance float64 // in minutes a year; not stored, because the caveat that it leads to is
}

// GroupKey returns a grouping key that is equal for configurations with the same variant and the same values on
// the given axes.
func (p YearPoint) GroupKey(axes []experiments.Axis) string {
	key := p.Variant
	for _, a := range axes {
		key += "\x00" + p.Coordinates[a.Path]
	}
	return key
}

// Standing is a configuration's combined verdict on its goal and its expectations, from best to worst.
type Standing int

// The standings.
const (
	StandsMet       Standing = iota
	StandsMetIfSeen          // undecided only because of the allowance for unobserved failures
	StandsUndecided
	StandsMissed
)

// Standing returns that of a configuration that has a Result.
func (p YearPoint) Standing() Standing {
	intervalExceeds := max(p.BadMinutes.High, p.Downtime().High) > p.Budget
	hasOpenExpectation := slices.ContainsFunc(p.Rules, func(r year.Rule) bool { return !r.Met })
	switch verdict := p.Verdict(); {
	case verdict == Missed:
		return StandsMissed
	case verdict != Undecided:
		return StandsMet
	case p.Interrupted, p.NoAllClear != "", intervalExceeds, hasOpenExpectation:
		return StandsUndecided
	}
	return StandsMetIfSeen
}

// Downtime returns the yearly minutes that are compared with the error budget, or NaN if there is no estimate.
func (p YearPoint) Downtime() year.Estimate {
	if p.Result == nil {
		return NoEstimate
	}
	return p.Judged().BadMinutes
}

// EstimateMeetsGoal reports whether the point estimate is within the error budget. That is weaker than "met", which
// also needs the upper bound to be.
func (p YearPoint) EstimateMeetsGoal() bool {
	couldMeet := p.Estimated() && !p.CannotPass() && p.Goal > 0 && !p.Missed
	return couldMeet && p.Downtime().Value <= p.Budget
}

// CannotPass reports whether "met" is ruled out whatever the numbers are, because the architecture is not
// modelled or calls may be missing.
func (p YearPoint) CannotPass() bool { return p.Unmodelled() || p.NoAllClear != "" }

// HasOnlyInterval reports whether the trials may have missed the largest cause of downtime. The estimate
// counts such a cause as 0, so only the confidence interval is shown.
func (p YearPoint) HasOnlyInterval() bool { return p.Result != nil && LacksEstimate(p.Result) }

// Estimated reports whether the configuration has a point estimate that is fit to show.
func (p YearPoint) Estimated() bool { return p.Result != nil && !p.HasOnlyInterval() }

// NoEstimate stands for an estimate that is missing.
var NoEstimate = year.Estimate{Value: math.NaN(), Low: math.NaN(), High: math.NaN()}

// having returns those of some axes that the configuration's variant has.
func (p YearPoint) having(all []experiments.Axis) []experiments.Axis {
	return slices.DeleteFunc(slices.Clone(all), func(a experiments.Axis) bool { return p.Coordinates[a.Path] == "" })
}
