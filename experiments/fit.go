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
