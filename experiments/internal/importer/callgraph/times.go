package callgraph

import (
	"cmp"
	"math"
	"slices"
	"time"

	"gonum.org/v1/gonum/stat"
)

// fitLink finds the time of one message from the round trips, each of which has two. A scenario has one
// link for all calls. If the callees differ by a quarter, and that is a twentieth of the latency, it is the
// link of the nearest one.
func (in *inference) fitLink() {
	var all, nearest []float64
	var bySystem [][]float64
	for _, s := range in.Systems {
		var trips []float64
		for _, e := range s.Endpoints {
			for _, v := range e.visits {
				if v.trip > 0 {
					trips = append(trips, float64(v.trip))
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
	if in.uneven = requests > 0 && off > max(requests*in.scale()/20, mean*float64(len(all))/4); in.uneven {
		all = nearest
	}
	if all != nil { // a caller must have room for the trips of its calls that lack a client's span
		if tightest, excess := in.tightestTrips(stat.Mean(all, nil)); excess > requests*in.scale()/20 {
			all, in.uneven = tightest, true
		}
	}
	in.Link = fit(all, in.scale()).halved()
}

// scale is the latency of the busiest entry. An error that is small beside it does not matter.
func (in *inference) scale() float64 {
	if len(in.Entries) == 0 {
		return 0
	}
	return float64(in.Entries[0].P50)
}

// fitTimes finds the own times of a service, and the times of its queries.
func (in *inference) fitTimes(s *System) {
	own := make([][]sojourn, len(s.Endpoints))
	for i, e := range s.Endpoints {
		own[i] = in.ownTimes(e)
	}
	s.Threads = withoutWaits(own)
	for i, e := range s.Endpoints {
		var before, after, whole []float64
		var sumAfter, sum float64
		for _, one := range own[i] {
			if one.counts {
				before, after, whole = append(before, one.time), append(after, one.after), append(whole, one.time+one.after)
				sumAfter, sum = sumAfter+one.after, sum+one.time+one.after
			}
		}
		if sumAfter < sum/5 || sumAfter < float64(len(after))*float64(clockStep) {
			e.Before = fit(whole, in.scale())
		} else {
			e.Before, e.After = fit(before, in.scale()), fit(after, in.scale())
		}
	}
	in.fitQueries(s)
}

func (in *inference) ownTimes(e *Endpoint) []sojourn {
	detached, someSucceed := map[*Endpoint]bool{}, slices.ContainsFunc(e.visits, func(v *visit) bool { return !v.failed })
	for _, c := range e.Calls {
		detached[c.To] = c.Detached
	}
	stays := make([]sojourn, 0, len(e.visits))
	for _, v := range e.visits {
		e.Latency += time.Duration(v.duration() / max(1, v.batch) / int64(len(e.visits)))
		var waited float64
		reached, last := v.start, v.end
		for _, c := range v.calls { // by their starts
			if to := c.to.endpoint; !detached[to] {
				from, until := max(c.start, reached), min(c.end, v.end)
				time := float64(max(0, until-from))
				if to.System.Topic { // a publication has no time of its own in a scenario
					time = min(time, in.roundTrip())
				}
				waited, reached = waited+time, max(reached, until)
				last = reached
			}
		}
		e.Waiting += time.Duration(waited / float64(max(1, v.batch)) / float64(len(e.visits)))
		if v.outside {
			waited += in.roundTrip()
		} else if in.uneven && v.trip > 0 {
			waited -= max(0, float64(v.trip)-in.roundTrip())
		}
		one := sojourn{start: v.start, end: v.end, after: float64(v.end - last), counts: !v.failed || !someSucceed || v.abandoned && v.calls == nil && !v.outside}
		if one.time = max(0, float64(v.duration())-waited-one.after); v.process != nil {
			one.instance = v.process.Instance
		}
		one.time, one.after = in.withoutHiddenTrips(e, v, one.time, one.after)
		one.time, one.after = one.time/float64(max(1, v.batch)), one.after/float64(max(1, v.batch))
		stays = append(stays, one)
	}
	return stays
}

// roundTrip is what a call takes in a scenario by itself.
func (in *inference) roundTrip() float64 { return 2 * in.Link.Mean() }

// fitQueries finds the times of the queries of a service. Its endpoints share a pool for each store.
func (in *inference) fitQueries(s *System) {
	type query struct{ by, to *Endpoint }
	stays, queries := map[query][]sojourn{}, map[*System][]query{}
	for _, e := range s.Endpoints {
		failed, all := map[*System]int{}, map[*System]int{}
		for _, v := range e.visits {
			for _, c := range v.calls {
				q := query{e, c.to.endpoint}
				if store := q.to.System; store.Kind != Service && !store.Topic && v.process != nil {
					if stays[q] == nil {
						queries[store] = append(queries[store], q)
					}
					stays[q] = append(stays[q], sojourn{instance: v.process.Instance, start: c.start, end: c.end, time: float64(c.end - c.start), counts: !c.failed || c.timedOut})
					if all[store]++; c.failed && !c.timedOut {
						failed[store]++
					}
				}
			}
		}
		for _, store := range in.Systems {
			if 100*failed[store] > all[store] {
				in.note("%s of the calls from %s to %s failed. A store has no key for that, so they succeed here.", Percent(float64(failed[store])/float64(all[store])), s.Name, store.Name)
			}
		}
	}
	s.Pools = map[*System]int64{}
	for store, asked := range queries {
		var pool [][]sojourn
		for _, q := range asked {
			pool = append(pool, stays[q])
		}
		if size := withoutWaits(pool); size > 0 && store.Kind != "zookeeper" {
			s.Pools[store] = size
		}
	}
	for _, e := range s.Endpoints {
		for i := range e.Calls {
			c := &e.Calls[i]
			var times []float64
			for _, one := range stays[query{e, c.To}] {
				if one.counts {
					times = append(times, one.time*cmp.Or(c.share, 1))
				}
			}
			c.Query = fitBeyond(times, in.roundTrip(), in.scale())
		}
	}
}
