package judge

import (
	"nines/experiments"
	"nines/experiments/internal/vocabulary/contract"
)

// This file finds when a run was overloaded. An Observation is what a run has recorded, and an account
// is one system's part of that. The Backlog of a pool or server lists the time spans in which requests
// queued for it.

// Crowded returns a bit for each slice of the window in which some system, connection pool or
// server was overloaded.
func Crowded(o *experiments.Observation) (parts uint64) {
	for i := range o.Scenario.Systems {
		name := o.Scenario.Systems[i].Name
		if c, ok := o.Account(name).(contract.Crowder); ok {
			parts |= c.Crowded(o, name)
		}
	}
	for _, u := range o.Pools {
		parts |= covered(o.Scenario.Window, u.Backlog)
	}
	for _, u := range o.Servers {
		parts |= covered(o.Scenario.Window, u.Backlog)
	}
	return parts
}

// covered returns a bit for each slice that lies entirely within one of the time spans.
func covered(w experiments.Window, spells experiments.Spells) (parts uint64) {
	for _, s := range spells {
		for i, from := 0, w.From; from < w.To; i, from = i+1, from.Add(contract.PartLength(w)) {
			if s.From <= from && min(w.To, from.Add(contract.PartLength(w))) <= s.To {
				parts |= 1 << i
			}
		}
	}
	return parts
}
