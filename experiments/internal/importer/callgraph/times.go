package callgraph

import (
	"cmp"
	"math"
	"slices"
	"time"

	"gonum.org/v1/gonum/stat"

	"nines/experiments/internal/importer/software"
)

// This file fits distributions to traced times, in nanoseconds. A visit is one traced request or message that a
// service handled. Its self time excludes waiting for calls. A Detached call is one that the caller does not wait
// for. Hidden trips are the network round trips of calls without a client span, which look like self time.

const (
	// latencyParts makes an error matter only above 1/20 of the end-to-end latency. It is a heuristic.
	latencyParts = 20
	// roundTripParts makes callees differ only if they deviate by over 1/4 of the mean round trip. It is a heuristic.
	roundTripParts = 4
)

// fitLink infers the one-way network latency from the round-trip times (client span minus server span). A scenario
// uses one latency for all calls. If round trips differ substantially between callees, the nearest callee sets the
// latency, and selfTimes adds the remainder to the other callees' service times.
func (in *inference) fitLink() {
	var all, nearest []float64
	var bySystem [][]float64
	for _, s := range in.Systems {
		var trips []float64
		for _, e := range s.Endpoints {
			for _, v := range e.visits {
				if v.roundTrip > 0 {
					trips = append(trips, float64(v.roundTrip))
				}
			}
		}
		if trips != nil {
			all, bySystem = append(all, trips...), append(bySystem, trips)
		}
	}
	var off, requests float64
	mean, least := stat.Mean(all, nil), math.Inf(1)
	for _, trips := range bySystem {
		own := stat.Mean(trips, nil)
		if off += math.Abs(own-mean) * float64(len(trips)); own < least {
			nearest, least = trips, own
		}
	}
	for _, e := range in.Entries {
		requests += float64(e.Requests)
	}
	if in.latencyVariesByCallee = requests > 0 && off > max(requests*in.typicalLatency()/latencyParts, mean*float64(len(all))/roundTripParts); in.latencyVariesByCallee {
		all = nearest
	}
	if all != nil { // the round trips of calls without a client span must fit within the caller's self time
		if tightest, excess := in.tightestTrips(stat.Mean(all, nil)); excess > requests*in.typicalLatency()/latencyParts {
			all, in.latencyVariesByCallee = tightest, true
		}
	}
	in.Link = fit(all, in.typicalLatency()).oneWay()
}

// typicalLatency returns the median latency of the busiest entry point. Errors that are small relative to it are
// ignored.
func (in *inference) typicalLatency() float64 {
	if len(in.Entries) == 0 {
		return 0
	}
	return float64(in.Entries[0].P50)
}

// fitTimes infers the concurrency limit of a service, and fits distributions to its self times and query times.
// The time after the last call gets a separate distribution only if it is substantial.
func (in *inference) fitTimes(s *System) {
	own := make([][]timing, len(s.Endpoints))
	for i, e := range s.Endpoints {
		own[i] = in.selfTimes(e)
	}
	s.Threads = inferConcurrencyLimit(own) // also marks the requests that queued as not usable
	for i, e := range s.Endpoints {
		var before, after, whole []float64
		var sumAfter, sum float64
		for _, one := range own[i] {
			if one.usable {
				before, after, whole = append(before, one.time), append(after, one.after), append(whole, one.time+one.after)
				sumAfter, sum = sumAfter+one.after, sum+one.time+one.after
			}
		}
		const selfTimeParts = 5 // heuristic: less than a fifth is not worth a separate key
		isAfterNegligible := sumAfter < sum/selfTimeParts || sumAfter < float64(len(after))*float64(clockResolution)
		if isAfterNegligible {
			e.Before = fit(whole, in.typicalLatency())
		} else {
			e.Before, e.After = fit(before, in.typicalLatency()), fit(after, in.typicalLatency())
		}
	}
	in.fitQueries(s)
}

// selfTimes returns the self time per message of each visit of e, divided into the parts before and after the last
// awaited call ends. It also accumulates e.Latency and e.Waiting, so it must be called only once per endpoint.
func (in *inference) selfTimes(e *Endpoint) []timing {
	detached, someSucceed := map[*Endpoint]bool{}, slices.ContainsFunc(e.visits, func(v *visit) bool { return !v.failed })
	for _, c := range e.Calls {
		detached[c.To] = c.Detached
	}
	timings := make([]timing, 0, len(e.visits))
	for _, v := range e.visits {
		e.Latency += time.Duration(v.duration() / max(1, v.batchSize) / int64(len(e.visits)))
		var waited float64
		reached, last := v.start, v.end
		for _, c := range v.calls { // by their starts
			if to := c.to.endpoint; !detached[to] {
				from, until := max(c.start, reached), min(c.end, v.end)
				time := float64(max(0, until-from))
				if to.System.Topic { // a simulated publish takes only a round trip
					time = min(time, in.roundTrip())
				}
				waited, reached = waited+time, max(reached, until)
				last = reached
			}
		}
		e.Waiting += time.Duration(waited / float64(max(1, v.batchSize)) / float64(len(e.visits)))
		if v.timedByClient { // it has no server span, so its duration includes the network
			waited += in.roundTrip()
		} else if in.latencyVariesByCallee && v.roundTrip > 0 {
			waited -= max(0, float64(v.roundTrip)-in.roundTrip())
		}
		// A failure may have ended the work early, so most failed visits are not used as samples.
		usable := !v.failed || !someSucceed || v.callerTimedOut && v.calls == nil && !v.timedByClient
		one := timing{start: v.start, end: v.end, after: float64(v.end - last), usable: usable}
		if one.time = max(0, float64(v.duration())-waited-one.after); v.process != nil {
			one.instance = v.process.Instance
		}
		one.time, one.after = in.withoutHiddenTrips(e, v, one.time, one.after)
		one.time, one.after = one.time/float64(max(1, v.batchSize)), one.after/float64(max(1, v.batchSize))
		timings = append(timings, one)
	}
	return timings
}

// roundTrip returns the mean network time that the simulation adds to each call.
func (in *inference) roundTrip() float64 { return 2 * in.Link.Mean() }

// fitQueries infers the connection pool sizes of a service, and fits a distribution to the time of each query. All
// endpoints of the service share one pool per store.
func (in *inference) fitQueries(s *System) {
	type query struct{ by, to *Endpoint }
	timings, queries := map[query][]timing{}, map[*System][]query{}
	for _, e := range s.Endpoints {
		failed, all := map[*System]int{}, map[*System]int{}
		for _, v := range e.visits {
			for _, c := range v.calls {
				q := query{e, c.to.endpoint}
				store := q.to.System
				isQuery := store.Kind != Service && !store.Topic
				if isQuery && v.process != nil {
					if timings[q] == nil {
						queries[store] = append(queries[store], q)
					}
					timings[q] = append(timings[q], timing{instance: v.process.Instance, start: c.start, end: c.end, time: float64(c.end - c.start), usable: !c.failed || c.timedOut})
					if all[store]++; c.failed && !c.timedOut {
						failed[store]++
					}
				}
			}
		}
		for _, store := range in.Systems {
			if 100*failed[store] > all[store] { // more than 1%
				in.note("%s of the calls from %q to %q failed. Stores have no error rate setting, so these calls succeed in the scenario.", Percent(float64(failed[store])/float64(all[store])), s.Name, store.Name)
			}
		}
	}
	s.Pools = map[*System]int64{}
	for store, requested := range queries {
		var pool [][]timing
		for _, q := range requested {
			pool = append(pool, timings[q])
		}
		if size := inferConcurrencyLimit(pool); size > 0 && software.Model(store.Kind) != "coordinator" {
			s.Pools[store] = size
		}
	}
	for _, e := range s.Endpoints {
		for i := range e.Calls {
			c := &e.Calls[i]
			var times []float64
			for _, one := range timings[query{e, c.To}] {
				if one.usable {
					times = append(times, one.time*cmp.Or(c.sharePerMessage, 1))
				}
			}
			c.Query = fitMinusOverhead(times, in.roundTrip(), in.typicalLatency())
		}
	}
}
