package judge

import (
	"time"

	"nines/experiments"
)

// Parts is into how many the measured window is divided to find a collapse.
const Parts = 60

// PartLength returns how long each is.
func PartLength(w experiments.Window) time.Duration { return (w.Length() + Parts - 1) / Parts }

// Crowder is the account of a system that can tell when it was overloaded.
type Crowder interface {
	// Crowded has a bit for each part of the measured window in which most requests found no room.
	Crowded(o *experiments.Observation, system string) uint64
}

// Crowded has a bit for each part of a run in which some system was overloaded.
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

// covered has a bit for each part that lies wholly within a spell.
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
