package judge

import (
	"nines/experiments"
	"nines/experiments/internal/verdicts/caveat"
	"nines/sim/words"
)

// incomplete is implemented by the options of an imported system that may make calls which the
// importer could not resolve.
type incomplete interface{ MissingCalls() []string }

// MissingCalls returns a caveat that names the unresolved calls. It includes those of systems that
// no workload reaches, because the call to such a system may be missing too.
func MissingCalls(variants ...*experiments.Scenario) caveat.List {
	var names []string
	for _, s := range variants {
		for _, p := range s.Systems {
			if caller, ok := p.Options.(incomplete); ok {
				for _, call := range caller.MissingCalls() {
					names = words.Once(names, p.Name+"."+call)
				}
			}
		}
	}
	return caveat.Of(caveat.MissingCall, names)
}

// NoAllClear says in a clause why a scenario cannot pass, and what to do. It is empty if it can.
// A further dependency only adds failures, so unlike NotJudged it lets a bad verdict stand.
func NoAllClear(s *experiments.Scenario) string { return NoAllClearWith(MissingCalls(s)) }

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
