package contract

import (
	"nines/experiments"
	"nines/experiments/internal/scenarios/traits"
	"nines/experiments/internal/verdicts/caveat"
	"nines/sim/words"
)

// MissingCalls returns a caveat that names the unresolved calls. It includes those of systems that
// no workload reaches, because the call to such a system may be missing too.
func MissingCalls(variants ...*experiments.Scenario) caveat.List {
	var names []string
	for _, s := range variants {
		for _, p := range s.Systems {
			for _, call := range traits.Of(p.Options).MissingCalls {
				names = words.Once(names, p.Name+"."+call)
			}
		}
	}
	return caveat.Of(caveat.MissingCall, names)
}
