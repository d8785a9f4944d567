package primary

import (
	"slices"

	"nines/experiments"
	"nines/experiments/internal/verdicts/caveat"
	"nines/experiments/measures"
	"nines/nodes"
	"nines/sim"
)

// This file decides which faults a loss counts for. One run cannot show what would have happened without
// a fault. So a loss counts for every fault that cannot be ruled out, and a caveat says when that is
// more than one.

// findSuspects selects the episodes that may have caused the loss. machines are those that the store depends on.
func (b *lostBranch) findSuspects(episodes []*experiments.Episode, machines []nodes.ID) {
	// The loss is final once the old primary has both stopped and been replaced.
	final := max(b.replaced, b.idle[len(b.idle)-1].From)
	episodes = slices.DeleteFunc(slices.Clone(episodes), func(p *experiments.Episode) bool { return p.Missed || p.From > final })

	stopped, isIdle := b.idleSince(b.replaced)
	stopsPrimary := func(p *experiments.Episode) bool { return p.From == stopped && p.Group(b.machine) > 0 }
	wasStopped := isIdle && b.forkedOff() == b.replaced && slices.ContainsFunc(episodes, stopsPrimary)
	wasCutOff := slices.ContainsFunc(episodes, b.isCutOffBy)

	var latest *experiments.Episode
	hasTrigger := false
	for _, p := range episodes {
		if !mayCauseFailover(p, machines) {
			continue
		}
		latest = p
		var isSuspect bool
		switch {
		case p.From >= b.fork: // it may have interrupted the replication
			beganFailover := slices.ContainsFunc(b.challenges, func(at sim.Time) bool { return p.From <= at && at <= stopped })
			isSuspect = !wasStopped || p.To >= stopped || beganFailover
			hasTrigger = hasTrigger || isSuspect
		case wasStopped || wasCutOff || p.To < b.fork: // the replication went on despite it, and something else ended that
		case p.As != nil && p.As.Kind.Downs && p.Group(b.machine) == 0: // a machine that stays down changes nothing
			isSuspect = p.To <= final
		default: // such as packet loss, which can cause a failover at any time
			isSuspect = true
		}
		if isSuspect {
			b.suspects = append(b.suspects, p)
		}
	}
	if latest == nil && len(episodes) > 0 { // the fault of another system may have overloaded this one
		latest = episodes[len(episodes)-1]
	}
	if !hasTrigger && latest != nil && !slices.Contains(b.suspects, latest) { // its effect may come late
		b.isGuess = b.suspects == nil
		b.suspects = append(b.suspects, latest)
	}
}

// isCutOffBy tells whether an episode separated the primary from its successor, from the fork until the failover.
func (b *lostBranch) isCutOffBy(p *experiments.Episode) bool {
	own, other := p.Group(b.machine), p.Group(b.successor)
	separates := p.As != nil && p.As.Kind.Cuts && own > 0 && other > 0 && own != other
	return separates && b.fork <= p.From && p.From <= b.forkedOff() && b.forkedOff() <= p.To
}

// mayCauseFailover tells whether an episode hits the network, or one of some machines.
func mayCauseFailover(p *experiments.Episode, machines []nodes.ID) bool {
	if p.As != nil && p.As.Kind.Name == deleteName {
		return false
	}
	isNetworkFault := p.As != nil && (p.As.Kind.Groups || p.As.Kind.Path)
	return isNetworkFault || slices.ContainsFunc(machines, func(id nodes.ID) bool { return p.Group(id) > 0 })
}

// unclearCauses returns a caveat for each measured RPO or restore time that may include a loss with another cause.
func unclearCauses(o *experiments.Observation, system string) (all caveat.List) {
	left, isRecorded := o.Account(system).(account)
	for _, e := range o.Scenario.Measures {
		switch fault := e.Args["fault"]; {
		case !isRecorded || e.Args["system"] != system:
		case e.Measure.Name == rpoName && left.hasUnclearRPO(o, system, fault):
			all = all.With(caveat.About(caveat.UnclearLossCause, fault, system, "RPO"))
		case e.Measure.Name == restoreTimeName && left.hasUnclearRestoreTime(o, fault):
			all = all.With(caveat.About(caveat.UnclearLossCause, fault, system, "restore time"))
		}
	}
	return all
}

// mayHaveOtherCause tells whether an episode of another fault began in time to destroy some of the data.
func (r *repair) mayHaveOtherCause(episodes []*experiments.Episode, fault string) bool {
	return slices.ContainsFunc(episodes, func(p *experiments.Episode) bool {
		return p.Fault != fault && !p.Missed && r.mayFollow(p.From) && p.From <= max(r.from, r.hitAgain)
	})
}

func (a *account) hasUnclearRestoreTime(o *experiments.Observation, fault string) bool {
	hasOtherCause := func(restore int) bool { return a.repairs[restore].mayHaveOtherCause(o.Episodes, fault) }
	return slices.ContainsFunc(measures.Strikes(o, fault), func(at measures.Strike) bool {
		if repairs := a.repairsCausedBy(o, fault, at); len(repairs) > 0 {
			return slices.ContainsFunc(repairs, hasOtherCause)
		}
		since, isLeft := a.leftWithoutData(at, o.End)
		return isLeft && (&repair{from: since}).mayHaveOtherCause(o.Episodes, fault)
	})
}

func (a *account) hasUnclearRPO(o *experiments.Observation, system, fault string) bool {
	if a.damaged {
		return false
	}
	l := lossesOf(o, system)
	isOwn := func(p *experiments.Episode) bool { return p.Fault == fault }
	isOther := func(p *experiments.Episode) bool { return p.Fault != fault }
	hasOtherCause := func(restore int) bool {
		sharesLoss := func(b lostBranch) bool {
			return slices.Contains(b.restores, restore) && slices.ContainsFunc(b.suspects, isOther)
		}
		return a.repairs[restore].mayHaveOtherCause(o.Episodes, fault) || slices.ContainsFunc(l.branches, sharesLoss)
	}
	for _, b := range l.branches {
		if !slices.ContainsFunc(b.suspects, isOwn) {
			continue
		}
		// A write can be dropped twice, if a primary in between had it again.
		sharesLoss := func(c lostBranch) bool {
			return slices.ContainsFunc(c.suspects, isOther) && slices.Contains(c.dropped, uint64(b.oldest.ID))
		}
		if b.isGuess || slices.ContainsFunc(l.branches, sharesLoss) || slices.ContainsFunc(b.restores, hasOtherCause) {
			return true
		}
	}
	return slices.ContainsFunc(measures.Strikes(o, fault), func(at measures.Strike) bool {
		return slices.ContainsFunc(a.repairsOf(at), func(restore int) bool { return l.leftOut[restore] != nil && hasOtherCause(restore) })
	})
}
