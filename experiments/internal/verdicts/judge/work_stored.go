package judge

import (
	"slices"

	"nines/experiments"
	"nines/nodes/ask"
)

// Stores returns the measures of losses of each system at which work ends by being stored.
// A Holder is not among them, because the fates of its jobs tell its losses.
func Stores(s *experiments.Scenario) (losses []experiments.Expression) {
	for _, p := range s.Systems {
		_, promises := p.Options.(Promising)
		if _, holds := p.Options.(Deferring); promises && !holds {
			losses = append(losses, Losses(&p)...)
		}
	}
	return losses
}

// wiped is what the stores of a run have lost, by operation.
type wiped struct {
	fates    map[*operation]Fate // Lost, or Waiting if that depends on what happens after the run
	untraced bool                // some store has lost data, or may have, and cannot say whose
}

// Untraced tells whether a store has lost data, or may have, that no operation can be charged
// with. Then Fates are too good by an unknown number.
func Untraced(o *experiments.Observation) bool { return wipedIn(o).untraced }

// wipedIn finds nothing before the end of a run, or without its histories.
func wipedIn(o *experiments.Observation) wiped {
	w := o.Follower().(*Work)
	if w.world != nil || !o.Scenario.KeepsHistories() {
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
			if _, traces := whole.Account(lost.Args["system"]).(Keeper); !traces {
				q := lost.Evaluate(whole)
				all.untraced = all.untraced || q.Num > 0 || q.Unknown
				continue
			}
			loss := LossOf(whole, lost.Args["system"])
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

// IsOptional tells whether a write is known to come of an optional call by one of some systems. The run must be over.
func IsOptional(o *experiments.Observation, write ask.ID, callers []string) bool {
	w, follows := o.Follower().(*Work)
	return follows && w.find(write) != nil && w.isOptional(w.find(write), write.Operation(), callers)
}

// isOptional tells whether an identity belongs to an optional call of an operation, or to what is
// behind that. Without callers, any counts.
func (w *Work) isOptional(op *operation, id ask.ID, callers []string) bool {
	for p := op.parts; p != nil; p = p.next {
		covers := id >= p.id && uint64(id-p.id) < uint64(p.ways)
		if p.optional && covers && (callers == nil || slices.Contains(callers, p.caller.from)) {
			return true
		}
	}
	return false
}
