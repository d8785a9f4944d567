package lab

import (
	"nines/experiments"
	"nines/experiments/internal/course"
	"nines/sim"
	"nines/workloads/history"
)

// Writes are the last acknowledged writes to the key that a stop watches.
type Writes struct {
	Last    []Write `json:"last"`    // in the order in which they began
	Omitted int64   `json:"omitted"` // earlier ones
}

// Write is an operation that has stored a value.
type Write struct {
	At    Instant `json:"at"`   // when it was acknowledged
	Load  string  `json:"load"` // empty: it was made by hand
	Value string  `json:"value"`
}

// writesMax is how many writes a pane has room for.
const writesMax = 3

// writesUntil returns the writes to the key of a moment that were acknowledged by some time.
func writesUntil(until sim.Time, m course.Moment, seen *experiments.Observation) Writes {
	var acknowledged history.History
	for _, l := range seen.Loads {
		if m.Open != "" && seen.Scenario.Store(l.Load.Calls) != m.Open {
			continue
		}
		for _, op := range l.Ops {
			storesValue := op.Verb.Takes("NEW") && op.Succeeded() && !op.Mismatch
			if storesValue && op.Key == *m.Key && op.Return <= until {
				acknowledged = append(acknowledged, op)
			}
		}
	}
	acknowledged.Sort()
	w := Writes{Omitted: int64(max(0, len(acknowledged)-writesMax))}
	for _, op := range acknowledged[w.Omitted:] {
		told := tell(&op, seen)
		w.Last = append(w.Last, Write{told.To, told.Load, op.Arg.String()})
	}
	return w
}
