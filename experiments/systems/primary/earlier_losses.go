package primary

import (
	"slices"

	"nines/experiments"
	"nines/nodes/ask"
	"nines/sim"
	"nines/workloads/measure"
)

// lostEarlierUntil separates the losses of a fault that strikes at some time from those of earlier faults.
// A lost write that was acknowledged before the time returned was gone already, because a later write
// had entered the surviving log by then, and a log has no gaps. Without such proof the result is
// sim.Start, so that an RPO is never too short.
func lostEarlierUntil(o *experiments.Observation, args experiments.Arguments, strike sim.Time) sim.Time {
	isEarlier := func(p *experiments.Episode) bool { return p.Fault != args["fault"] && !p.Missed && p.From < strike }
	mayHaveGaps := len(accountOf(o, args["system"]).repairs) > 0 // after a restore
	until := sim.Start
	if mayHaveGaps || !slices.ContainsFunc(o.Episodes, isEarlier) {
		return until
	}
	for _, write := range survivingWrites(o, args["system"]) {
		if write.To <= strike {
			until = max(until, write.From)
		}
	}
	return until
}

// survivingWrites returns when each write that has certainly survived was invoked and acknowledged.
func survivingWrites(o *experiments.Observation, system string) []measure.Window {
	return experiments.Once(o, "surviving writes of "+system, func(whole *experiments.Observation) (writes []measure.Window) {
		left := accountOf(whole, system)
		for part := range whole.AskedByKeys(system) {
			for i := range part {
				if op := &part[i]; op.Mutates() && op.Outcome == ask.OK && left.Surviving(op).Least > 0 {
					writes = append(writes, measure.Window{From: op.Invoke, To: op.Return})
				}
			}
		}
		return writes
	})
}
