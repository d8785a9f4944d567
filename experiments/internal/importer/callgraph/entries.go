package callgraph

import (
	"cmp"
	"maps"
	"math"
	"slices"
	"time"

	"nines/sim/words"
)

// This file finds where external requests enter. A visit is one traced request or message that a service handled. An
// arrival is a visit without a traced caller, and its weight is the number of real requests that it represents under
// sampling. A fragment lacks its server span.

const (
	// ownPeriodTracesMin is how many traces a system needs to define its own period. It is a heuristic.
	ownPeriodTracesMin = 20
	// briefPeriodTracesMin applies instead if that period is under half of the total, and so could be just one burst.
	briefPeriodTracesMin = 100
)

// findEntries finds the consumers of each topic, and the entry points with their request rates. A system's rate is
// measured over the period that its own traces cover, because exports can cover different periods. If it has too
// few traces for that, the period of all traces is used.
func (in *inference) findEntries() {
	in.subscribe()
	arrived, order := map[*Endpoint][]arrival{}, []*Endpoint(nil)
	starts := map[*System][]int64{} // those of all systems are under nil
	for _, a := range in.externalArrivals() {
		to := a.route.endpoint
		if a.topic != nil && slices.Contains(a.topic.Consumers, to) {
			to = a.topic.Endpoints[0]
		}
		if arrived[to] == nil {
			order = append(order, to)
		}
		if arrived[to] = append(arrived[to], a); a.end != 0 { // 0 means that the span has no timestamps
			starts[nil], starts[to.System] = append(starts[nil], a.start), append(starts[to.System], a.start)
		}
	}
	perSecond, covered := map[*System]float64{}, map[*System]int64{}
	for s, all := range starts {
		covered[s] = slices.Max(all) - slices.Min(all)
	}
	for _, to := range order {
		by := to.System // nil selects the period of all traces
		own, brief := len(starts[by]), 2*covered[by] < covered[nil]
		hasTooFew := own < ownPeriodTracesMin || own < briefPeriodTracesMin && brief
		if hasTooFew {
			by = nil
		} else if brief {
			in.note("The traces of %q cover only %s, so its request rate is measured over that period.", by.Name, Duration(float64(covered[by])))
		}
		if _, known := perSecond[by]; !known {
			perSecond[by] = in.ratePerTrace(starts[by])
		}
		in.Entries = append(in.Entries, entryOf(to, arrived[to], perSecond[by]))
	}
	in.noteLoadCaveats()
	slices.SortFunc(in.Entries, func(a, b *Entry) int {
		return cmp.Or(cmp.Compare(b.Rate, a.Rate), cmp.Compare(b.Requests, a.Requests), cmp.Compare(a.To.System.Name, b.To.System.Name), cmp.Compare(a.To.Name, b.To.Name))
	})
}

// unevenSamplingRatio is the ratio between sampling probabilities above which the user is told. It is a heuristic.
const unevenSamplingRatio = 2

// noteLoadCaveats tells the user what may distort the inferred load: health checks, uneven sampling and untraced
// producers.
func (in *inference) noteLoadCaveats() {
	if paths := slices.Sorted(maps.Keys(in.healthCheckPaths)); paths != nil {
		const pathsShown = 6
		in.note("Requests for %s are treated as health checks or metrics scrapes, and are not counted as load.", words.Some(paths, pathsShown))
	}
	low, high := math.Inf(1), 0.0
	for _, s := range in.samplingByType {
		low, high = min(low, float64(s.medianProbability)), max(high, float64(s.medianProbability))
	}
	if high > unevenSamplingRatio*low {
		in.note("Some requests are sampled more often than others. Request rates are corrected for this, but the call probabilities and times of downstream services are not.")
	}
	if in.oversampledDropped > 0 {
		in.note("%s excluded, to correct for oversampling relative to other requests of the same type.", words.Count(in.oversampledDropped, "trace")+words.Agree(in.oversampledDropped, " is", " are"))
	}
	for _, e := range in.Entries {
		for _, s := range in.Systems {
			topic := e.To.System
			mayBeSameTopic := topic.Topic && s.Topic && s.Kind == topic.Kind && s.Consumers == nil
			if mayBeSameTopic { // --with merges a file of the user's corrections into the imported scenario
				in.note("No producer of topic %q is traced, so it gets its own workload. If its messages come from %q, join the two with --with.", topic.Name, s.Name)
				break
			}
		}
	}
}

// subscribe sets the consumers of each topic, with one endpoint per consuming service. If a service consumes
// messages that it published itself, its re-entrant endpoint is chosen, so that the scenario has no infinite loop.
func (in *inference) subscribe() {
	all := slices.SortedFunc(maps.Keys(in.subscriptions), func(a, b subscription) int {
		return cmp.Or(cmp.Compare(b.route.reentrant, a.route.reentrant), compareRoutes(a.route, b.route), cmp.Compare(a.topic.Name, b.topic.Name))
	})
	for _, s := range all {
		if !slices.ContainsFunc(s.topic.Consumers, func(e *Endpoint) bool { return e.System == s.route.system }) {
			s.topic.Consumers = append(s.topic.Consumers, s.route.endpoint)
		}
	}
	for _, s := range in.Systems {
		slices.SortFunc(s.Consumers, func(a, b *Endpoint) int { return cmp.Compare(a.System.Name, b.System.Name) })
	}
}

// externalArrivals returns the arrivals that count as external traffic. An orphan, whose parent span is missing,
// is normally part of a request that entered elsewhere, and is excluded. If most requests to a service are
// orphans, its callers are probably not instrumented, and the orphans do count.
func (in *inference) externalArrivals() (loads []arrival) {
	const orphansMin = 20 // heuristic: fewer orphans are attributed to lost spans
	called, orphans, roots := map[*System]int{}, map[*System]int{}, 0
	for _, v := range in.visits {
		for _, c := range v.calls {
			called[c.to.system]++
		}
	}
	fetched := map[*System]map[*Endpoint]int{}
	for _, a := range in.arrivals {
		switch {
		case a.topic != nil:
			if fetched[a.topic] == nil {
				fetched[a.topic] = map[*Endpoint]int{}
			}
			if !a.isIncomplete {
				fetched[a.topic][a.route.endpoint]++
			}
		case a.orphan:
			orphans[a.route.system]++
		default:
			roots++
		}
	}
	left, outside := 0, []string(nil)
	for _, a := range in.arrivals {
		s := a.route.system
		hasFewOrphans := orphans[s] <= called[s] || orphans[s] < orphansMin && roots > 0
		switch {
		case a.topic != nil && slices.Contains(a.topic.Consumers, a.route.endpoint):
			// Each consumer gets every message, so only the messages of the busiest consumer are counted.
			busiest := slices.MaxFunc(a.topic.Consumers, func(x, y *Endpoint) int { return cmp.Compare(fetched[a.topic][x], fetched[a.topic][y]) })
			isCountedElsewhere := called[a.topic] > 0 || a.route.endpoint != busiest
			isOnlyPoll := a.isIncomplete && fetched[a.topic][busiest] > 0 // a receive span without processing is incomplete
			if isCountedElsewhere || isOnlyPoll {
				continue
			}
		case a.fragment, a.orphan && hasFewOrphans:
			left++
			continue
		case a.orphan:
			outside = words.Once(outside, s.Name)
		}
		loads = append(loads, a)
	}
	if left > 0 {
		in.note("%s no parent in the files, and %s not counted as load.", countWithHave(left, "span"), words.Agree(left, "is", "are"))
	}
	if slices.Sort(outside); outside != nil {
		const namesShown = 3
		in.note("Most requests to %s have a parent span that is not in the files. They count as external traffic.", words.Some(words.Quoted(outside), namesShown))
	}
	return loads
}

const (
	// pauseMin is the length that a gap between requests must exceed to count as a pause. It is a heuristic.
	pauseMin = 10 * time.Second
	// pauseFactor is the multiple of the p90 gap that a pause must also exceed, so that sparse traffic has no pauses.
	pauseFactor = 50
)

// ratePerTrace returns the requests per second that each traced request contributes, given the start times of all
// of them, or 0 if they cover too little time. It sorts starts. Long pauses are excluded: they may be gaps between
// exports or between bursts, and the higher rate is the conservative one.
func (in *inference) ratePerTrace(starts []int64) float64 {
	slices.Sort(starts)
	if len(starts) < 2 {
		return 0
	}
	gaps := make([]int64, len(starts)-1)
	for i := range gaps {
		gaps[i] = starts[i+1] - starts[i]
	}
	slices.Sort(gaps)
	longest := max(float64(pauseMin), pauseFactor*float64(quantile(gaps, 0.9)))
	var covered, counted float64
	for _, gap := range gaps {
		if float64(gap) <= longest {
			covered, counted = covered+float64(gap), counted+1
		}
	}
	if pauses := len(gaps) - int(counted); pauses > 0 {
		share := covered / float64(starts[len(starts)-1]-starts[0]) * float64(len(gaps)) / counted
		in.note("The request rate excludes %s without any trace. The mean rate over the whole period is %s of the imported rate.", words.Count(pauses, "long pause"), Percent(share))
	}
	if covered < float64(time.Millisecond) {
		return 0
	}
	return counted / covered * 1e9 / float64(len(starts))
}

// entryOf summarizes the arrivals at an endpoint: rate, error rate and latency. perSecond is the result of
// ratePerTrace.
func entryOf(to *Endpoint, arrivals []arrival, perSecond float64) *Entry {
	e := &Entry{To: to, Requests: len(arrivals)}
	var latencies []time.Duration
	scaled := 0
	for _, a := range arrivals {
		if e.Rate += a.weight * perSecond; a.hasSamplingRate {
			scaled++
		}
		switch {
		case to.System.Topic:
		case a.failed:
			e.Errors += 1 / float64(len(arrivals))
		case !a.isIncomplete:
			latencies = append(latencies, time.Duration(a.duration()))
		}
	}
	e.Unscaled = 2*scaled < len(arrivals) // most arrivals could not be corrected for sampling
	if slices.Sort(latencies); latencies != nil {
		e.P50, e.P99, e.Slowest = quantile(latencies, 0.5), quantile(latencies, 0.99), quantile(latencies, 1)
	}
	return e
}

// next returns the endpoints that a request goes on to.
func (e *Endpoint) next() []*Endpoint {
	all := slices.Clone(e.System.Consumers)
	for _, c := range e.Calls {
		all = append(all, c.To)
	}
	return all
}

// breakCycles makes the graph acyclic by depth-first search. A call that would close a cycle is redirected to a
// copy of its target that makes no calls, or dropped if the target is a topic.
func (in *inference) breakCycles() {
	const open, done = 1, 2 // on the search path, and fully explored
	state, copies := map[*Endpoint]int{}, map[*Endpoint]*Endpoint{}
	var walk func(e *Endpoint) *Endpoint
	walk = func(e *Endpoint) *Endpoint {
		switch state[e] {
		case open:
			if copies[e] == nil {
				copies[e] = in.leafOf(e)
			}
			return copies[e]
		case done:
			return e
		}
		state[e] = open
		for i, consumer := range e.System.Consumers {
			e.System.Consumers[i] = walk(consumer)
		}
		for i := range e.Calls {
			e.Calls[i].To = walk(e.Calls[i].To)
		}
		e.Calls, state[e] = slices.DeleteFunc(e.Calls, func(c Call) bool { return c.To == nil }), done
		return e
	}
	for _, entry := range in.Entries {
		walk(entry.To)
	}
	for _, s := range in.Systems {
		for _, e := range s.Endpoints {
			walk(e)
		}
	}
}

// leafOf adds and returns a copy of e that makes no calls, with the same processing times (Before, After). For a
// topic it returns nil, and the call must be dropped, because a copy would still deliver to the same consumers.
func (in *inference) leafOf(e *Endpoint) *Endpoint {
	s := e.System
	if s.Topic {
		in.note("Messages on topic %q trigger more messages on the same topic. The call that completes this cycle is excluded.", s.Name)
		return nil
	}
	leaf := &Endpoint{System: s, Name: s.freeName(e.Name + "-last"), Write: e.Write, Before: e.Before, After: e.After, Errors: e.Errors, Latency: e.Latency}
	s.Endpoints = append(s.Endpoints, leaf)
	in.note("Calls from %q lead back to its endpoint %q. The cycle ends at %q, a copy of that endpoint that makes no calls.", s.Name, e.Name, leaf.Name)
	return leaf
}

// Spread sets the request rate of each reachable endpoint, by propagating the rates of the entry points along the
// calls in topological order.
func (g *Graph) Spread() {
	var order []*Endpoint
	seen := map[*Endpoint]bool{}
	var walk func(e *Endpoint)
	walk = func(e *Endpoint) {
		if !seen[e] {
			seen[e], e.Rate = true, 0
			for _, next := range e.next() {
				walk(next)
			}
			order = append(order, e)
		}
	}
	for _, entry := range g.Entries {
		walk(entry.To)
	}
	for _, entry := range g.Entries {
		entry.To.Rate += cmp.Or(entry.Rate, RateGuessed)
	}
	for _, e := range slices.Backward(order) {
		for _, consumer := range e.System.Consumers {
			consumer.Rate += e.Rate
		}
		for _, c := range e.Calls {
			c.To.Rate += e.Rate * c.Chance * float64(c.Times)
		}
	}
}

// Requests returns the total requests per second over all endpoints, which determines the cost of a simulation.
func (g *Graph) Requests() (rate float64) {
	for _, s := range g.Systems {
		for _, e := range s.Endpoints {
			rate += e.Rate
		}
	}
	return rate
}
