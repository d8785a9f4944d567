package faultrate

import "nines/experiments"

// FitOf returns the fit to records from which a fault has its rate, or nil.
func FitOf(s *experiments.Scenario, fault string) *experiments.Fit {
	for i, f := range s.Fits {
		if fault == f.Fault || fault == f.Shock && f.Shock != "" {
			return &s.Fits[i]
		}
	}
	return nil
}

// IsFittedShock tells whether a fault is the shock of a fit. It has no entry of its own that could be
// changed, and follows that of the independent failures.
func IsFittedShock(s *experiments.Scenario, fault string) bool {
	f := FitOf(s, fault)
	return f != nil && f.Shock == fault
}
