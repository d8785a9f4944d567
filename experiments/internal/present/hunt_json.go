package present

import (
	"nines/experiments/hunt"
	"nines/experiments/report"
)

// Hunted is what hunt --json prints.
type Hunted struct {
	Scenario  string      `json:"scenario"`
	Seed      report.Seed `json:"seed"`
	Found     *FoundWorld `json:"found"`               // null: no rule was broken
	Undecided string      `json:"undecided,omitempty"` // why it is no evidence that none was
	hunt.Coverage
}

// FoundWorld is the world that broke a rule.
type FoundWorld struct {
	World      report.Seed `json:"world"` // the seed of the world that broke the rule
	Variant    string      `json:"variant"`
	Rule       string      `json:"rule"`
	Why        string      `json:"why"`
	Faults     int         `json:"faults"`
	Operations int         `json:"operations"`
	Seed       report.Seed `json:"seed"` // with which the file fails
	File       string      `json:"file"`
	Promised   bool        `json:"promised,omitempty"` // see hunt.Found
}
