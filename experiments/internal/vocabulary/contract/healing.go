package contract

import (
	"slices"

	"nines/experiments"
	"nines/sim"
)

// This file tells when faults end. An Episode is one occurrence of a fault: As is that fault's
// definition, and InForce means that it is active now. The operator is a simulated person who repairs
// faults.

// LastHealing returns when the last fault of a run ended: sim.Start if there was none, and
// sim.Never if one is still active. Liveness checks count from that time.
func LastHealing(o *experiments.Observation) sim.Time {
	healed := sim.Start
	for _, p := range o.Episodes {
		healed = max(healed, p.To)
	}
	return healed
}

// IsForGood reports whether some faults are active and all of them are permanent: neither their
// schedule nor an operator would end them in a longer run.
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
