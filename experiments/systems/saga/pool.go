package saga

import (
	"cmp"
	"slices"
	"strconv"

	"nines/experiments"
	"nines/experiments/systems/internal/shared"
	"nines/nodes/ask"
	"nines/nodes/transactions/ledger"
	protocol "nines/nodes/transactions/saga"
	"nines/sim/words"
)

// pool is the books of a ledger behind an orchestrator, together with those of its fallbacks.
type pool struct {
	name    string               // the quoted names of its ledgers, for messages
	calls   []*protocol.Call     // each of which must take a unit there, sooner or later
	entries map[ask.ID][]posting // by operation of a load

	busy     bool // something is on its way there when the run ends
	detached bool // something may be, and nobody can tell
	keyed    bool // it knows a retry
}

// posting is an entry of one of the ledgers.
type posting struct {
	*ledger.Entry
	ledger string
	fences bool // it turns away what comes later
}

// gather makes the pools of an orchestrator.
func (a *auditor) gather(o *experiments.Observation, name string) {
	r := routes{scenario: o.Scenario, pools: make(map[string]*pool)}
	for _, step := range a.Steps {
		r.follow(step.Do, shared.Relay{System: a.targets[step.Do].system, Asked: a.targets[step.Do].asked})
	}
	for _, c := range a.Publish {
		r.follow(c, shared.Relay{System: a.targets[c].system, Asked: a.targets[c].asked})
	}
	for _, system := range behind(o.Scenario, name) {
		kept, ok := o.Account(system).(shared.Books)
		if !ok {
			continue
		}
		p := r.pool(system)
		a.pools = words.Once(a.pools, p)
		p.busy = p.busy || a.unsettled[system] || kept.Books.Busy > a.end
		p.keyed = p.keyed && kept.Keys != nil
		for i := range kept.Books.Entries {
			e := &kept.Books.Entries[i]
			fences := e.Verb == ledger.Abort || ledger.Undoes(e.Verb) && kept.Undo == ledger.Fenced
			p.entries[a.origin(e.ID)] = append(p.entries[a.origin(e.ID)], posting{e, system, fences})
		}
	}
}

// origin returns the operation of a load that another one is done for.
func (a account) origin(id ask.ID) ask.ID { return (&ledger.Options{Spacing: a.spacing}).Order(id) }

// routes finds the pools that calls lead to.
type routes struct {
	scenario *experiments.Scenario
	pools    map[string]*pool // by ledger
}

func (r routes) pool(ledger string) *pool {
	if r.pools[ledger] == nil {
		r.pools[ledger] = &pool{name: strconv.Quote(ledger), entries: make(map[ask.ID][]posting), keyed: true}
	}
	return r.pools[ledger]
}

// follow notes where a call of the orchestrator must take effect.
func (r routes) follow(c *protocol.Call, first shared.Relay) {
	r.walk(first, func(end shared.Relay) {
		p := r.pool(end.System)
		p.calls, p.detached = append(p.calls, c), p.detached || end.Detached
		if end.Fallback == "" {
			return
		}
		r.walk(shared.Relay{System: end.Fallback, Asked: end.Asked}, func(spare shared.Relay) {
			if r.pools[spare.System] == nil {
				r.pools[spare.System], p.name = p, p.name+" and "+strconv.Quote(spare.System)
			}
		})
	})
}

// walk names the calls of ledgers that a call leads to. Each has the nearest fallback on its way.
// path has the calls that lead to this one.
func (r routes) walk(call shared.Relay, each func(shared.Relay), path ...shared.Relay) {
	if slices.Contains(path, call) {
		return
	}
	s := r.scenario
	onward := func(next shared.Relay) {
		next.Fallback, next.Detached = cmp.Or(next.Fallback, call.Fallback), next.Detached || call.Detached
		r.walk(next, each, append(path, call)...)
	}
	verb := cmp.Or(s.Verb(call.System, call.Asked), s.UsualVerb(call.System))
	switch options := s.System(call.System).Options.(type) {
	case shared.Relaying:
		for _, next := range options.Relays(call.Asked) {
			onward(next)
		}
	case experiments.Passing: // such as a cache
		for _, system := range options.Passes() {
			onward(shared.Relay{System: system, Asked: call.Asked})
		}
	case experiments.Ordering: // a queue or a log
		if verb.Name == "publish" {
			options.Orders(func(system, asked string) { onward(shared.Relay{System: system, Asked: asked}) })
		}
	default:
		if isLedger(s, call.System) && !ledger.Undoes(verb) {
			each(call)
		}
	}
}

// holding is what an order has in a pool.
type holding struct {
	parts   []part
	units   int64
	taken   *ledger.Entry // the last that took a unit
	takers  []ask.ID      // the operations that took one
	arrived int           // requests that are no undos
	fenced  bool
}

// part is what it has of one key of one ledger.
type part struct {
	ledger string
	key    uint64
	units  int64
	taken  *ledger.Entry
}

func (a *auditor) holding(o *protocol.Order, p *pool) (h holding) {
	for _, e := range p.entries[a.origin(o.ID)] {
		id := e.ID.Operation()
		if id < o.ID || id >= o.ID+ask.ID(a.ways) {
			continue // another call of the same request has led to it
		}
		i := slices.IndexFunc(h.parts, func(one part) bool { return one.ledger == e.ledger && one.key == e.Key })
		if i < 0 {
			i, h.parts = len(h.parts), append(h.parts, part{ledger: e.ledger, key: e.Key})
		}
		change := e.Units()
		if e.Verb == ledger.Abort || e.Result == ledger.Unprepared { // a preparation that a disk has lost is gone
			change = -h.parts[i].units
		}
		h.units, h.parts[i].units, h.fenced = h.units+change, h.parts[i].units+change, h.fenced || e.fences
		if change > 0 {
			h.taken, h.parts[i].taken, h.takers = e.Entry, e.Entry, words.Once(h.takers, id)
		}
		if !ledger.Undoes(e.Verb) {
			h.arrived++
		}
	}
	return h
}

// awaits tells whether a request of an order may be on its way to the pool.
func (p *pool) awaits(o *protocol.Order, h holding) bool {
	confirmed := 0
	for _, c := range p.calls {
		if progress := progressOf(o, c); progress.strays {
			return true
		} else if progress.done {
			confirmed++
		}
	}
	return h.arrived < confirmed
}
