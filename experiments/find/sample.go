package find

import (
	"cmp"
	"slices"
	"time"

	"nines/experiments"
	"nines/experiments/internal/judge"
	"nines/experiments/internal/vocabulary/product"
	"nines/experiments/param"
	"nines/experiments/run"
	"nines/experiments/stats"
	"nines/nodes"
	"nines/nodes/disk"
	"nines/sim"
)

// This file measures one run of a probe, which is one value of the searched setting. A World is a
// simulation in progress, and an Observation is what it has recorded. A run has a warm-up, a measured
// window, and a drain in which requests may finish. Its Courses show how the workloads fared over
// time, to detect an overload collapse.

// Resource is a limited resource of a system, for which requests may have to queue.
type Resource struct {
	System      string  `json:"system"`
	Kind        string  `json:"kind"`              // cores, threads, disk, connections, query slots, or a pool such as "db pool"
	Machine     string  `json:"machine,omitempty"` // empty: all of the system
	Utilisation float64 `json:"utilisation"`

	// Tenant is set for the cores of a host that does no work itself. It is the busiest of the systems that share them.
	Tenant string `json:"tenant,omitempty"`
}

// requests holds the totals of a set of requests. seconds sums their latencies, in which a failed
// request counts with the time until it failed.
type requests struct{ offered, failed, seconds float64 }

func (r requests) plus(o requests) requests {
	return requests{r.offered + o.offered, r.failed + o.failed, r.seconds + o.seconds}
}
func (r requests) latency() float64   { return r.seconds / max(1, r.offered) }
func (r requests) errorRate() float64 { return r.failed / max(1, r.offered) }

// sample is one run of a probe, with the data needed to detect drift and to find the bottleneck.
type sample struct {
	run.Run
	all, early, late requests // of the measured window, its first third and its last
	busy             []Resource
	backlog          *judge.Backlog // in that window
}

// takeSample simulates one run of s. It pauses at both ends of the measured window to read the busy
// times, so that utilisation excludes the warm-up and the drain.
func takeSample(s *experiments.Scenario, o sim.Options) (one sample, err error) {
	w := s.Build(o)
	defer w.Engine.Close()
	if err := w.Engine.Run(s.Window.From); err != nil {
		return one, err
	}
	before := busySeconds(w)
	if err := w.Engine.Run(s.Window.To); err != nil {
		return one, err
	}
	one.backlog = judge.BacklogOf(w, s.Window.From)
	for i, r := range busySeconds(w) {
		r.Utilisation = min(1, (r.Utilisation-before[i].Utilisation)/s.Window.Length().Seconds())
		one.busy = append(one.busy, r)
	}
	if err := w.Engine.Run(s.Window.End()); err != nil {
		return one, err
	}
	seen := w.Observe()
	productDifferences := product.Met(seen) // known differences from real products that affected this run
	one.Run = run.Run{Caveats: productDifferences, Replication: int64(o.Replication), Digest: seen.Digest, Events: seen.Events, Courses: run.Courses(seen)}
	for _, m := range s.Measures {
		one.Quantities = append(one.Quantities, s.Evaluate(m, seen))
	}
	one.count(seen)
	one.busy = slices.Concat(one.busy, threads(seen), connections(seen))
	return one, nil
}

// count totals the requests by the part of the measured window in which they were sent.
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

// busySeconds returns the cores and the disk of every machine, always in the same order. The field
// Utilisation holds the cumulative busy time in seconds; the caller turns two readings into a
// share. A disk array is as busy as its busiest disk.
func busySeconds(w *experiments.World) (all []Resource) {
	busy := func(d *disk.Disk) time.Duration {
		if d == nil {
			return 0
		}
		return d.Counts().Busy
	}
	for _, system := range w.Systems {
		var array time.Duration
		// A system with components, such as the disks of a RAID, has Composed options and an Assembly instance.
		composed, has := w.Scenario.System(system.Name).Options.(experiments.Composed)
		if parts, ok := system.Instance.(experiments.Assembly); ok && has {
			for i := range composed.Components() {
				array = max(array, busy(parts.Disk(i+1))) // components count from 1
			}
		}
		for _, id := range system.Instance.Members() {
			n := w.Cluster.Node(id)
			cores := cmp.Or(n.Worked(), n.TenantsWorked()) // a bare host is as busy as its guests together
			all = append(all,
				Resource{System: system.Name, Kind: "cores", Machine: n.Name(), Utilisation: cores.Seconds(), Tenant: busiestTenant(w, n)},
				Resource{System: system.Name, Kind: "disk", Machine: n.Name(), Utilisation: max(array, busy(n.Disk())).Seconds()})
		}
	}
	return all
}

// busiestTenant returns the system that has used the most CPU time on a host. It returns "" unless
// its tenants, the processes placed on it, do all of the host's work.
func busiestTenant(w *experiments.World, host *nodes.Node) (name string) {
	if host.Worked() > 0 || host.TenantsWorked() == 0 {
		return ""
	}
	var most time.Duration
	for _, system := range w.Systems {
		var worked time.Duration
		for _, id := range system.Instance.Members() {
			if n := w.Cluster.Node(id); n.Host() == host {
				worked += n.WorkedOnHost()
			}
		}
		if worked > most {
			name, most = system.Name, worked
		}
	}
	return name
}

// threads returns the utilisation of each configured thread pool. A thread also counts as busy
// while it waits for a downstream call.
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

// connections returns the utilisation of callers' connection pools, and of servers' connection
// limits and query slots. Idle connections count as used only if the system has refused a
// connection.
func connections(seen *experiments.Observation) (all []Resource) {
	windows, length := seen.Measured(nil), float64(seen.Scenario.Window.Length().Microseconds())
	for _, u := range seen.Pools {
		q := u.Utilisation(windows)
		all = append(all, Resource{System: u.From, Kind: u.To + " pool", Utilisation: float64(q.Num) / max(1, float64(q.Den))})
	}
	for _, u := range seen.Servers {
		taken := &u.Busy // connections that carry a request; Open includes idle ones
		if slices.ContainsFunc(seen.Occurrences, func(c experiments.Occurrence) bool {
			return c.System == u.System && c.Event == nodes.TooManyConnections.Name
		}) {
			taken = &u.Open
		}
		if u.Max > 0 {
			all = append(all, Resource{System: u.System, Kind: "connections", Machine: u.Machine, Utilisation: float64(taken.Integral(windows)) / length / float64(u.Max)})
		}
		if u.Active > 0 { // the limit on concurrent queries
			all = append(all, Resource{System: u.System, Kind: "query slots", Machine: u.Machine, Utilisation: float64(u.Running.Integral(windows)) / length / float64(u.Active)})
		}
	}
	return all
}

// busiestOf returns the busiest resource of each system that does any work, by falling utilisation.
// It averages the busiest machine of each run instead of each named machine, because the leader
// differs from run to run.
func busiestOf(samples []sample) (all []Resource) {
	const (
		hotSpot = 1.2   // a machine is named only if it is this much busier than the mean; heuristic
		tie     = 0.005 // utilisations this close count as equal, and the later resource wins
	)
	// pool is one kind of resource on all machines of a system.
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
			p.Machine = cmp.Or(p.Machine, top.Machine)
			p.Tenant = cmp.Or(p.Tenant, top.Tenant)
			p.Utilisation += top.Utilisation / float64(len(samples))
			for _, r := range group {
				p.mean += r.Utilisation / float64(len(group)*len(samples))
			}
		}
	}
	for _, p := range pools {
		if p.Utilisation < hotSpot*p.mean { // the machines share the work
			p.Machine, p.Utilisation = "", p.mean
		}
		p.Utilisation = stats.Round(p.Utilisation)
		switch i := slices.IndexFunc(all, func(r Resource) bool { return r.System == p.System }); {
		case p.Utilisation <= 0:
		case i < 0:
			all = append(all, p.Resource)
		case p.Utilisation > all[i].Utilisation-tie: // without a limit of their own, the cores are the threads
			all[i] = p.Resource
		}
	}
	slices.SortStableFunc(all, func(a, b Resource) int { return byUtilisation(b, a) })
	return all
}

func byUtilisation(a, b Resource) int { return cmp.Compare(a.Utilisation, b.Utilisation) }
