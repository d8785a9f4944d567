package contract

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
