package saga

import (
	"fmt"
	"slices"

	"nines/experiments"
	"nines/experiments/systems/internal/shared"
	protocol "nines/nodes/transactions/saga"
	"nines/sim"
)

// finding is what is wrong with an order, or may be. Without a text, nothing is.
type finding struct {
	text    string
	certain bool
	stuck   bool // it is neither wholly done nor wholly undone, as far as anybody knows
	began   sim.Time

	hasRemedy bool // the text says what would make it certain
}

// remedied adds what would mend the finding, or make it certain.
func (f finding) remedied(remedy string) finding {
	f.text, f.hasRemedy = f.text+"; "+remedy, true
	return f
}

// worse returns the finding that says more.
func (f finding) worse(other finding) finding {
	stuck := f.stuck || other.stuck
	if f.text == "" || other.certain && !f.certain {
		f = other
	}
	f.stuck = stuck
	return f
}

func found(certain, stuck bool, format string, args ...any) finding {
	return finding{text: fmt.Sprintf(format, args...), certain: certain, stuck: stuck}
}

// auditor holds the orders of an orchestrator against the books of the ledgers behind it, and against
// what other stores have left.
type auditor struct {
	account
	end   sim.Time
	pools []*pool

	run  *experiments.Observation
	name string

	destinations map[*protocol.Call][]destination
	attempts     map[string][]attempt // by store
}

// audit returns a finding for each order.
func audit(o *experiments.Observation, args experiments.Arguments) []finding {
	return experiments.Once(o, "audit of "+args["system"], func(whole *experiments.Observation) (all []finding) {
		a := &auditor{account: accountOf(whole, args), end: whole.End, run: whole, name: args["system"]}
		a.gather(whole, args["system"])
		a.followToStores(whole)
		for _, order := range a.Journal.Orders {
			f := a.judge(order)
			f.began = order.Began
			all = append(all, f)
		}
		return all
	})
}

func (a *auditor) judge(o *protocol.Order) (f finding) {
	switch {
	case a.unfinished(o) && !a.forgotten[o.ID]:
		return found(false, true, "is not finished when the run ends")
	case o.Phase == protocol.Completed:
		return a.completed(o)
	case o.Phase == protocol.Doing && a.Accepts:
		return found(true, true, "was accepted, and then lost by the orchestrator")
	}
	fate := "was undone"
	if o.Phase != protocol.Undone {
		fate = "was lost halfway by the orchestrator"
	} else if !a.TwoPhase && !slices.ContainsFunc(a.Steps, func(s protocol.Step) bool { return s.Undo != nil }) {
		fate = "was abandoned"
	}
	for _, p := range a.pools {
		h := a.holding(o, p)
		for _, part := range h.parts {
			if part.units > 0 {
				f = f.worse(found(!p.busy, true, "%s, but its %s remains in effect at %q", fate, shared.Noun(part.taken), part.ledger))
			} else if part.units < 0 {
				f = f.worse(found(!p.busy, false, "%s, and got more back from %q than it had taken", fate, part.ledger))
			}
		}
		if p.busy && !h.fenced && p.awaits(o, h) {
			f = f.worse(found(false, true, "%s, but its step may still reach %s when the run ends", fate, p.name))
		}
	}
	for _, step := range a.Steps {
		if step.Undo != nil {
			undo := a.handedOn(o, step.Undo, fate+", but its undo")
			undo.certain = undo.certain && progressOf(o, step.Do).done // otherwise there may be nothing to undo
			f = f.worse(undo)
		}
		for _, d := range a.destinations[step.Do] {
			f = f.worse(a.reverted(o, step, d, fate))
		}
		f = f.worse(a.undoneElsewhere(o, step, fate)).worse(a.pending(o, step.Do, fate))
		if !a.seen(step.Do) && a.destinations[step.Do] == nil && step.Do.Verb.Mutates {
			f = f.worse(a.unseen(o, step, fate))
		}
	}
	return f
}

// seen tells whether some ledger shows if a call took effect.
func (a *auditor) seen(c *protocol.Call) bool {
	return slices.ContainsFunc(a.pools, func(p *pool) bool { return slices.Contains(p.calls, c) })
}

func (a *auditor) completed(o *protocol.Order) (f finding) {
	sending := false
	for _, c := range a.Publish {
		p := progressOf(o, c)
		switch {
		case p.done:
		case p.strays && a.end.Sub(p.last.At) <= c.Limit:
			sending = true
			f = f.worse(found(false, true, "is being published when the run ends"))
		case !a.seen(c) && (!p.strays || a.destinations[c] == nil):
			f = f.worse(found(!p.strays, !p.strays, "was completed, but %q never acknowledged its message", a.targets[c].system))
		}
		f = f.worse(a.stored(o, c, sending))
	}
	for _, p := range a.pools {
		mayArrive := sending || p.busy || p.detached
		switch h, due := a.holding(o, p), int64(len(p.calls)); {
		case h.units > int64(len(h.takers)):
			f = f.worse(found(true, false, "was completed, and its %s took effect more than once at %s", shared.Noun(h.taken), p.name))
		case due > 0 && h.units < due && mayArrive:
			f = f.worse(found(false, true, "has not reached %s when the run ends", p.name))
		case due > 0 && h.units < due:
			f = f.worse(found(true, true, "was completed, but its effect is missing at %s", p.name))
		case p.busy && !p.keyed && p.awaits(o, h):
			f = f.worse(found(false, false, "was completed, but another attempt may still reach %s when the run ends", p.name))
		}
	}
	for _, c := range a.Publish {
		f = f.worse(a.handedOn(o, c, "was completed, but its asynchronous work"))
	}
	for _, step := range a.Steps {
		f = f.worse(a.stored(o, step.Do, false)).worse(a.handedOn(o, step.Do, "was completed, but its asynchronous work"))
		if step.Commit != nil && !progressOf(o, step.Commit).done {
			f = f.worse(found(!progressOf(o, step.Commit).strays, true, "was completed, but its commit was lost, and %q keeps its lock", a.targets[step.Do].system))
		}
	}
	return f
}

// unseen judges a step of an order that was not completed by the answers alone, because no
// ledger or store shows both it and its undo.
func (a *auditor) unseen(o *protocol.Order, step protocol.Step, fate string) finding {
	do, system := progressOf(o, step.Do), a.targets[step.Do].system
	var undo progress
	if step.Undo != nil {
		undo = progressOf(o, step.Undo)
	}
	switch {
	case do.done && !undo.done && !undo.strays:
		return found(true, true, "%s, but its step at %q remains in effect", fate, system).remedied("if the step changes nothing, set do: read")
	case (do.done || do.strays) && !undo.done:
		return found(false, true, "%s, and its step at %q may remain in effect", fate, system).remedied("to find out, let that system call a ledger")
	case do.strays:
		return found(false, false, "%s, but an attempt of its step at %q may have come after the undo", fate, system).remedied("to find out, let that system call a ledger")
	}
	return finding{}
}
