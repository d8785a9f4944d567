package judge

import (
	"time"

	"nines/experiments"
)

// This file finds when a run was overloaded. An Observation is what a run has recorded, and an account
// is one system's part of that. The Backlog of a pool or server lists the time spans in which requests
// queued for it.

// Parts is the number of equal slices into which the measured window is divided to detect an
// overload collapse. It must be at most 64, because a set of slices is a uint64.
const Parts = 60

// PartLength returns the length of one slice, rounded up.
func PartLength(w experiments.Window) time.Duration { return (w.Length() + Parts - 1) / Parts }

// Crowder is implemented by the account of a system that records when it was overloaded.
type Crowder interface {
	// Crowded returns a bit for each slice of the window in which most requests found no free capacity.
	Crowded(o *experiments.Observation, system string) uint64
}

// Crowded returns a bit for each slice of the window in which some system, connection pool or
// server was overloaded.
func Crowded(o *experiments.Observation) (parts uint64) {
	for i := range o.Scenario.Systems {
		name := o.Scenario.Systems[i].Name
		if c, ok := o.Account(name).(Crowder); ok {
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
		for i, from := 0, w.From; from < w.To; i, from = i+1, from.Add(PartLength(w)) {
			if s.From <= from && min(w.To, from.Add(PartLength(w))) <= s.To {
				parts |= 1 << i
			}
		}
	}
	return parts
}
