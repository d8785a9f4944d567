package experiments

import (
	"math"
	"slices"
	"time"

	"nines/experiments/internal/scenarios/longwork"
	"nines/nodes/ask"
	"nines/sim"
	"nines/sim/words"
)

// noteQuery notes the times of a call's query, which may be nil.
func (c *wiring) noteQuery(from, system string, q *ask.Query) {
	if q == nil {
		return
	}
	for _, u := range c.servers {
		if u.System == system {
			u.queries.Add(nil) // calls without a query need connections too
			u.queries.Add(q.Time)
			u.queriedBy = words.Once(u.queriedBy, from)
		}
	}
}

// queriesOutlook keeps the real load while long queries may take all connections of a server or a pool.
func (w *World) queriesOutlook(changed sim.Time) (o Outlook) {
	var deadline time.Duration
	for i := 0; len(w.wiring.servers) > 0 && i < len(w.Scenario.Loads); i++ {
		deadline = max(deadline, w.Scenario.Loads[i].Deadline)
	}
	for _, server := range w.wiring.servers {
		holds := server.queries.Holds(w.Cluster.Node(server.id).Slowness(), deadline)
		watch := func(inUse, limit, sharers int64) {
			u := longwork.Use{
				Holds: holds, SinceChange: w.Engine.Now().Sub(changed), InUse: inUse, Limit: limit,
				Demand: func() float64 { return w.queryDemand(server) / float64(max(1, sharers)) },
			}
			if u.MayFill() {
				o = o.Join(Outlook{Counting: u.Rising(), Metered: true, Cycle: holds})
			}
		}
		if idle := server.Open.level - server.Busy.level; server.Max > 0 {
			watch(server.Busy.level, max(1, server.Max-idle), 1)
		}
		watch(server.Running.level, server.Active, 1)
		for _, p := range w.wiring.pools {
			if holds > 0 && p.use.To == server.System {
				watch(p.busy, max(1, p.use.Options.Size)*max(1, p.use.Options.Streams), p.use.Pools.level)
			}
		}
	}
	return o
}

// queryDemand returns how many queries run on a server on average, if it gets all of its system.
func (w *World) queryDemand(server *ServerUse) (running float64) {
	for _, name := range server.queriedBy {
		i := slices.IndexFunc(w.Systems, func(b Built) bool { return b.Name == name })
		if i < 0 { // a load
			return math.Inf(1)
		}
		caller, ok := w.Systems[i].Instance.(longwork.Querying)
		if !ok {
			return math.Inf(1)
		}
		running += caller.QueryDemand(server.System)
	}
	return running * w.Cluster.Node(server.id).Slowness()
}
