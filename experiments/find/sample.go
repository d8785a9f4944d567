package find

import (
	"cmp"
	"slices"
	"time"

	"nines/experiments"
	"nines/experiments/internal/scenarios/product"
	"nines/experiments/internal/verdicts/judge"
	"nines/experiments/param"
	"nines/experiments/run"
	"nines/experiments/stats"
	"nines/nodes"
	"nines/nodes/disk"
	"nines/sim"
)

// Resource is something of a system that requests may have to wait for.
type Resource struct {
	System      string  `json:"system"`
	Kind        string  `json:"kind"`              // cores, threads, disk, connections, query slots, or a pool such as "db pool"
	Machine     string  `json:"machine,omitempty"` // empty: all of the system
	Utilisation float64 `json:"utilisation"`
}

// requests is how some requests went. One that failed took until then.
type requests struct{ offered, failed, seconds float64 }

func (r requests) plus(o requests) requests {
	return requests{r.offered + o.offered, r.failed + o.failed, r.seconds + o.seconds}
}
func (r requests) latency() float64 { return r.seconds / max(1, r.offered) }
func (r requests) failing() float64 { return r.failed / max(1, r.offered) }

// sample is a run, with what tells whether it was long enough, and what was busy.
type sample struct {
	run.Run
	all, early, late requests // of the measured window, its first third and its last
	busy             []Resource
	backlog          *judge.Backlog // in that window
}

func takeSample(s *experiments.Scenario, o sim.Options) (one sample, err error) {
	w := s.Build(o)
	defer w.Engine.Close()
	if err := w.Engine.Run(s.Window.From); err != nil {
		return one, err
	}
	before := worked(w)
	if err := w.Engine.Run(s.Window.To); err != nil {
		return one, err
	}
	one.backlog = judge.BacklogOf(w, s.Window.From)
	for i, r := range worked(w) {
		r.Utilisation = min(1, (r.Utilisation-before[i].Utilisation)/s.Window.Length().Seconds())
		one.busy = append(one.busy, r)
	}
	if err := w.Engine.Run(s.Window.End()); err != nil {
		return one, err
	}
	seen := w.Observe()
	one.Run = run.Run{Caveats: product.Met(seen), Replication: int64(o.Replication), Digest: seen.Digest, Events: seen.Events, Courses: run.Courses(seen)}
	for _, m := range s.Measures {
		one.Quantities = append(one.Quantities, s.Evaluate(m, seen))
	}
	one.count(seen)
	one.busy = slices.Concat(one.busy, threads(seen), connections(seen))
	return one, nil
}

func (one *sample) count(seen *experiments.Observation) {
	window := seen.Scenario.Window
	for _, l := range seen.Loads {
		for _, e := range l.Operations {
			r, since := requests{offered: 1, seconds: e.Return.Sub(e.Invoke).Seconds()}, e.Invoke.Sub(window.From)
			if !e.Succeeded() {
				r.failed = 1
			}
			switch {
			case since < 0:
				continue
			case since < window.Length()/3:
				one.early = one.early.plus(r)
			case since >= window.Length()-window.Length()/3:
				one.late = one.late.plus(r)
			}
			one.all = one.all.plus(r)
		}
	}
}

// worked returns the cores and disks of all machines, with the seconds for which they have
// been busy in the place of the utilisation.
func worked(w *experiments.World) (all []Resource) {
	busy := func(d *disk.Disk) time.Duration {
		if d == nil {
			return 0
		}
		return d.Counts().Busy
	}
	for _, system := range w.Systems {
		var array time.Duration
		composed, has := w.Scenario.System(system.Name).Options.(experiments.Composed)
		if parts, ok := system.Instance.(experiments.Assembly); ok && has {
			for i := range composed.Components() {
				array = max(array, busy(parts.Disk(i+1))) // components count from 1
			}
		}
		for _, id := range system.Instance.Members() {
			n := w.Cluster.Node(id)
			cores := cmp.Or(n.Worked(), n.TenantsWorked()) // a bare host is as busy as its guests together
			all = append(all, Resource{system.Name, "cores", n.Name(), cores.Seconds()}, Resource{system.Name, "disk", n.Name(), max(array, busy(n.Disk())).Seconds()})
		}
	}
	return all
}

// threads returns the pools of the systems that have one. A thread is also held while it
// waits for a call.
func threads(seen *experiments.Observation) (all []Resource) {
	for _, p := range seen.Scenario.Systems {
		i := slices.IndexFunc(p.Kind.Measures, func(m *experiments.Measure) bool { return m.Name == "utilisation" })
		pooled := slices.ContainsFunc(p.Options.Params(), func(one param.Param) bool { return one.Name == "threads" && one.Given() })
		if i >= 0 && pooled {
			q := p.Kind.Measures[i].Evaluate(seen, experiments.Arguments{"system": p.Name})
			all = append(all, Resource{System: p.Name, Kind: "threads", Utilisation: float64(q.Num) / max(1, float64(q.Den))})
		}
	}
	return all
}

// connections returns the pools of callers, and the limits of servers. Idle connections count
// only where they have kept others out.
func connections(seen *experiments.Observation) (all []Resource) {
	windows, length := seen.Measured(nil), float64(seen.Scenario.Window.Length().Microseconds())
	for _, u := range seen.Pools {
		q := u.Utilisation(windows)
		all = append(all, Resource{System: u.From, Kind: u.To + " pool", Utilisation: float64(q.Num) / max(1, float64(q.Den))})
	}
	for _, u := range seen.Servers {
		taken := &u.Busy
		if slices.ContainsFunc(seen.Occurrences, func(c experiments.Occurrence) bool {
			return c.System == u.System && c.Event == nodes.TooManyConnections.Name
		}) {
			taken = &u.Open
		}
		if u.Max > 0 {
			all = append(all, Resource{u.System, "connections", u.Machine, float64(taken.Integral(windows)) / length / float64(u.Max)})
		}
		if u.Active > 0 {
			all = append(all, Resource{u.System, "query slots", u.Machine, float64(u.Running.Integral(windows)) / length / float64(u.Active)})
		}
	}
	return all
}

// busiestOf returns the busiest resource of each system that does any work, the busiest first.
// Machines are compared by rank, because a leader is another machine in another run.
func busiestOf(samples []sample) (all []Resource) {
	type pool struct {
		Resource // with the utilisation of its busiest machine
		mean     float64
	}
	var pools []*pool
	of := make(map[[2]string]*pool)
	for _, s := range samples {
		groups := make(map[*pool][]Resource)
		for _, r := range s.busy {
			key := [2]string{r.System, r.Kind}
			if of[key] == nil {
				of[key] = &pool{Resource: Resource{System: r.System, Kind: r.Kind}}
				pools = append(pools, of[key])
			}
			groups[of[key]] = append(groups[of[key]], r)
		}
		for p, group := range groups {
			top := slices.MaxFunc(group, byUtilisation)
			p.Machine, p.Utilisation = cmp.Or(p.Machine, top.Machine), p.Utilisation+top.Utilisation/float64(len(samples))
			for _, r := range group {
				p.mean += r.Utilisation / float64(len(group)*len(samples))
			}
		}
	}
	for _, p := range pools {
		if p.Utilisation < 1.2*p.mean { // the machines share the work
			p.Machine, p.Utilisation = "", p.mean
		}
		p.Utilisation = stats.Round(p.Utilisation)
		switch i := slices.IndexFunc(all, func(r Resource) bool { return r.System == p.System }); {
		case p.Utilisation <= 0:
		case i < 0:
			all = append(all, p.Resource)
		case p.Utilisation > all[i].Utilisation-0.005: // without a limit of their own, the cores are the threads
			all[i] = p.Resource
		}
	}
	slices.SortStableFunc(all, func(a, b Resource) int { return byUtilisation(b, a) })
	return all
}

func byUtilisation(a, b Resource) int { return cmp.Compare(a.Utilisation, b.Utilisation) }
