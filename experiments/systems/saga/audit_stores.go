package saga

import (
	"slices"

	"nines/experiments/internal/vocabulary/contract"
	"nines/experiments/internal/vocabulary/fates"
	protocol "nines/nodes/transactions/saga"
)

// stored judges a call of a completed order, which must be in effect once at each destination.
func (a *auditor) stored(o *protocol.Order, c *protocol.Call, sending bool) (f finding) {
	for _, d := range a.destinations[c] {
		ended := func(s fates.Shortfall) bool { return s.System == d.systems[0] && s.Fate != fates.Waiting }
		d.detached = d.detached && !slices.ContainsFunc(a.shortfalls(o, c), ended)
		t, store := a.trace(o, c, d), d.systems[0]
		underWay := sending || t.busy || d.detached
		mayStray, unconfirmed := t.busy && progressOf(o, c).strays, underWay && !t.confirmed
		switch {
		case t.repeats.Least > 1:
			f = f.worse(found(true, false, "was completed, and its %s took effect more than once at %q", t.attempts[0].verb.Name, store))
		case t.declined || d.probabilistic && !t.confirmed:
		case t.kept.Most == 0 && (mayStray || unconfirmed):
			f = f.worse(found(false, true, "has not reached %q when the run ends", store))
		case t.kept.Most == 0:
			f = f.worse(found(true, true, "was completed, but its effect is missing at %q", store))
		case t.kept.Least == 0:
			f = f.worse(found(false, true, "was completed, but %q may have lost its effect", store).remedied(t.remedy()))
		case t.repeats.Most > 1:
			f = f.worse(found(false, false, "was completed, but its %s may have taken effect more than once at %q", t.attempts[0].verb.Name, store).remedied(t.remedy()))
		case t.repeats.Most > 0 && t.busy && progressOf(o, c).strays:
			f = f.worse(found(false, false, "was completed, but another attempt may still reach %q when the run ends", store))
		}
	}
	return f
}

// remedy says what would settle a doubt.
func (t *trace) remedy() string {
	if slices.ContainsFunc(t.attempts, func(one attempt) bool { return one.unverified }) {
		return "this kind of store does not report which writes it holds, so use a ledger to find out"
	}
	return "to find out, let the store recover before the run ends, or use a ledger"
}

// reverted judges a step of an order that was not completed. What it has left at a destination must
// be followed by its undo.
func (a *auditor) reverted(o *protocol.Order, step protocol.Step, d destination, fate string) finding {
	do, store, asked := a.trace(o, step.Do, d), d.systems[0], progressOf(o, step.Do)
	owed := asked.done && do.attempts == nil && !d.probabilistic // the step was confirmed, and has not arrived
	underWay, mayStray := do.busy || d.detached, do.busy && asked.strays
	if mayStray || owed && underWay {
		return found(false, true, "%s, but its step may still reach %q when the run ends", fate, store)
	}
	var undo trace
	if step.Undo != nil {
		undos := a.destinations[step.Undo]
		i := slices.IndexFunc(undos, func(u destination) bool { return u.systems[0] == store })
		undo = a.trace(o, step.Undo, d) // an optional call has no destination, and may get there all the same
		wentElsewhere := i < 0 && undo.attempts == nil && progressOf(o, step.Undo).last != nil
		if wentElsewhere && do.all.Most > 0 {
			return a.bypassed(o, step, store, do, fate)
		} else if i >= 0 {
			undo = a.trace(o, step.Undo, undos[i])
		}
	}
	switch {
	case do.all.Least > 0 && undo.kept.Most == 0:
		return found(!do.busy, true, "%s, but its %s remains in effect at %q", fate, do.attempts[0].verb.Name, store)
	case do.all.Most > 0 && undo.kept.Least == 0:
		return found(false, true, "%s, but its step may remain in effect at %q", fate, store).remedied(do.remedy())
	case undo.repeats.Most > 0:
		return balance(do, undo, fate, store).worse(a.unmatched(do, undo, fate))
	}
	return overtaking(do, undo, fate).worse(a.unmatched(do, undo, fate))
}

// bypassed judges a step whose undo does not reach a store that it has changed. An undo that goes
// elsewhere may make up for it there, or only keep a record.
func (a *auditor) bypassed(o *protocol.Order, step protocol.Step, store string, do trace, fate string) finding {
	elsewhere := a.targets[step.Undo].system != a.targets[step.Do].system || len(a.onlyOfUndo(step)) > 0
	f := found(do.all.Least > 0 && !elsewhere, true, "%s, but its undo does not change %q", fate, store).remedied("send the undo there too, or make that call optional if its effect may remain")
	if elsewhere && do.attempts[0].verb.Name == "publish" {
		f = found(false, false, "%s, but its undo may have overtaken its message in %q", fate, store).remedied("to find out, let the step and its undo reach the same ledger or store")
	}
	if !a.seen(step.Do) {
		f = f.worse(a.unseen(o, step, fate))
	}
	return f
}

// onlyOfUndo returns the destinations of an undo that its step does not have.
func (a *auditor) onlyOfUndo(step protocol.Step) []destination {
	return slices.DeleteFunc(slices.Clone(a.destinations[step.Undo]), func(u destination) bool {
		return slices.ContainsFunc(a.destinations[step.Do], func(d destination) bool { return d.systems[0] == u.systems[0] })
	})
}

// undoneElsewhere judges a confirmed undo by whether the stores that only it changes still have it.
func (a *auditor) undoneElsewhere(o *protocol.Order, step protocol.Step, fate string) (f finding) {
	for _, d := range a.onlyOfUndo(step) {
		t := a.trace(o, step.Undo, d)
		expected := !t.declined && (!d.probabilistic || t.confirmed)
		atRest := !t.busy && !d.detached
		if progressOf(o, step.Undo).done && expected && t.kept.Least == 0 {
			certain := progressOf(o, step.Do).done && t.kept.Most == 0 && atRest
			f = f.worse(found(certain, true, "%s, but its undo was not found at %q", fate, d.systems[0]))
		}
	}
	return f
}

// unmatched judges the writes of a step for which its undo has nothing with the same store and key.
func (a *auditor) unmatched(do, undo trace, fate string) finding {
	for _, t := range do.attempts {
		reaches := func(u attempt) bool { return u.Least > 0 && u.system == t.system }
		switch i := slices.IndexFunc(undo.attempts, func(u attempt) bool { return u.Least > 0 && t.meets(u) }); {
		case t.Most == 0 || t.optional:
		case !slices.ContainsFunc(undo.attempts, reaches):
			return found(false, true, "%s, but because of a fallback its undo never reached %q", fate, t.system).remedied("use ledgers to find out whether that matters")
		case i < 0:
			return found(false, true, "%s, but its undo leaves a key of %q as its step wrote it", fate, t.system).remedied("give both calls the same key")
		case t.adds() && t.verb == undo.attempts[i].verb && a.run.Scenario.Verb(t.system, "decrement") != nil:
			return found(false, true, "%s, but its undo repeats the %s at %q", fate, t.verb.Name, t.system).remedied("make the undo do the opposite")
		}
	}
	return finding{}
}

// balance judges an undo that adds, as a refund does. It needs one effect for each of the step, in any order.
func balance(do, undo trace, fate, store string) finding {
	done, undone := greater(do.repeats, lesser(do.all, contract.Once(true, true))), undo.repeats
	switch {
	case done.Least > undone.Most:
		return found(!do.busy, true, "%s, but its step took effect more often than its undo at %q", fate, store)
	case undone.Least > max(done.Most, 1):
		return found(!do.busy, false, "%s, and its undo took effect more often than its step at %q", fate, store)
	case done.Most == 0:
		return found(false, false, "%s, and its undo took effect at %q although its step did not", fate, store).remedied("use a ledger to find out whether that matters")
	case done.Least != undone.Most || done.Most != undone.Least:
		return found(false, true, "%s, but its step and its undo may not have taken effect equally often at %q", fate, store).remedied(do.remedy())
	case max(do.added, 1) != max(undo.added, 1):
		return found(false, true, "%s, but its step and its undo made different numbers of changes at %q", fate, store).remedied("use a ledger to find out whether they cancel out")
	}
	return finding{}
}

// overtaking judges an undo that overwrites, so that it must come after each attempt of the step.
func overtaking(do, undo trace, fate string) (f finding) {
	precedes := func(t, u attempt) bool {
		if t.Place != 0 && u.Place != 0 {
			return t.Place < u.Place
		}
		return t.done <= u.invoke
	}
	for _, t := range do.attempts {
		undos := slices.DeleteFunc(slices.Clone(undo.attempts), func(u attempt) bool { return u.Most == 0 || !t.meets(u) })
		switch {
		case t.Most == 0 || t.optional || len(undos) == 0: // unmatched judges the last
		case slices.ContainsFunc(undos, func(u attempt) bool { return u.Least > 0 && precedes(t, u) }):
		case t.Least > 0 && !slices.ContainsFunc(undos, func(u attempt) bool { return !precedes(u, t) }):
			f = f.worse(found(!do.busy, true, "%s, but its %s took effect at %q after the undo", fate, t.verb.Name, t.system))
		default:
			f = f.worse(found(false, false, "%s, but an attempt of its step may have reached %q after the undo", fate, t.system).remedied("to find out, use a ledger or a store with a log"))
		}
	}
	return f
}
