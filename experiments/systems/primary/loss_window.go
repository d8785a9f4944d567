package primary

import (
	"slices"

	"nines/experiments"
	"nines/nodes"
	"nines/nodes/ask"
	protocol "nines/nodes/replication/primary"
	"nines/sim"
	"nines/workloads/measure"
)

// This file decides which lost writes count towards the RPO of a fault. In doubt a write counts, even if
// that puts it into the windows of two faults.

// lostEarlierUntil returns a time such that the lost writes that were acknowledged before it were gone
// already when a fault struck. That is the last promotion after which a write entered the surviving log:
// a log has no gaps, so this primary never had them. Without such proof the result is sim.Start.
func lostEarlierUntil(o *experiments.Observation, args experiments.Arguments, strike sim.Time) sim.Time {
	system := args["system"]
	isEarlier := func(p *experiments.Episode) bool { return p.Fault != args["fault"] && !p.Missed && p.From < strike }
	mayHaveGaps := len(accountOf(o, system).repairs) > 0                    // after a restore
	hadTwoLogs := lastOccurrence(o, system, splitBrain, strike) > sim.Start // the fault may decide which survives
	if mayHaveGaps || hadTwoLogs || !slices.ContainsFunc(o.Episodes, isEarlier) {
		return sim.Start
	}
	lastSurvivor := sim.Start
	for _, write := range survivingWrites(o, system) {
		if write.To <= strike {
			lastSurvivor = max(lastSurvivor, write.From)
		}
	}
	return lastOccurrence(o, system, protocol.Promotion, lastSurvivor)
}

// lastOccurrence returns when an event of a system last began, up to a time; sim.Start if never.
func lastOccurrence(o *experiments.Observation, system string, event *nodes.Event, until sim.Time) sim.Time {
	last := sim.Start
	for _, c := range o.Occurrences {
		if c.System == system && c.Event == event.Name && c.From <= until {
			last = max(last, c.From)
		}
	}
	return last
}

// losingUntil returns until when a fault can doom newly acknowledged writes. For a network fault that is
// its end, because a primary that is cut off may go on accepting writes. For any other it is the strike.
func losingUntil(o *experiments.Observation, fault string, strike sim.Time) sim.Time {
	for _, p := range o.Episodes {
		isNetworkFault := p.As != nil && (p.As.Kind.Groups || p.As.Kind.Path)
		if p.Fault == fault && p.From == strike && isNetworkFault {
			return p.To
		}
	}
	return strike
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
