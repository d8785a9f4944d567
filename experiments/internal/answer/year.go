package answer

import (
	"cmp"
	"slices"

	"nines/experiments"
	"nines/experiments/document"
	"nines/experiments/internal/failure/estimate"
	"nines/experiments/internal/failure/rates"
	"nines/experiments/internal/verdicts/caveat"
	"nines/experiments/report"
	"nines/experiments/year"
)

// OneYear is the yearly estimate of one variant, with its sensitivity to the inputs.
type OneYear struct {
	Variant string `json:"variant"`
	*year.Result
	Years  year.Years   `json:"years"`  // how downtime varies from year to year
	Flips  []year.Flip  `json:"flips"`  // the failure rates at which the verdict would change
	Ranges []year.Range `json:"ranges"` // the results at both ends of each input given as a range

	Halves []year.Trial `json:"halves,omitempty"` // the results with the fit to each half of the logs under records

	PossibleFlips []year.Flip `json:"possibleFlips,omitempty"` // the rates from which unsimulated failure modes may change it

	FulfilledYears year.Years `json:"fulfilledYears,omitzero"`
	SkippedRules   []string   `json:"skippedRules,omitempty"` // expectations of the scenario that were not checked

	Loads []string `json:"countedLoads,omitempty"` // the workloads counted, if the goal excludes others

	Shares []year.Share `json:"shares,omitempty"` // the ratio measures under measure.report

	Assumed       []rates.Assumption `json:"assumedRates,omitempty"`
	AssumedFactor float64            `json:"assumedRatesFlipAt,omitempty"`     // the factor on all assumed rates that changes the verdict
	AssumedMargin float64            `json:"assumedRatesFlipMargin,omitempty"` // of that factor, as in year.Flip

	Ledgers []estimate.Audit `json:"ledgers,omitempty"` // of the failure modes that were asked for

	Interrupted bool `json:"interrupted,omitempty"`
}

// AllYears is what year --json prints: the first variant, and a list of all if there are several.
type AllYears struct {
	Stamp
	Scenario string      `json:"scenario"`
	Hash     string      `json:"scenarioHash"`
	Seed     report.Seed `json:"seed"`
	OneYear
	Variants []OneYear `json:"variants,omitempty"`
	Results  string    `json:"results,omitempty"` // the folder; not in its own year.json

	AxesLeftOut []string `json:"axesLeftOut,omitempty"` // the paths of the study's axes

	RankedCaveats caveat.List `json:"rankedCaveats,omitempty"` // of all variants
}

// NewYears returns the answer for the years of some variants of a file. There must be at least one.
func NewYears(file *experiments.File, by Stamp, seed uint64, all []OneYear) *AllYears {
	y := &AllYears{Stamp: by, Scenario: file.Name, Hash: document.Hash(file.Tree), Seed: report.Seed(seed), OneYear: all[0], AxesLeftOut: axesOf(file)}
	if len(all) > 1 {
		y.Variants = all
	}
	y.Qualify(file)
	return y
}

// All returns the year of each variant.
func (y *AllYears) All() []OneYear {
	if len(y.Variants) > 0 {
		return y.Variants
	}
	return []OneYear{y.OneYear}
}

// Only implements OfVariants.
func (y *AllYears) Only(variant string) Answer {
	i := slices.IndexFunc(y.All(), func(one OneYear) bool { return one.Variant == variant })
	if i < 0 {
		return nil
	}
	only := *y
	only.OneYear, only.Variants, only.RankedCaveats = y.All()[i], nil, y.CaveatsOf(y.All()[i])
	return &only
}

// Verdict returns that on the worst variant.
func (y *AllYears) Verdict() Status { return worst(y.All()) }

// Verdict combines the verdicts on the goal and on each expectation.
func (y OneYear) Verdict() (s Status) {
	if y.Goal > 0 || y.Missed {
		s = StatusOf(y.Met, y.Missed)
	}
	for _, r := range y.Rules {
		s = max(s, StatusOf(r.Met, r.Missed))
	}
	if y.NoAllClear != "" {
		s = max(s, Undecided)
	}
	return s
}

// AsJudged returns the year with the numbers that decide the goal in its Result.
func (y OneYear) AsJudged() OneYear {
	if y.CountsAsyncWork() {
		work := *y.Fulfilled
		work.Met, work.Missed, work.Advice, work.Rules = y.Met, y.Missed, y.Advice, y.Rules
		y.Result, y.Years = &work, y.FulfilledYears
	}
	return y
}

// KnowsBreakEven reports whether the flips are fit to show. They follow from the estimate, so that must be
// finished, and neither lack something that matters nor lie far below its upper bound.
func (y OneYear) KnowsBreakEven() bool {
	return y.Goal > 0 && y.IsComplete() && !IsFarBelowUpperBound(y.Result)
}

// IsComplete reports whether the estimate is finished, and all that matters was simulated.
func (y OneYear) IsComplete() bool { return !y.Interrupted && y.Unknown.What == "" }

// OnlyAllowanceExceeds reports whether some downtime, such as that at one end of a range, leaves the goal
// undecided only because of the allowance for unobserved failures.
func (y OneYear) OnlyAllowanceExceeds(bad year.Estimate, met bool) bool {
	canBeMet := !y.Interrupted && !y.Unmodelled() && y.NoAllClear == ""
	return canBeMet && !met && bad.High < y.Budget
}

// Interrupt marks a year of a command that was stopped, and withdraws each "met".
func (y *OneYear) Interrupt() {
	y.Interrupted, y.Met, y.Caveats = true, false, y.Caveats.WithoutPremises()
	y.Flips, y.PossibleFlips, y.AssumedFactor, y.AssumedMargin = nil, nil, 0, 0
	if y.Fulfilled != nil {
		y.Fulfilled.Met = false
	}
	for i := range y.Rules {
		y.Rules[i].Met = false
	}
	for i := range y.Ranges { // inputs given as ranges, each estimated at three values
		r := &y.Ranges[i]
		r.Low.Met, r.Middle.Met, r.High.Met = false, false, false
	}
	for i := range y.Halves {
		y.Halves[i].Met = false
	}
}

// Remark adds caveats that the study does not know.
func (y *OneYear) Remark(more caveat.List) {
	if len(more) > 0 {
		y.Remarks, y.Caveats = append(y.Remarks, more.Strings()...), y.Caveats.With(more...)
	}
}

// DissentingHalves returns the halves of the logs that would change the verdict on the goal. So does one that is
// undecided, if its estimate lies on the other side of the error budget.
func (y OneYear) DissentingHalves() []year.Trial {
	return slices.DeleteFunc(slices.Clone(y.Halves), func(half year.Trial) bool {
		switch {
		case y.Goal == 0 || half.BadMinutes == nil:
			return true
		case y.Met:
			return half.Judged().Value <= y.Budget
		case y.Missed:
			return half.Judged().Value > y.Budget
		}
		return !half.Met && !half.Missed
	})
}

// Best returns the variant to show in detail. It prefers variants that meet the goal, among those the
// ones that lose no data, and then the least downtime. Variants whose architecture is not modelled come
// last.
func Best(all []OneYear) OneYear {
	rank := func(y OneYear) int {
		switch {
		case y.Unmodelled():
			return 3
		case !y.Met:
			return 2
		case y.Losses > 0:
			return 1
		}
		return 0
	}
	return slices.MinFunc(all, func(a, b OneYear) int {
		return cmp.Or(rank(a)-rank(b), cmp.Compare(a.Judged().BadMinutes.Value, b.Judged().BadMinutes.Value))
	})
}

// AsyncWorkAddsDowntime reports whether counting asynchronous work changes the printed minutes. If not, the output
// mentions only availability.
func (y OneYear) AsyncWorkAddsDowntime() bool {
	limits := BudgetLimits(y.Result)
	return y.Fulfilled != nil && FormatEstimate(y.Fulfilled.BadMinutes, limits...) != FormatEstimate(y.BadMinutes, limits...)
}

// CountsAsyncWork reports whether the numbers that decide the goal differ from those of the responses alone.
func (y OneYear) CountsAsyncWork() bool { return y.AsyncWorkAddsDowntime() && !y.YieldOnly }

// IsFarBelowUpperBound reports whether there is no verdict, and the estimate is so far below its upper bound
// that printing it as the result would mislead.
func IsFarBelowUpperBound(r *year.Result) bool {
	const boundRatio = 10 // heuristic: an order of magnitude
	open := !r.Met && !r.Missed && (r.Goal > 0 || r.Unknown.What != "")
	return open && boundRatio*r.BadMinutes.Value <= r.BadMinutes.High
}

// LacksEstimate reports whether a year has only a confidence interval that is fit to show.
func LacksEstimate(r *year.Result) bool {
	const fiveNines = 1e-5 * year.Minutes // less downtime hardly matters, even without a goal
	return IsFarBelowUpperBound(r.Judged()) && r.Judged().BadMinutes.High > cmp.Or(r.Budget, fiveNines)
}

// UndecidedResult returns the result whose uncertainty keeps the goal undecided, or nil. A goal on completed work
// also needs the availability to be met, so either result can be the one.
func (y OneYear) UndecidedResult() *year.Result {
	if y.Met || y.Missed {
		return nil
	}
	for _, r := range []*year.Result{y.Judged(), y.Result} {
		if r != nil && r.Doubt != nil {
			return r
		}
	}
	return nil
}

// EstimateOf returns the estimate of a share, or nil.
func (y OneYear) EstimateOf(measure string) *year.Estimate {
	if i := slices.IndexFunc(y.Shares, func(s year.Share) bool { return s.Measure == measure }); i >= 0 {
		return y.Shares[i].Estimate
	}
	return nil
}

// axesOf returns the paths of the axes of a study.
func axesOf(file *experiments.File) (paths []string) {
	for _, axis := range file.Study.Axes {
		paths = append(paths, axis.Path)
	}
	return paths
}
