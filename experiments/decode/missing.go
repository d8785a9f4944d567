package decode

import (
	"nines/experiments"
	"nines/experiments/internal/verdicts/caveat"
	"nines/sim/words"
)

// incomplete are the options of a system that may make calls which the scenario lacks.
type incomplete interface{ MissingCalls() []string }

// missingCalls names these calls, because no verdict counts the failures of what they lead to.
func missingCalls(f *experiments.File) caveat.List {
	var names []string
	for _, s := range f.Variants {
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
