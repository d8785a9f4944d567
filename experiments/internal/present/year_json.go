package present

import (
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

	PossibleFlips []year.Flip `json:"possibleFlips,omitempty"` // the rates from which unsimulated failure modes may change it

	FulfilledYears year.Years `json:"fulfilledYears,omitzero"`
	SkippedRules   []string   `json:"skippedRules,omitempty"` // expectations of the scenario that were not checked

	Loads []string `json:"countedLoads,omitempty"` // the workloads counted, if the goal excludes others

	Shares []year.Share `json:"shares,omitempty"` // the ratio measures under measure.report

	Assumed       []rates.Assumption `json:"assumedRates,omitempty"`
	AssumedFactor float64            `json:"assumedRatesFlipAt,omitempty"`     // the factor on all assumed rates that changes the verdict
	AssumedMargin float64            `json:"assumedRatesFlipMargin,omitempty"` // of that factor, as in year.Flip

	Interrupted bool `json:"interrupted,omitempty"`

	responsesOnly *year.Result // the availability, if judgedYears has replaced Result with completed work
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
