package saga

import (
	"cmp"
	"slices"
	"sort"

	"nines/experiments"
	"nines/experiments/internal/vocabulary/contract"
	"nines/experiments/internal/vocabulary/fates"
	"nines/nodes/ask"
	"nines/nodes/replication/multi"
	protocol "nines/nodes/transactions/saga"
	"nines/sim"
	"nines/workloads/history"
)

// attempt is a write that a store was asked for, with what is left of it.
type attempt struct {
	contract.Effects
	id           ask.ID
	system       string
	key          uint64
	optional     bool
	verb         *ask.Verb
	invoke, done sim.Time // done is sim.Never unless it was confirmed
	declined     bool
	unverified   bool // only its answer is known
}

// adds tells whether a second effect of the write changes more than the first. A message may come twice.
func (t *attempt) adds() bool {
	switch t.verb {
	case ask.Write, ask.WriteMany, ask.Delete, ask.CompareAndSet, multi.Put, multi.Add, multi.Remove, protocol.Place:
		return false
	}
	return t.verb.Name != "publish"
}

// meets tells whether two writes are for the same thing in the same store.
func (t *attempt) meets(u attempt) bool {
	return t.system == u.system && (t.key == u.key || t.verb.Name == "publish")
}

// followToStores finds the destinations of all calls, and what was written there.
func (a *auditor) followToStores(o *experiments.Observation) {
	a.destinations, a.attempts = make(map[*protocol.Call][]destination), make(map[string][]attempt)
	for c, to := range a.targets {
		a.destinations[c] = destinations(o.Scenario, fates.Request{System: to.system, Verb: c.Verb, Endpoint: c.Endpoint})
		for _, d := range a.destinations[c] {
			for _, system := range d.systems {
				if _, read := a.attempts[system]; !read {
					a.attempts[system] = a.attemptsAt(o, system)
				}
			}
		}
	}
}

// attemptsAt returns the writes of a store in the order of their operations.
func (a *auditor) attemptsAt(o *experiments.Observation, system string) (all []attempt) {
	keeper, ok := o.Account(system).(contract.Keeper)
	if !ok {
		keeper = answers{trusted: !a.wiped[system] && !reportsLoss(o, system)}
	}
	callers := behind(o.Scenario, a.name)
	for part := range o.AskedByKeys(system) {
		for i := range part {
			op := &part[i]
			if !op.Verb.Mutates || op.Outcome == ask.Fail {
				continue
			}
			t := attempt{id: op.ID, system: system, key: op.Key, unverified: !ok, verb: op.Verb, invoke: op.Invoke, done: sim.Never, declined: op.Mismatch}
			t.optional = fates.IsOptional(o, op.ID, callers)
			if !t.declined {
				t.Effects = keeper.Surviving(op)
			}
			switch {
			case op.Outcome == ask.OK:
				t.done = op.Return
			case op.Return > o.End && t.Most == 0: // it is still under way
				t.Effects = contract.Effects{Most: 1}
			case op.Verb == ask.CompareAndSet: // a log also has those that found another value
				t.Least = 0
			}
			all = append(all, t)
		}
	}
	slices.SortStableFunc(all, func(t, u attempt) int {
		return cmp.Or(cmp.Compare(t.id.Operation(), u.id.Operation()), cmp.Compare(t.id, u.id))
	})
	return all
}

// answers stand in for the account of a store that does not tell what it has left.
type answers struct{ trusted bool }

func (a answers) Surviving(write *history.Op) contract.Effects {
	return contract.Once(a.trusted && write.Outcome == ask.OK, true)
}

// reportsLoss tells whether a system has a measure "lost" that is not 0.
func reportsLoss(o *experiments.Observation, system string) bool {
	return slices.ContainsFunc(o.Scenario.System(system).Kind.Measures, func(m *experiments.Measure) bool {
		if m.Name != "lost" || m.Unit != experiments.Count || len(m.Args) != 1 {
			return false
		}
		q := m.Evaluate(o, experiments.Arguments{m.Args[0].Name: system})
		return q.Missing || q.Num > 0
	})
}

// trace is what one call of an order has left at a destination. A call may lead to several operations.
type trace struct {
	attempts []attempt
	all      contract.Effects // of the operation with most
	kept     contract.Effects // of the confirmed one with fewest; of any, if none was confirmed
	repeats  contract.Effects // of the one with most, among those that add
	added    int              // how many needed operations that add may have taken effect

	confirmed, declined bool // by the store
	busy                bool // more may be on its way
}

func (a *auditor) trace(o *protocol.Order, c *protocol.Call, d destination) (t trace) {
	first := o.ID + ask.ID(c.Beside)
	for _, system := range d.systems {
		all := a.attempts[system]
		find := func(id ask.ID) int {
			return sort.Search(len(all), func(i int) bool { return all[i].id.Operation() >= id })
		}
		t.attempts, t.busy = append(t.attempts, all[find(first):find(first+ask.ID(a.targets[c].ways))]...), t.busy || a.unsettled[system]
	}
	slices.SortStableFunc(t.attempts, func(t, u attempt) int { return cmp.Compare(t.id.Operation(), u.id.Operation()) })
	t.kept = contract.Once(true, true)
	var sum contract.Effects
	confirmed := false
	for i, one := range t.attempts {
		if i == 0 || one.id != t.attempts[i-1].id || one.unverified { // a Keeper tells of all requests of an attempt together
			sum.Least, sum.Most = sum.Least+one.Least, sum.Most+one.Most
		}
		confirmed = confirmed || one.done != sim.Never && !one.declined
		t.declined = t.declined || one.declined
		sum = greater(sum, one.Effects)
		if i+1 < len(t.attempts) && t.attempts[i+1].id.Operation() == one.id.Operation() {
			continue
		}
		if one.unverified { // it may know a retry
			sum.Least = min(sum.Least, 1)
		}
		if t.all = greater(t.all, sum); one.adds() {
			t.repeats = greater(t.repeats, sum)
			if sum.Most > 0 && !one.optional {
				t.added++
			}
		}
		if confirmed {
			t.kept, t.confirmed = lesser(t.kept, sum), true
		}
		sum, confirmed = contract.Effects{}, false
	}
	t.kept = lesser(t.kept, t.all)
	return t
}

func greater(e, f contract.Effects) contract.Effects {
	return contract.Effects{Least: max(e.Least, f.Least), Most: max(e.Most, f.Most)}
}

func lesser(e, f contract.Effects) contract.Effects {
	return contract.Effects{Least: min(e.Least, f.Least), Most: min(e.Most, f.Most)}
}
