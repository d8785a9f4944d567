package judge

import (
	"nines/experiments"
	"nines/experiments/internal/verdicts/caveat"
	"nines/experiments/internal/vocabulary/contract"
	"nines/sim/words"
)

// NoAllClear says in a clause why a scenario cannot pass, and what to do. It is empty if it can.
// A further dependency only adds failures, so unlike NotJudged it lets a bad verdict stand.
func NoAllClear(s *experiments.Scenario) string { return NoAllClearWith(contract.MissingCalls(s)) }

// NoAllClearWith is NoAllClear for a result of which only the caveats are at hand.
func NoAllClearWith(caveats caveat.List) string {
	const namesMax = 3
	names := caveats.Only(caveat.MissingCall).Parts()
	if names == nil {
		return ""
	}
	return "calls may be missing (" + words.Some(names, namesMax) + "), so answer the import's questions first"
}

// WhyNoAllClear is NoAllClear as a sentence.
func WhyNoAllClear(s *experiments.Scenario) string { return sentence(NoAllClear(s)) }

func sentence(clause string) string {
	if clause == "" {
		return ""
	}
	return words.Capital(clause) + "."
}
