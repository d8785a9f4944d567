package judge

import (
	"slices"

	"nines/experiments"
	"nines/sim"
)

// LastHealing returns when the last fault of a run ended: sim.Start if there was none, and
// sim.Never if one is still in force. Rules of progress count from then.
func LastHealing(o *experiments.Observation) sim.Time {
	healed := sim.Start
	for _, p := range o.Episodes {
		healed = max(healed, p.To)
	}
	return healed
}

// IsForGood tells whether faults are in force and none of them would end in a longer run, by its
// schedule or by an operator.
func IsForGood(w *experiments.World) bool {
	mayEnd := func(p *experiments.Episode) bool {
		if !w.InForce(p) {
			return false
		}
		_, ends := p.As.Length()
		if operator := w.Operator(); !ends && operator != nil {
			ends, _ = operator.Ends(p.As)
		}
		return ends
	}
	return slices.ContainsFunc(w.Episodes, w.InForce) && !slices.ContainsFunc(w.Episodes, mayEnd)
}
