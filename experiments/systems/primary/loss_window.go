package primary

import (
	"slices"

	"nines/experiments"
	"nines/nodes"
	"nines/nodes/ask"
	protocol "nines/nodes/replication/primary"
	"nines/sim"
	"nines/workloads/history"
	"nines/workloads/measure"
)

// This file decides which lost writes count towards the RPO of a fault. In doubt a write counts, even if
// that puts it into the windows of two faults.

// lostEarlierUntil returns a time such that the lost writes that were acknowledged before it were gone
// already when a fault struck. That is when the store last settled on one primary, if a write has
// entered the surviving log since: a log has no gaps, so this primary never had them. Without such
// proof the result is sim.Start.
func lostEarlierUntil(o *experiments.Observation, args experiments.Arguments, strike sim.Time) sim.Time {
	system := args["system"]
	isEarlier := func(p *experiments.Episode) bool { return p.Fault != args["fault"] && !p.Missed && p.From < strike }
	mayHaveGaps := len(accountOf(o, system).repairs) > 0 // after a restore
	if mayHaveGaps || !slices.ContainsFunc(o.Episodes, isEarlier) {
		return sim.Start
	}
	// After a split brain there are two logs until one is rolled back, and the fault may decide which survives.
	split, rollback := lastOccurrence(o, system, splitBrain, strike), lastOccurrence(o, system, protocol.Diverged, strike)
	if rollback.From < split.To {
		return sim.Start
	}
	lastSurvivor := sim.Start
	for _, write := range survivingWrites(o, system) {
		if write.To <= strike {
			lastSurvivor = max(lastSurvivor, write.From)
		}
	}
	promotion := lastOccurrence(o, system, protocol.Promotion, lastSurvivor)
	if split.To > promotion.From { // the primary that has won has had the only log ever since
		return lastSurvivor
	}
	return promotion.From
}

// lastOccurrence returns the occurrence of a system's event that began last, up to a time. If there is
// none, its times are sim.Start.
func lastOccurrence(o *experiments.Observation, system string, event *nodes.Event, until sim.Time) (last experiments.Occurrence) {
	for _, c := range o.Occurrences {
		if c.System == system && c.Event == event.Name && c.From <= until && c.From >= last.From {
			last = c
		}
	}
	return last
}

// cutOffBranches returns the lost branches of the log that began by the end of a network fault, each from
// its first acknowledgement to its last. A primary that is cut off may go on accepting writes until it
// hears of its successor, even after the fault. Writes acknowledged before since do not count.
func cutOffBranches(o *experiments.Observation, args experiments.Arguments, lost history.History, since, strike sim.Time) (branches []measure.Window) {
	episode := slices.IndexFunc(o.Episodes, func(p *experiments.Episode) bool {
		isNetworkFault := p.As != nil && (p.As.Kind.Groups || p.As.Kind.Path)
		return p.Fault == args["fault"] && p.From == strike && isNetworkFault
	})
	if episode < 0 {
		return nil
	}
	changes := primaryChanges(o, args["system"])
	var terms []term // of the branches
	for _, op := range lost {
		if op.Return < since {
			continue
		}
		t := termOf(&op, changes)
		if i := slices.Index(terms, t); i >= 0 {
			branches[i] = measure.Window{From: min(branches[i].From, op.Return), To: max(branches[i].To, op.Return)}
		} else {
			terms, branches = append(terms, t), append(branches, measure.Window{From: op.Return, To: op.Return})
		}
	}
	return slices.DeleteFunc(branches, func(b measure.Window) bool { return b.From > o.Episodes[episode].To })
}

// primaryChanges returns the promotions of a system, and the rollback with which each deposed primary
// gave up its branch of the log.
func primaryChanges(o *experiments.Observation, system string) (changes []experiments.Occurrence) {
	hasBranch := make(map[nodes.ID]bool)
	for _, c := range o.Occurrences {
		promoted, givesUp := c.Event == protocol.Promotion.Name, c.Event == protocol.Diverged.Name && hasBranch[c.Machine]
		if c.System == system && (promoted || givesUp) {
			changes, hasBranch[c.Machine] = append(changes, c), promoted
		}
	}
	return changes
}

// term identifies one period of a machine as the primary.
type term struct {
	machine int64
	after   sim.Time
}

// termOf returns the term in which a lost write was accepted. Behind a load balancer, the history does not
// name the primary. There, the lost writes between two rollbacks count as those of one term.
func termOf(write *history.Op, changes []experiments.Occurrence) term {
	const unknown = -1
	t := term{machine: unknown}
	for _, c := range changes {
		switch promoted := c.Event == protocol.Promotion.Name; {
		case promoted && int64(c.Machine) == write.Node && c.From <= write.Return:
			t = term{write.Node, c.From}
		case !promoted && t.machine == unknown && c.From <= write.Invoke:
			t.after = c.From
		}
	}
	return t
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
