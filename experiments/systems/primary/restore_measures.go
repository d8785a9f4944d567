package primary

import (
	"fmt"
	"slices"
	"time"

	"nines/experiments"
	"nines/experiments/measures"
	protocol "nines/nodes/replication/primary"
	"nines/sim"
	"nines/workloads/history"
	"nines/workloads/measure"
)

const restoreTimeName = "restore-time"

// measuresOfRestores are those of whether and when missing data came back.
func measuresOfRestores() []*experiments.Measure {
	return []*experiments.Measure{
		{Name: "restored", Args: []experiments.Arg{measures.System}, Unit: experiments.Judgement, Whole: true, Evaluate: restored,
			Example: "restored(store)",
			Doc: "Whether the store got its data back after each deletion, and after each loss of all disks. The check is violated if " +
				"there was no readable backup, or if a permanent fault makes the backups unreachable. It is undecided if the run ends before the restore " +
				"has finished, or while no primary can be elected. The measures `lost` and `rpo` tell how much data the restore did not recover."},
		{Name: restoreTimeName, Args: []experiments.Arg{measures.System, {Name: "fault", Type: experiments.ArgFault}}, Unit: experiments.Recovery, Whole: true,
			Evaluate: restoreSpells,
			Values: func(o *experiments.Observation, args experiments.Arguments) []time.Duration {
				return measures.Ended(restoreSpells(o, args))
			},
			Clause:  "the time to restore the data of SYSTEM after fault FAULT was VALUE",
			Label:   "time from FAULT until the data of SYSTEM is restored",
			Title:   "time to restore the data",
			Example: "restore-time(store, oops)",
			Doc: "The median time from a fault that destroys data until the store serves the restored data. It includes detection, " +
				"download and log replay. It can be longer than the clients' recovery time (`rto`), which ends once requests succeed, even if they use other keys or find the deleted " +
				"keys empty. If the run ends before the data is back, the time is treated as a lower bound (censored). " +
				"A failover or a restart that undoes a deletion counts as a restore; `rpo` tells which writes it loses. " +
				"A fault that only delays the restore after another fault has no value, nor has one that erases a replica meanwhile if another keeps its log."},
	}
}

func restored(o *experiments.Observation, args experiments.Arguments) experiments.Quantity {
	system := args["system"]
	left, q := accountOf(o, system), experiments.Quantity{Unit: experiments.Judgement}
	switch last := len(left.repairs) - 1; {
	case left.emptied != nil:
		q.Verdict, q.Reason = experiments.Violated, uncopied(system, left.emptied[0])
	case !left.damaged && left.known:
		q.Verdict = experiments.Holds
	case !left.damaged || last < 0:
	case left.repairs[last].failed:
		q.Verdict, q.Reason = experiments.Violated, fmt.Sprintf("system %q has been missing data since %s, and no readable backup from before then was left", system, roughly(left.repairs[last].from))
	case left.stranded:
		q.Verdict, q.Reason = experiments.Violated, fmt.Sprintf("system %q has been missing data since %s, and its backups are permanently down or unreachable", system, roughly(left.repairs[last].from))
	case !o.Scenario.System(system).Options.(*options).any():
		q.Verdict, q.Reason = experiments.Violated, uncopied(system, left.repairs[last].from)
	}
	return q
}

func uncopied(system string, since sim.Time) string {
	return fmt.Sprintf("system %q has been missing data since %s, and has neither an archive nor a delayed replica", system, roughly(since))
}

// roughly prints a time in whole seconds.
func roughly(t sim.Time) string { return sim.FormatDuration(time.Duration(t).Truncate(time.Second)) }

// restoreSpells has one for each period with missing data, from the fault's first strike that concerns it,
// and one for each strike after which nobody could tell.
func restoreSpells(o *experiments.Observation, args experiments.Arguments) experiments.Quantity {
	left, q := accountOf(o, args["system"]), experiments.Quantity{Unit: experiments.Recovery}
	counted := make(map[int]bool)
	for _, at := range measures.Strikes(o, args["fault"]) {
		repairs := left.repairsCausedBy(o, args["fault"], at)
		for _, i := range repairs {
			if r := &left.repairs[i]; !counted[i] {
				back := r.restoredAt()
				q.Spells = append(q.Spells, experiments.Spell{Length: min(back, o.End).Sub(r.countedFrom(args["fault"], at)), Ended: back != sim.Never})
				counted[i] = true
			}
		}
		if since, isLeft := left.leftWithoutData(at, o.End); len(repairs) == 0 && isLeft {
			q.Spells = append(q.Spells, experiments.Spell{Length: o.End.Sub(left.struckAt(o, args["fault"], at, since))})
		}
	}
	return q
}

// leftWithoutData returns when a store without backups started empty between a strike and the next. After
// the last strike, it is the end of the run if it is not known by then which data survives.
func (a *account) leftWithoutData(at measures.Strike, end sim.Time) (since sim.Time, isLeft bool) {
	if i := slices.IndexFunc(a.emptied, func(t sim.Time) bool { return at.From < t && t <= at.Next }); i >= 0 {
		return a.emptied[i], true
	}
	return end, !a.known && at.Next == sim.Never
}

// struckAt returns when a strike took effect that left the store without data by some time. A leak does so
// when it kills the last primary.
func (a *account) struckAt(o *experiments.Observation, fault string, at measures.Strike, by sim.Time) sim.Time {
	if !isLeak(o, fault, at) {
		return at.From
	}
	for _, reign := range slices.Backward(a.reigns) {
		if reign.From < by {
			return max(at.From, min(reign.To, by))
		}
	}
	return at.From
}

func isLeak(o *experiments.Observation, fault string, at measures.Strike) bool {
	return slices.ContainsFunc(o.Episodes, func(p *experiments.Episode) bool {
		return p.Fault == fault && p.From == at.From && killsLater(p)
	})
}

// repairsOf returns the indexes of the periods with missing data that a strike may have caused or
// prolonged. A memory leak can cause several.
func (a *account) repairsOf(at measures.Strike) (indexes []int) {
	for i := range a.repairs {
		r := &a.repairs[i]
		isLeftToNextStrike := r.erased == 0 && r.from > at.Next // nothing shows that the data went before that
		if r.mayFollow(at.From) && at.From < r.to && !isLeftToNextStrike {
			indexes = append(indexes, i)
		}
	}
	return indexes
}

// repairsCausedBy is repairsOf without the periods in which the strike has certainly destroyed nothing.
// The rest of another fault's restore would be a short sample, and would lower the median.
func (a *account) repairsCausedBy(o *experiments.Observation, fault string, at measures.Strike) []int {
	isHarmless := func(i int) bool {
		r := &a.repairs[i]
		if r.erased == 0 || r.slowCause(fault, at) != nil {
			return false
		}
		findsDataGone := at.From > r.erased && !a.destroysMore(r, at)
		return findsDataGone || isLeak(o, fault, at) // a leak destroys data only as a slow cause
	}
	return slices.DeleteFunc(a.repairsOf(at), isHarmless)
}

// slowCause returns the one that is a strike of a fault, or nil.
func (r *repair) slowCause(fault string, at measures.Strike) *slowCause {
	if i := slices.IndexFunc(r.slowCauses, func(c slowCause) bool { return c.is(fault, at) }); i >= 0 {
		return &r.slowCauses[i]
	}
	return nil
}

// mayFollow tells whether a fault that began at some time was not too early to cause the damage. One that
// began at the same instant as a slow cause cannot be ruled out either.
func (r *repair) mayFollow(began sim.Time) bool {
	return r.struck <= began || slices.ContainsFunc(r.slowCauses, func(c slowCause) bool { return c.From == began })
}

// countedFrom returns when the time to restore begins for a strike. A leak strikes when it kills the process.
func (r *repair) countedFrom(fault string, at measures.Strike) sim.Time {
	if c := r.slowCause(fault, at); c != nil && killsLater(c.Episode) {
		return c.erased
	}
	return at.From
}

// restoredAt returns when the data was back, or sim.Never.
func (r *repair) restoredAt() sim.Time {
	if r.isForGood {
		return sim.Never
	}
	return r.to
}

// window returns the data loss window of a strike, given the writes that the restore left out. It ends when
// the last copy went, or with the last of those writes if that is later. A fault that stopped the process
// before the first erasure, such as a pause, ends it sooner.
func (r *repair) window(fault string, at measures.Strike, gap measure.Window) time.Duration {
	end, cause := r.erased, r.slowCause(fault, at)
	stoppedFirst := cause != nil && stopsAtOnce(cause.Episode) && gap.From < at.From && at.From < r.struck
	if r.erased == 0 || stoppedFirst {
		end = at.From
	}
	return max(end, gap.To).Sub(min(end, gap.From))
}

func holds(parts map[protocol.Part]bool, op *history.Op) bool {
	lacks := func(key uint64) bool { return !parts[protocol.Part{Write: uint64(op.ID), Key: key}] }
	return !lacks(op.Key) && !slices.ContainsFunc(op.More, lacks)
}

func (r *repair) spans(t sim.Time) bool { return r.struck <= t && t <= r.to }

// leftOut tells whether a write is missing after the restore, and had not been lost before the damage.
func (r *repair) leftOut(op *history.Op) bool {
	wasThere := r.before == nil || op.Return >= r.struck || holds(r.before, op)
	if op.Invoke > r.to || holds(r.parts, op) || !wasThere {
		return false
	}
	return op.Return <= r.to || slices.Contains(r.log, uint64(op.ID)) // one in flight may have arrived after the restore
}

// restoreWithout returns the index of the restore that left out a lost write, or -1.
func (a *account) restoreWithout(write *history.Op) int {
	return slices.IndexFunc(a.repairs, func(r repair) bool { return r.leftOut(write) })
}

// leftOutByRestores returns for each restore the lost writes that it left out.
func (a *account) leftOutByRestores(lost history.History) []history.History {
	leftOut := make([]history.History, len(a.repairs))
	for _, op := range lost {
		if i := a.restoreWithout(&op); i >= 0 {
			leftOut[i] = append(leftOut[i], op)
		}
	}
	return leftOut
}

// gapOf returns when the first and the last of some writes were acknowledged. There must be at least one.
func gapOf(writes history.History) measure.Window {
	gap := measure.Window{From: sim.Never}
	for i := range writes {
		gap = measure.Window{From: min(gap.From, writes[i].Return), To: max(gap.To, writes[i].Return)}
	}
	return gap
}
