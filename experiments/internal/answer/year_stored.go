package answer

import (
	"nines/experiments"
	"nines/experiments/document"
	"nines/experiments/year"
)

// ReadYear reads and validates a results folder of nines year, and fills in what older formats lack.
func ReadYear(folder Folder) (*AllYears, error) {
	y, err := parse[AllYears](folder, YearFile, yearKeys()...)
	if err != nil {
		return nil, err
	}
	for _, one := range y.All() {
		if why := one.inconsistency(); why != "" {
			return nil, damaged(YearFile, why)
		}
	}
	if y.Hash == "" { // format 1; only the caption needs it
		raw, _ := folder(ScenarioFile)
		if doc, err := document.Parse(ScenarioFile, raw); err == nil && len(raw) > 0 {
			y.Hash = document.Hash(doc.Root)
		}
	}
	if y.RankedCaveats == nil {
		y.Qualify(new(experiments.File)) // rebuilds them from the result
	}
	return y, nil
}

// yearKeys returns the JSON keys that every release has written. A file without one of them is damaged.
func yearKeys() []string {
	return []string{"seed", "goal", "availability", "badMinutes", "omitted", "risks", "met", "missed", "years"}
}

// inconsistency describes an inconsistency in a stored result, or returns "". It keeps a damaged file from causing
// a panic or a false "met".
func (y OneYear) inconsistency() string {
	lacksRisks := y.Result == nil || len(y.Risks) == 0 || len(y.Judged().Risks) == 0
	switch {
	case lacksRisks:
		return "a year has no risks"
	case lacksDoubtedMode(y.Result) || lacksDoubtedMode(y.Judged()):
		return "its largest uncertainty refers to a failure mode that is not listed"
	case y.Availability == year.Estimate{} && y.BadMinutes.Value < year.Minutes/2: // a real 0% would come with a year of downtime
		return "a year has no availability"
	case y.Met && y.contradictsMet():
		return "it calls a goal met, but its numbers contradict that"
	}
	return ""
}

// contradictsMet reports whether anything in the result rules out the verdict "met".
func (y OneYear) contradictsMet() bool {
	return y.Missed || y.NoAllClear != "" || mayExceedBudget(y.Result) || mayExceedBudget(y.Judged())
}

// lacksDoubtedMode reports whether the largest uncertainty refers to a failure mode that r does not have.
func lacksDoubtedMode(r *year.Result) bool {
	return r.Doubt != nil && (r.Doubt.Mode < 0 || r.Doubt.Mode >= len(r.Modes))
}

// mayExceedBudget reports whether the upper bound plus the allowance for unobserved failures is over the error
// budget, which rules out "met".
func mayExceedBudget(r *year.Result) bool {
	return r.BadMinutes.High+r.Omitted.BadMinutes > r.Budget*(1+rounding)
}

// rounding is the tolerance for sums of stored numbers, which have nine significant digits.
const rounding = 2e-8
