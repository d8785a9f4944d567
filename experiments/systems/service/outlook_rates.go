package service

import (
	"cmp"
	"maps"
	"math"
	"slices"

	"nines/experiments"
	"nines/experiments/internal/scenarios/longwork"
	"nines/experiments/param"
)

var _ longwork.Querying = (*farm)(nil)

// Long jobs are too rare to count. Their rates follow from those of the loads and the chances of the calls.

// traffic is requests a nanosecond, by the endpoint that they name. Services pass that name on.
type traffic map[string]float64

// each visits them in a fixed order, so that sums have the same bits in each run.
func (t traffic) each(visit func(asked string, rate float64)) {
	for _, asked := range slices.Sorted(maps.Keys(t)) {
		visit(asked, t[asked])
	}
}

// requestRates has the traffic of the services that were added up so far.
type requestRates map[*farm]traffic

// of returns that of a service. It is nil, for unknown, on a circle, and where requests also come from
// another kind of system or as a fallback.
func (known requestRates) of(f *farm) traffic {
	if rates, ok := known[f]; ok {
		return rates
	}
	w, rates := f.world, f.loadRates()
	known[f] = nil
	add := func(_ *call, asked string, rate float64) { rates[asked] += rate }
	for _, built := range w.Systems {
		if !slices.Contains(w.Scenario.System(built.Name).Uses(), f.name) {
			continue
		}
		if caller, ok := built.Instance.(*farm); !ok || !known.eachCall(caller, f.name, add) {
			return nil
		}
	}
	known[f] = rates
	return rates
}

// eachCall visits the calls that a service makes to a system, and tells whether their rates are known.
func (known requestRates) eachCall(f *farm, system string, visit func(c *call, asked string, rate float64)) bool {
	rates := known.of(f)
	sure := rates != nil
	rates.each(func(asked string, rate float64) {
		route := f.options.route(asked)
		for i := range route {
			c := &route[i].Options
			if callee(&route[i]) == system {
				visit(c, cmp.Or(c.verb, asked), float64(rate*c.meanTimes()))
				sure = sure && !isRepeated(f.world, &route[i], asked)
			}
			sure = sure && c.Settings().Backup != system
		}
	})
	return sure
}

// isRepeated tells whether a call often makes further attempts while earlier ones go on.
func isRepeated(w *experiments.World, named *param.Named[call], asked string) bool {
	const tooSlow = 0.5 // of its timeout
	p := named.Options.Settings()
	timesOut := p.Timeout > 0 && make(requestTimes).ofAttempt(w, named, asked) > tooSlow*float64(p.Timeout)
	return p.Hedge != nil || p.Retry != nil && timesOut
}

// loadRates returns what the loads have lately sent.
func (f *farm) loadRates() traffic {
	const lately = 200 // requests, which tell a rate to 7%
	w, rates := f.world, make(traffic)
	for i, g := range w.Groups {
		l, sent := &w.Scenario.Loads[i], g.Journal().Entries
		if l.Calls != f.name || len(sent) == 0 {
			continue
		}
		sent = sent[max(0, len(sent)-lately):]
		rate := float64(len(sent)) / float64(max(1, w.Engine.Now()-sent[0].Invoke))
		if l.Asks == nil {
			rates[""] += rate
		}
		for _, share := range l.Asks {
			var name string
			if share.Endpoint != nil {
				name = share.Endpoint.Name
			}
			rates[name] += float64(rate * share.Of)
		}
	}
	return rates
}

// demand returns how many requests a machine holds on average, if they take so many nanoseconds. Only
// the machines count that have lately had requests.
func (f *farm) demand(takes func(asked string) float64) (held float64) {
	const perMachine = 10 // requests, among which each machine in rotation is all but sure to be
	rates := make(requestRates).of(f)
	if rates == nil {
		return math.Inf(1)
	}
	rates.each(func(asked string, rate float64) { held += float64(rate * takes(asked)) })
	visits, serving := f.ledger.Visits, make(map[uint32]bool)
	for _, v := range visits[max(0, len(visits)-perMachine*len(f.machines)):] {
		serving[v.Machine] = true
	}
	// A run must warm up if the loss of a zone would fill the rest, because the jobs under way move there.
	withoutZone := 2 * len(f.machines) / 3
	return held / float64(max(1, min(len(serving), withoutZone)))
}

// QueryDemand implements longwork.Querying.
func (f *farm) QueryDemand(system string) (running float64) {
	sure := make(requestRates).eachCall(f, system, func(c *call, _ string, rate float64) {
		if q := c.Settings().Query; q != nil {
			running += float64(rate * mean(q.Time))
		}
	})
	if !sure {
		return math.Inf(1)
	}
	return running
}
