package fates

import (
	"slices"

	"nines/experiments"
	"nines/experiments/internal/scenarios/traits"
	"nines/experiments/internal/vocabulary/contract"
	"nines/nodes/ask"
)

// This file traces writes that a store has lost back to the users' operations. The fate of an
// operation is its outcome including asynchronous work, ordered from Done (best) to Lost (worst). Work
// tracks these fates, and is the run's Follower (its observer of calls) if tracking is on. A holder is
// a system, such as a queue, that accepts a job and processes it after responding. A system may
// declare guarantees, such as durability. A Keeper can tell which individual writes survive, if the
// run has recorded histories (logs of all operations).

// Stores returns the measures of losses of each system at which work ends by being stored.
// A Holder is not among them, because the fates of its jobs tell its losses.
func Stores(s *experiments.Scenario) (losses []experiments.Expression) {
	for _, p := range s.Systems {
		promises := traits.Of(p.Options).Promises != nil
		if _, holds := p.Options.(Deferring); promises && !holds {
			losses = append(losses, contract.Losses(&p)...)
		}
	}
	return losses
}

// wiped is what the stores of a run have lost, by operation.
type wiped struct {
	fates    map[*operation]Fate // Lost, or Waiting if that depends on what happens after the run
	untraced bool                // some store has lost data, or may have, and cannot say whose
}

// Untraced reports whether a store has lost data, or may have, that cannot be attributed to an
// operation. Fates is then optimistic by an unknown amount.
func Untraced(o *experiments.Observation) bool { return lostWritesIn(o).untraced }

// lostWritesIn attributes the stores' lost writes to the operations that made them, ignoring optional
// calls. The result is cached. It is empty before the end of the run, and in a run without
// histories.
func lostWritesIn(o *experiments.Observation) wiped {
	w := o.Follower().(*Work)
	if w.world != nil || !o.Scenario.KeepsHistories() { // world is nil once the run is over
		return wiped{}
	}
	return experiments.Once(o, "wiped work", func(whole *experiments.Observation) wiped {
		all := wiped{fates: make(map[*operation]Fate)}
		charge := func(write ask.ID, fate Fate) {
			if op := w.find(write); op != nil && !w.isOptional(op, write.Operation(), nil) {
				all.fates[op] = max(all.fates[op], fate)
			}
		}
		for _, lost := range Stores(whole.Scenario) {
			if _, traces := whole.Account(lost.Args["system"]).(contract.Keeper); !traces { // Account: what that system recorded in the run
				q := lost.Evaluate(whole)
				all.untraced = all.untraced || q.Num > 0 || q.Unknown
				continue
			}
			loss := contract.LossOf(whole, lost.Args["system"])
			for i := range loss.Writes {
				charge(loss.Writes[i].ID, Lost)
			}
			for _, id := range loss.Doubtful {
				charge(id, Waiting)
			}
		}
		return all
	})
}

// IsOptional reports whether a write is known to come from an optional call by one of the callers.
// The run must be over.
func IsOptional(o *experiments.Observation, write ask.ID, callers []string) bool {
	w, follows := o.Follower().(*Work)
	return follows && w.find(write) != nil && w.isOptional(w.find(write), write.Operation(), callers)
}

// isOptional reports whether id lies in the subtree of an optional call of op. If callers is not
// nil, only their calls count.
func (w *Work) isOptional(op *operation, id ask.ID, callers []string) bool {
	for p := op.parts; p != nil; p = p.next {
		// p is one call of op. Its subtree has consecutive IDs, one for each call path to a store.
		inOptionalSubtree := p.optional && id >= p.id && uint64(id-p.id) < uint64(p.storePaths)
		if !inOptionalSubtree {
			continue
		}
		if callers == nil || slices.Contains(callers, p.caller.from) {
			return true
		}
	}
	return false
}
