package year

import (
	"cmp"

	"nines/experiments/internal/failure/estimate"
	"nines/experiments/internal/failure/ledger"
	"nines/experiments/internal/failure/plan"
	"nines/experiments/stats"
	"nines/sim/dist"
)

// Imprecision says why the interval of a point of a Sweep spans more than half a nine, and what would help.
type Imprecision struct {
	Unknown string `json:"unknown,omitempty"` // what was not simulated; empty if there were just too few trials
	Needs   int64  `json:"needs,omitempty"`   // a rough guess of the Work of the whole Sweep; 0 if no budget helps
	Remedy  string `json:"remedy,omitempty"`  // a change of the scenario or of a flag that would help, if one is known
}

// imprecision is nil if the interval of the study spans at most half a nine.
func (s *Study) imprecision() *Imprecision {
	// Bounds fall with the work, and sampling error with its root. But the bounds of a mode with its
	// first few trials go all at once, so a very wide interval says little about the work.
	const margin, factorMin, factorMax = 2, 4, 16
	e := s.judged()
	i := e.Interval(stats.Confidence).Within(0, Minutes)
	excess := plan.ExcessInNines(i.Value, i.Value-i.Low, i.High-i.Value)
	if excess <= 1 {
		return nil
	}
	if doubt, stays := staysWide(e); stays {
		why := cmp.Or[ledger.Cause](doubt.Why, ledger.WhyTooLong)
		return &Imprecision{Unknown: why.String(), Remedy: advice(0, why)}
	}
	needs := dist.Saturate(min(max(factorMin, margin*excess), factorMax) * float64(s.Options.Work))
	switch half, why := (i.High-i.Low)/2, e.Unknown.Why; {
	case e.Unknown.More+e.Unknown.Less > half && why != nil:
		return &Imprecision{Unknown: why.String(), Needs: needs, Remedy: ledger.Remedy(why)}
	case e.Untried > half:
		return &Imprecision{Unknown: ledger.WhyUntried.String(), Needs: needs}
	}
	return &Imprecision{Needs: needs}
}

// staysWide returns the time that no budget can simulate, and whether that alone spans more than half a nine.
func staysWide(e *estimate.Estimate) (doubt ledger.Doubt, stays bool) {
	for _, l := range e.Lines {
		if isBeyondAnyBudget(l.Unknown) {
			doubt.Add(l.Unknown)
		}
	}
	return doubt, plan.ExcessInNines(max(0, e.Minutes), doubt.Less, doubt.More) > 1
}
