package experiments

import "nines/experiments/internal/verdicts/caveat"

// Fit says which faults stand for one that is written with the key records. Scenario.Faults has them
// as ordinary faults, whereas Scenario.Resolved has only what was written.
type Fit struct {
	Fault  string // the independent failures, which keep the written name
	Shock  string // the common failures; empty if the log shows none
	Source string // the file of the log, or the name of a published fleet

	Caveats caveat.List // the fitted figures, and any reason to doubt them
}

// FitOf returns the fit to which a fault belongs, or nil.
func (s *Scenario) FitOf(fault string) *Fit {
	for i, f := range s.Fits {
		if fault == f.Fault || fault == f.Shock && f.Shock != "" {
			return &s.Fits[i]
		}
	}
	return nil
}

// IsFittedShock tells whether a fault is the shock of a fit. It has no entry of its own that could be
// changed, and follows that of the independent failures.
func (s *Scenario) IsFittedShock(fault string) bool {
	f := s.FitOf(fault)
	return f != nil && f.Shock == fault
}
