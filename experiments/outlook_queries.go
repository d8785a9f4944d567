package experiments

import (
	"time"

	"nines/experiments/internal/scenarios/longwork"
	"nines/nodes/ask"
	"nines/sim"
)

// noteQuery notes the times of a call's query, which may be nil.
func (c *wiring) noteQuery(system string, q *ask.Query) {
	if q == nil {
		return
	}
	for _, u := range c.servers {
		if u.System == system {
			u.queries.Add(nil) // calls without a query need connections too
			u.queries.Add(q.Time)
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
		watch := func(inUse, limit int64) {
			if u := (longwork.Use{Holds: holds, SinceChange: w.Engine.Now().Sub(changed), InUse: inUse, Limit: limit}); u.MayFill() {
				o = o.Join(Outlook{Counting: u.Rising(), Metered: true, Cycle: holds})
			}
		}
		watch(server.Open.level, server.Max)
		watch(server.Running.level, server.Active)
		for _, p := range w.wiring.pools {
			if holds > 0 && p.use.To == server.System {
				watch(p.busy, max(1, p.use.Options.Size)*max(1, p.use.Options.Streams))
			}
		}
	}
	return o
}
