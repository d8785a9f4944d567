package saga

import (
	"slices"

	"nines/experiments"
	"nines/experiments/internal/judge"
	"nines/nodes/ask"
	protocol "nines/nodes/transactions/saga"
)

// shortfalls returns what has gone wrong behind the answer to a call of an order, apart from reads.
func (a *auditor) shortfalls(o *protocol.Order, c *protocol.Call) (all []judge.Shortfall) {
	first, to := o.ID+ask.ID(c.Beside), a.targets[c]
	for _, s := range judge.Shortfalls(a.run, a.name, o.ID) {
		// A call that leads to no store takes no identity, so it shares that of the next one.
		end := first + ask.ID(to.ways)
		within := s.ID >= first && s.ID < end || s.ID == end && !s.OwnID
		if within && s.Request.Verb.Mutates && leadsTo(a.run.Scenario, judge.Request{System: to.system, Verb: c.Verb, Endpoint: c.Endpoint}, s.Request.System) {
			all = append(all, s)
		}
	}
	return all
}

// leadsTo tells whether a request can reach a system.
func leadsTo(s *experiments.Scenario, r judge.Request, system string) bool {
	return r.System == system || slices.ContainsFunc(onward(s, r), func(c judge.Call) bool {
		spare := c.Policies.Backup
		return c.Verb != nil && leadsTo(s, c.Request, system) || spare != "" && (spare == system || slices.Contains(behind(s, spare), system))
	})
}

// handedOn judges the work behind the answer to a call, where no ledger or store shows it.
func (a *auditor) handedOn(o *protocol.Order, c *protocol.Call, subject string) (f finding) {
	for _, s := range a.shortfalls(o, c) {
		switch {
		case s.Fate == judge.Declined:
			f = f.worse(found(true, true, "%s was declined at %s", subject, s.System))
		case isKeptBehind(a.run.Scenario, s.Request, s.System):
		case s.Fate == judge.Waiting:
			f = f.worse(found(false, true, "%s still waits at %s when the run ends", subject, s.System))
		case s.Fate == judge.Failed:
			f = f.worse(found(true, true, "%s failed at %s", subject, s.System))
		default:
			f = f.worse(found(false, true, "%s was given up at %s; only a ledger behind it could tell whether it took effect", subject, s.System))
		}
	}
	return f
}

// isKeptBehind tells whether a request has to change a ledger or a store, at a system on its way or
// behind that. Without a system, any way counts.
func isKeptBehind(s *experiments.Scenario, r judge.Request, system string) bool {
	if r.System == system {
		system = ""
	}
	if _, passesOn := s.System(r.System).Options.(judge.Deferring); !passesOn && s.System(r.System).Kind.Verbs != nil {
		return system == "" && r.Verb.Mutates
	}
	return slices.ContainsFunc(onward(s, r), func(c judge.Call) bool { return !c.Optional && c.Verb != nil && isKeptBehind(s, c.Request, system) })
}
