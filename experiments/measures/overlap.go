package measures

import (
	"nines/experiments"
	"nines/nodes/ask"
	"nines/sim"
)

// stepsOverlap tells whether, in a script that a check judges, a user began a step before the answer
// to an earlier one. The check takes the two as concurrent, which the author seldom means.
func stepsOverlap(o *experiments.Observation, store, of string) bool {
	for _, l := range o.Loads {
		isJudged := l.Load.Name == of || of == store && o.Scenario.Store(l.Load.Calls) == store
		if !isJudged || !l.Load.ByUsers() {
			continue
		}
		busyUntil := make(map[uint64]sim.Time)
		for _, op := range o.History(l.Load.Name) {
			if op.Invoke < busyUntil[op.Client] {
				return true
			}
			if op.Outcome == ask.OK {
				busyUntil[op.Client] = op.Return
			}
		}
	}
	return false
}
