package service

import (
	"cmp"
	"slices"
	"time"

	"nines/experiments"
	"nines/experiments/internal/scenarios/longwork"
	"nines/sim"
)

// longJobs keeps the real load while requests that far outlast the deadline may take all cores of a
// machine. It takes all requests to be on the slowest one.
func (f *farm) longJobs(changed sim.Time) experiments.Outlook {
	w := f.world
	if w.Scenario == nil || f.slots == 0 {
		return experiments.Outlook{}
	}
	if f.jobs == nil {
		f.jobs = f.options.serviceTimes()
	}
	var deadline time.Duration
	for i := range w.Scenario.Loads {
		deadline = max(deadline, w.Scenario.Loads[i].Deadline)
	}
	u := longwork.Use{SinceChange: w.Engine.Now().Sub(changed), InUse: f.ledger.Present(), Limit: min(f.slots, cmp.Or(f.options.Cores, f.slots))}
	for _, id := range slices.Concat(f.machines, f.Spares()) {
		u.Holds = max(u.Holds, f.jobs.Holds(w.Cluster.Node(id).Slowness(), deadline))
	}
	if !u.MayFill() {
		return experiments.Outlook{}
	}
	return experiments.Outlook{Counting: u.Rising(), Metered: true, Cycle: u.Holds}
}

// serviceTimes returns those of all endpoints. Of the work before and after the calls, the longer counts.
func (o *options) serviceTimes() *longwork.Mix {
	var mix longwork.Mix
	add := func(e *endpoint) {
		times, after := cmp.Or(e.service, o.Service), cmp.Or(e.after, o.After)
		if times == nil || after != nil && after.Mean() > times.Mean() {
			times = after
		}
		mix.Add(times)
	}
	if len(o.endpoints) == 0 {
		add(new(endpoint))
	}
	for i := range o.endpoints {
		add(&o.endpoints[i].Options)
	}
	return &mix
}
