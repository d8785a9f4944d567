package primary

import (
	"slices"
	"time"

	"nines/experiments"
	"nines/experiments/internal/vocabulary/contract"
	"nines/experiments/measures"
	"nines/sim"
	"nines/workloads/history"
)

// This file computes the data loss window (RPO) of a fault. A write is lost either because a new primary
// lacks it (terms.go), or because a restore leaves it out (restore_measures.go).

// lostBranch is the acknowledged writes that one change of the primary has dropped for good.
type lostBranch struct {
	*term
	oldest   *history.Op
	lastAck  sim.Time
	fork     sim.Time               // the replication still worked then
	restores []int                  // the indexes of those that could have brought some of the writes back
	suspects []*experiments.Episode // that may have caused the loss
	isGuess  bool                   // none of them was in effect
}

// forkedOff returns since when there has been a primary without the branch.
func (b *lostBranch) forkedOff() sim.Time {
	if b.fork < b.firstReplaced {
		return b.firstReplaced
	}
	return b.replaced
}

// window returns the data loss window for an episode. It ends when the fault strikes, or with the last
// lost write if the primary went on accepting writes.
func (b *lostBranch) window(p *experiments.Episode) time.Duration {
	if onlyProlongs := p.From > b.forkedOff() && p.Group(b.machine) == 0; onlyProlongs {
		return b.runningTime(p.From, min(p.To, b.lastAck))
	}
	stopped := b.replaced
	if since, isIdle := b.idleSince(b.replaced); isIdle {
		stopped = since
	}
	struck := min(p.From, stopped)
	if killsLater(p) && p.Group(b.machine) > 0 {
		struck = min(p.To, stopped)
	}
	end := max(b.oldest.Return, struck, b.erasedBy(p))
	if length := end.Sub(b.oldest.Return) + b.runningTime(end, b.lastAck); length > 0 {
		return length
	}
	return b.oldest.Return.Sub(b.oldest.Invoke) // a window of 0s would claim that nothing was lost
}

// erasedBy returns when the data loss window ends for an episode that has erased a replica, or else 0.
// If the successor has none of the writes, that is when the last copy went.
func (b *lostBranch) erasedBy(p *experiments.Episode) (end sim.Time) {
	for _, e := range b.erasures {
		isInEffect := p.Group(e.replica) > 0 && p.From <= e.at && e.at <= p.To
		switch {
		case !isInEffect:
		case p.From == e.at || killsLater(p):
			if b.lastShared == 0 {
				return b.erasures[len(b.erasures)-1].at
			}
			end = e.at
		case stopsAtOnce(p): // a supervisor has killed the process later
			end = p.From
		}
	}
	return end
}

// killsLater tells whether an episode stops its targets only some time after it begins, as a memory leak does.
func killsLater(p *experiments.Episode) bool {
	return p.As != nil && p.As.Kind.Gradual && p.As.Kind.Downs
}

// stopsAtOnce tells whether an episode stops its targets when it begins, as a crash or a pause does.
func stopsAtOnce(p *experiments.Episode) bool {
	return p.As != nil && !p.As.Kind.Gradual && p.As.Kind.Downs
}

// losses is what a store has lost in a run.
type losses struct {
	branches []lostBranch
	leftOut  []history.History // for each restore, the lost writes that it left out
}

func lossesOf(o *experiments.Observation, system string) losses {
	return experiments.Once(o, "lost branches of "+system, func(whole *experiments.Observation) (l losses) {
		left, lost := accountOf(whole, system), contract.LossOf(whole, system).Writes
		l.branches, l.leftOut = left.lostBranches(lost), left.leftOutByRestores(lost)
		dateForks(l.branches, whole, system)
		for i := range l.branches {
			l.branches[i].findSuspects(whole.Episodes, left.dependsOn)
		}
		return l
	})
}

// lostBranches groups lost writes by the terms that dropped them.
func (a *account) lostBranches(lost history.History) (branches []lostBranch) {
	byID := make(map[uint64][]*history.Op) // one request of a user can cause several writes
	for i := range lost {
		id := uint64(lost[i].ID)
		byID[id] = append(byID[id], &lost[i])
	}
	for i := range a.terms {
		b := lostBranch{term: &a.terms[i]}
		for _, id := range b.dropped {
			for _, write := range byID[id] {
				restore := a.restoreWithout(write)
				if restore >= 0 && write.Return <= b.replaced && !a.repairs[restore].spans(b.replaced) {
					continue // it was gone already, or came back and was lost later
				}
				if restore >= 0 && !slices.Contains(b.restores, restore) {
					b.restores = append(b.restores, restore)
				}
				if b.oldest == nil || write.Return < b.oldest.Return {
					b.oldest = write
				}
				b.lastAck = max(b.lastAck, write.Return)
			}
		}
		if b.oldest != nil {
			branches = append(branches, b)
		}
	}
	return branches
}

// dateForks sets the fork of each branch to when the last write before it was invoked.
func dateForks(branches []lostBranch, o *experiments.Observation, system string) {
	if branches == nil {
		return
	}
	invoked := make(map[uint64]sim.Time)
	for _, b := range branches {
		invoked[b.lastShared] = sim.Never
	}
	for part := range o.AskedByKeys(system) {
		for i := range part {
			if at, isWanted := invoked[uint64(part[i].ID)]; isWanted {
				invoked[uint64(part[i].ID)] = min(at, part[i].Invoke)
			}
		}
	}
	for i := range branches {
		if b := &branches[i]; b.lastShared != 0 && invoked[b.lastShared] != sim.Never {
			b.fork = invoked[b.lastShared]
		}
	}
}

// recoveryPoints returns one window for each time that the fault struck.
func recoveryPoints(o *experiments.Observation, args experiments.Arguments) (points []time.Duration) {
	left := accountOf(o, args["system"])
	if left.damaged {
		return nil
	}
	l, longest := lossesOf(o, args["system"]), make(map[sim.Time]time.Duration)
	for _, b := range l.branches {
		for _, p := range b.suspects {
			if p.Fault == args["fault"] {
				longest[p.From] = max(longest[p.From], b.window(p))
			}
		}
	}
	counted := make(map[int]bool)
	for _, at := range measures.Strikes(o, args["fault"]) {
		point := longest[at.From]
		for _, i := range left.repairsOf(at) {
			r := &left.repairs[i]
			findsDataGone := counted[i] && r.erased > 0 && at.From > r.erased
			if l.leftOut[i] != nil && !findsDataGone {
				point = max(point, r.window(args["fault"], at, gapOf(l.leftOut[i])))
			}
			point = max(point, left.ownWindow(r, args["fault"], at, l.leftOut[i]))
			counted[i] = true
		}
		points = append(points, point)
	}
	return points
}
