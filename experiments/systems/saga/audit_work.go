package saga

import (
	"slices"

	"nines/experiments"
	"nines/experiments/internal/vocabulary/fates"
	"nines/nodes/ask"
	protocol "nines/nodes/transactions/saga"
)

// shortfalls returns what has gone wrong behind the answer to a call of an order, apart from reads.
func (a *auditor) shortfalls(o *protocol.Order, c *protocol.Call) (all []fates.Shortfall) {
	first, to := o.ID+ask.ID(c.Beside), a.targets[c]
	for _, s := range fates.Shortfalls(a.run, a.name, o.ID) {
		// A call that leads to no store takes no identity, so it shares that of the next one.
		end := first + ask.ID(to.ways)
		within := s.ID >= first && s.ID < end || s.ID == end && !s.OwnID
		if within && s.Request.Verb.Mutates && leadsTo(a.run.Scenario, fates.Request{System: to.system, Verb: c.Verb, Endpoint: c.Endpoint}, s.Request.System) {
			all = append(all, s)
		}
	}
	return all
}

// leadsTo tells whether a request can reach a system.
func leadsTo(s *experiments.Scenario, r fates.Request, system string) bool {
	return r.System == system || slices.ContainsFunc(onward(s, r), func(c fates.Call) bool {
		spare := c.Policies.Backup
		viaBackup := spare != "" && (spare == system || slices.Contains(behind(s, spare), system))
		return c.Verb != nil && leadsTo(s, c.Request, system) || viaBackup
	})
}

// handedOn judges the work behind the answer to a call, as far as no ledger or store shows it.
func (a *auditor) handedOn(o *protocol.Order, c *protocol.Call, subject string) (f finding) {
	for _, s := range a.shortfalls(o, c) {
		switch shown := isShown(a.run.Scenario, s.Request, s.System) && !a.sharesStore(c); {
		case s.Fate == fates.Declined:
			f = f.worse(found(true, true, "%s was declined at %q", subject, s.System))
		case s.Fate == fates.Waiting: // even if its effect is there, it may have it again
			f = f.worse(found(false, !shown, "%s still waits at %q when the run ends", subject, s.System))
		case shown:
		case s.Fate == fates.Failed:
			f = f.worse(found(true, true, "%s failed at %q", subject, s.System))
		default:
			f = f.worse(found(false, true, "%s was abandoned at %q", subject, s.System).remedied("to find out whether it took effect, let each part of that work reach a ledger"))
		}
	}
	return f
}

// pending judges a step of an order that was not completed. While its work waits, it can still
// come after the undo.
func (a *auditor) pending(o *protocol.Order, c *protocol.Call, fate string) finding {
	for _, s := range a.shortfalls(o, c) {
		if s.Fate == fates.Waiting {
			return found(false, false, "%s, but its step still waits at %q when the run ends", fate, s.System)
		}
	}
	return finding{}
}

// sharesStore tells whether two branches of a call end in one store, where the write of one would
// pass for that of the other.
func (a *auditor) sharesStore(c *protocol.Call) bool {
	var stores []string
	for _, d := range a.destinations[c] {
		stores = append(stores, d.systems...)
	}
	slices.Sort(stores)
	return len(slices.Compact(stores)) < len(stores)
}

// isShown tells whether each branch of a request through a system always changes a ledger or a
// store. Without a system, all branches count.
func isShown(s *experiments.Scenario, r fates.Request, system string) bool {
	if r.System == system {
		system = ""
	}
	if _, passesOn := s.System(r.System).Options.(fates.Deferring); !passesOn && s.System(r.System).Kind.Verbs != nil {
		return system == "" && r.Verb.Mutates
	}
	calls := slices.DeleteFunc(neededCalls(s, r), func(c fates.Call) bool { return system != "" && !leadsTo(s, c.Request, system) })
	return len(calls) > 0 && !slices.ContainsFunc(calls, func(c fates.Call) bool {
		return !isAlwaysCalled(s, r, c.System) || !isShown(s, c.Request, system)
	})
}

// neededCalls leaves out optional calls and mere reads. A delivery is needed whatever its verb is.
func neededCalls(s *experiments.Scenario, r fates.Request) []fates.Call {
	return slices.DeleteFunc(slices.Clone(onward(s, r)), func(c fates.Call) bool {
		onlyReads := func() bool { return !c.Verb.Mutates && !fates.Changes(s, c.Request) && r.Verb.Name != "publish" }
		return c.Optional || c.Verb == nil || onlyReads()
	})
}
