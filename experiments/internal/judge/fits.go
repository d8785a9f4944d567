package judge

import (
	"nines/experiments"
	"nines/experiments/internal/verdicts/caveat"
)

// Fits returns the figures of the faults that are fitted to records, and the reasons to doubt them.
func Fits(s *experiments.Scenario) (all caveat.List) {
	for _, f := range s.Fits {
		all = all.With(f.Caveats...)
	}
	return all
}

// FixedInputs returns the caveats of a command that tries neither the ends of ranges nor the halves of logs.
func FixedInputs(s *experiments.Scenario) caveat.List {
	all := rangesAtMiddle(s).With(Fits(s)...)
	if s.Halves != nil {
		all = all.With(caveat.New(caveat.WholeLog, nil))
	}
	return all
}
