package saga

import (
	"cmp"
	"slices"

	"nines/experiments"
	"nines/experiments/internal/vocabulary/fates"
	"nines/experiments/systems/internal/shared"
	"nines/nodes/ask"
	"nines/sim/words"
)

// destination is a store in which a call of the orchestrator takes effect. Ledgers have pools instead.
type destination struct {
	systems       []string // the store, and then those of the fallbacks on the way
	probabilistic bool     // not every order gets there
	detached      bool     // nobody knows when it does
}

// destinations returns the stores that a request changes, other than by optional calls. A queue
// or a log is one if it changes nothing behind it. path has the requests that lead to this one.
func destinations(s *experiments.Scenario, r fates.Request, path ...fates.Request) (all []destination) {
	if r.Verb == nil || slices.Contains(path, r) {
		return nil
	}
	calls, path := onward(s, r), append(path, r)
	_, passesOn := s.System(r.System).Options.(fates.Deferring)
	isLast := passesOn && !slices.ContainsFunc(calls, func(c fates.Call) bool { return fates.Changes(s, c.Request) })
	keepsIt := isStore(s, r.System) || isLast && hasStore(s, r.System)
	if r.Verb.Mutates && keepsIt {
		return []destination{{systems: []string{r.System}}}
	}
	for _, c := range calls {
		if c.Optional || c.Verb == nil {
			continue
		}
		var spares []string
		probabilistic := !isAlwaysCalled(s, r, c.System)
		if backup := c.Policies.Backup; backup != "" {
			standIn := fates.Request{System: backup, Verb: s.StandIn(backup, c.Verb), Endpoint: c.Endpoint}
			for _, d := range destinations(s, standIn, path...) {
				spares = append(spares, d.systems...)
			}
			probabilistic = probabilistic || spares == nil && fates.Changes(s, standIn) // a ledger stands in
		}
		for _, d := range destinations(s, c.Request, path...) {
			for _, spare := range spares {
				d.systems = words.Once(d.systems, spare)
			}
			all = append(all, destination{d.systems, d.probabilistic || probabilistic, d.detached || c.Detached})
		}
	}
	return all
}

// onward returns the calls that a system makes for a request, sooner or later.
func onward(s *experiments.Scenario, r fates.Request) (all []fates.Call) {
	add := func(system, asked string, detached bool) {
		verb, endpoint, _ := resolve(s, system, asked) // it was checked
		all = append(all, fates.Call{Request: fates.Request{System: system, Verb: cmp.Or(verb, s.UsualVerb(system)), Endpoint: endpoint}, Detached: detached})
	}
	switch o := s.System(r.System).Options.(type) {
	case fates.Calling:
		return o.CallsFor(s, r)
	case *options:
		for _, next := range o.Relays("") {
			add(next.System, next.Asked, next.Detached)
		}
	case experiments.Passing:
		for _, r.System = range o.Passes() {
			all = append(all, fates.Call{Request: r})
		}
	case experiments.Ordering:
		if r.Verb.Name == "publish" {
			o.Orders(func(system, asked string) { add(system, asked, false) })
		}
		for i := range all {
			all[i].Endpoint = nil // a message names none, even if one has the name of its verb
		}
	}
	return all
}

// isAlwaysCalled tells whether each such request leads to a call of a system.
func isAlwaysCalled(s *experiments.Scenario, r fates.Request, callee string) bool {
	relaying, ok := s.System(r.System).Options.(shared.Relaying)
	endpoint := cmp.Or(r.Endpoint, new(ask.Endpoint))
	return !ok || slices.ContainsFunc(relaying.Relays(endpoint.Name), func(next shared.Relay) bool { return next.System == callee })
}

// isStore tells whether a system is the last to keep what it is asked to write, and is no ledger.
func isStore(s *experiments.Scenario, system string) bool {
	keeps := func(name string) bool { return s.System(name).Kind.Verbs != nil }
	_, passesOn := s.System(system).Options.(fates.Deferring)
	return keeps(system) && !isLedger(s, system) && !(passesOn && slices.ContainsFunc(behind(s, system), keeps))
}

// hasStore tells whether a store is behind a system.
func hasStore(s *experiments.Scenario, name string) bool {
	return slices.ContainsFunc(behind(s, name), func(system string) bool { return isStore(s, system) })
}

// askForHistories lets the measures of the audit read histories if a store is behind the
// orchestrator. Ledgers keep books, so a run with only these saves the memory.
func askForHistories(s *experiments.Scenario, name string) {
	if !hasStore(s, name) {
		return
	}
	kind := *s.System(name).Kind
	kind.Measures = slices.Clone(kind.Measures)
	for i, m := range kind.Measures {
		if audited := *m; m.Name == "all-or-nothing" || m.Name == "stuck" || m.Name == "stuck-rate" {
			audited.Histories, audited.Compact, audited.ByKeys = true, true, true
			kind.Measures[i] = &audited
		}
	}
	s.System(name).Kind = &kind
}
