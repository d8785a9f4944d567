package service

import (
	"cmp"
	"maps"
	"slices"
	"time"

	"nines/experiments"
	"nines/experiments/internal/scenarios/longwork"
	"nines/experiments/param"
	"nines/experiments/systems/internal/shared"
	"nines/sim"
	"nines/sim/dist"
)

// longJobs keeps the real load while requests that far outlast the deadline may take all cores or
// threads of a machine. It takes all requests to be on the slowest one.
func (f *farm) longJobs(changed sim.Time) (o experiments.Outlook) {
	w := f.world
	if w.Scenario == nil || f.slots == 0 {
		return o
	}
	if f.jobs == nil {
		f.jobs = f.options.serviceTimes()
	}
	var deadline time.Duration
	for i := range w.Scenario.Loads {
		deadline = max(deadline, w.Scenario.Loads[i].Deadline)
	}
	watch := func(holds time.Duration, limit int64, takes func(asked string) float64) {
		u := longwork.Use{
			Holds: holds, SinceChange: w.Engine.Now().Sub(changed), InUse: f.ledger.Present(), Limit: limit,
			Demand: func() float64 { return f.demand(takes) },
		}
		if u.MayFill() {
			o = o.Join(experiments.Outlook{Counting: u.Rising(), Metered: true, Cycle: holds})
		}
	}
	watch(f.jobs.Holds(slowness(w, f), deadline), cmp.Or(f.options.Cores, f.slots), f.works)
	if f.options.Threads > 0 && f.mayLackDeadline() {
		var mix longwork.Mix
		known := make(requestTimes)
		for _, asked := range f.askedNames() {
			usual, longest := known.of(f, asked)
			mix.Add(dist.Constant(usual))
			mix.Add(dist.Constant(longest))
		}
		watch(mix.Holds(1, deadline), f.options.Threads, func(asked string) float64 {
			_, longest := known.of(f, asked)
			return longest
		})
	}
	return o
}

// works returns for how many nanoseconds a request holds a core of the slowest machine, on average.
func (f *farm) works(asked string) float64 {
	o := f.options
	e := o.allEndpoints()[o.endpointIndex(asked)]
	return float64((mean(cmp.Or(e.service, o.Service)) + mean(cmp.Or(e.after, o.After))) * slowness(f.world, f))
}

// slowness returns that of the slowest machine of a system.
func slowness(w *experiments.World, system experiments.Instance) (slowest float64) {
	machines := system.Members()
	if e, ok := system.(experiments.Elastic); ok {
		machines = slices.Concat(machines, e.Spares())
	}
	for _, id := range machines {
		slowest = max(slowest, w.Cluster.Node(id).Slowness())
	}
	return slowest
}

// askedNames returns the endpoints that its requests may name: its own, and those that it passes on for a load.
func (f *farm) askedNames() []string {
	names := slices.Sorted(maps.Keys(f.loadRates()))
	for i := range f.options.endpoints {
		names = append(names, f.options.endpoints[i].Name)
	}
	return append(names, "")
}

// allEndpoints returns them, or an empty one, which inherits everything from the service.
func (o *options) allEndpoints() (all []*endpoint) {
	for i := range o.endpoints {
		all = append(all, &o.endpoints[i].Options)
	}
	if all == nil {
		return []*endpoint{{}}
	}
	return all
}

// requestTimes has how many nanoseconds the calls take that were added up so far. One that is still
// being added up counts as 0, which ends a circle.
type requestTimes map[askedCall]float64

type askedCall struct {
	*call
	asked string
}

// of returns about how many nanoseconds a request takes if nothing is queued or down: without the
// calls that only some make, and with them. All calls count as made one after another.
func (known requestTimes) of(f *farm, asked string) (usual, longest float64) {
	usual = f.works(asked)
	all, rare := f.options.route(asked), 0.0
	for i := range all {
		c := &all[i].Options
		if c.detached {
			continue
		}
		if takes := float64(known.ofAttempt(f.world, &all[i], asked) * float64(c.inARow())); c.chance != nil || c.share != nil || c.when != nil {
			rare += takes
		} else {
			usual += takes
		}
	}
	return usual, usual + rare
}

func (known requestTimes) ofAttempt(w *experiments.World, named *param.Named[call], asked string) float64 {
	c := askedCall{&named.Options, cmp.Or(named.Options.verb, asked)}
	if takes, ok := known[c]; ok {
		return takes
	}
	known[c] = 0
	var once float64
	p, system := c.Settings(), w.System(callee(named))
	if p.Query != nil {
		once = float64(mean(p.Query.Time) * slowness(w, system))
	}
	if f, ok := system.(*farm); ok {
		_, once = known.of(f, c.asked)
	}
	known[c] = min(once, float64(cmp.Or(p.Deadline, p.Timeout, experiments.Endless)))
	return known[c]
}

// inARow returns how often a call is made one after another.
func (c *call) inARow() int64 {
	if c.atOnce || c.together {
		return 1
	}
	return max(1, c.times)
}

// mean returns that of some times in nanoseconds, as a float, so that sums cannot overflow.
func mean(times dist.Distribution) float64 { return float64(shared.Mean(times)) }

// serviceTimes returns those of all endpoints. Of the work before and after the calls, the longer counts.
func (o *options) serviceTimes() *longwork.Mix {
	var mix longwork.Mix
	for _, e := range o.allEndpoints() {
		times, after := cmp.Or(e.service, o.Service), cmp.Or(e.after, o.After)
		if mean(after) > mean(times) {
			times = after
		}
		mix.Add(times)
	}
	return &mix
}
