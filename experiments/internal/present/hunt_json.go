package present

import (
	"nines/experiments"
	"nines/experiments/hunt"
	"nines/experiments/internal/judge"
	"nines/experiments/internal/verdicts/caveat"
	"nines/experiments/report"
)

// This file defines the JSON of nines hunt, which tries random fault schedules (worlds) until one violates
// an invariant (a rule). An unreached system is one that no workload reaches. Differences are known
// differences between a model and the real product.

// Hunted is what hunt --json prints.
type Hunted struct {
	Scenario  string      `json:"scenario"`
	Seed      report.Seed `json:"seed"`
	Found     *FoundWorld `json:"found"`               // null if no invariant was violated
	Undecided string      `json:"undecided,omitempty"` // why finding no violation is inconclusive
	hunt.Coverage

	RankedCaveats caveat.List `json:"rankedCaveats,omitempty"`
}

// Qualify sets RankedCaveats from the file and from the runs. Unreached systems are mentioned only
// if nothing was found, because they cannot invalidate a counterexample.
func (h *Hunted) Qualify(file *experiments.File) {
	var names []string
	var ofVariants []caveat.List
	for _, s := range file.Variants {
		own := judge.Unmodelled(s) // systems configured with an architecture that their model lacks
		if h.Found == nil {
			own = own.With(judge.Unreached(s)...)
		}
		names, ofVariants = append(names, s.Name), append(ofVariants, own)
	}
	differences := h.Caveats
	if differences == nil { // an old folder has only their sentences
		differences = storedCaveats(nil, h.Differences)
	}
	h.RankedCaveats = ranked(file.Caveats, caveat.Across(names, ofVariants), differences, caveat.Of(caveat.RulesNotHunted, h.Skipped))
}

// FoundWorld describes a violation. Faults and Operations count those of the shrunk counterexample.
type FoundWorld struct {
	World      report.Seed `json:"world"` // the seed of the fault schedule that found it
	Variant    string      `json:"variant"`
	Rule       string      `json:"rule"`
	Why        string      `json:"why"`
	Faults     int         `json:"faults"`
	Operations int         `json:"operations"`
	Seed       report.Seed `json:"seed"` // with which the file fails
	File       string      `json:"file"`
	Promised   bool        `json:"promised,omitempty"` // Rule is a default, because the scenario states no invariant
}
