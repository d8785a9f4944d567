package service

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"nines/experiments"
	"nines/experiments/param"
	"nines/nodes"
	"nines/nodes/operations/deployment"
	"nines/sim"
	"nines/sim/words"
)

// Faults returns those that only services can have.
func Faults() []*experiments.FaultKind {
	return []*experiments.FaultKind{
		{Name: "release", Moves: true, Whole: true, New: func() param.Grouped { return new(release) }, Target: "a service with deploy or autoscale",
			Example: "{release: web, errors: 20%, at: 10s, for: 10m}",
			Doc: "A new version of a deployed service is rolled out. It is sound unless a parameter gives it a flaw. " +
				"When the fault ends, somebody takes a version with a flaw back, and that is another rollout. A sound one stays."},
		{Name: "maintenance", Moves: true, New: func() param.Grouped { return new(maintenance) }, Target: "a deployed service, a node pool or some of their machines, such as web, web.A or rolling(web)",
			Example: "{maintenance: web, at: 10s, for: 10m}",
			Doc: "Machines are drained, all at once, as by kubectl drain. Their pods are evicted as fast as the disruption budget allows, and replaced on other machines. A shared node loses the pods of all deployments, each by its own budget. " +
				"What has not been evicted when the fault ends stays where it is."},
		errorsFault(),
	}
}

// deployedService refuses a name whose first part is not that of a deployed service.
func deployedService(s *experiments.Scenario, name string) error {
	system, _, _ := strings.Cut(name, ".")
	p := s.System(system)
	if p == nil {
		return fmt.Errorf("name the service, as in web or web.A: this fault does nothing to other systems")
	}
	if o, ok := p.Options.(*options); !ok || !o.deployed() {
		return fmt.Errorf("%s is not deployed: this fault needs a service with deploy or autoscale. To restart other systems, write kill: rolling(%[1]s)", system)
	}
	if strings.HasPrefix(name, system+".balancer") || name == system+".leader" {
		return fmt.Errorf("%s holds no pod", name)
	}
	return nil
}

// deployedOn returns the deployed services to which some machines belong.
func deployedOn(w *experiments.World, machines []nodes.ID) []*farm {
	return slices.DeleteFunc(deployedIn(w), func(f *farm) bool { return !f.runsOn(machines) })
}

func deployedIn(w *experiments.World) (all []*farm) {
	for _, built := range w.Systems {
		if f, ok := built.Instance.(*farm); ok && f.cluster != nil {
			all = append(all, f)
		}
	}
	return all
}

func (f *farm) runsOn(machines []nodes.ID) bool {
	return slices.ContainsFunc(f.targets(), func(id nodes.ID) bool { return slices.Contains(machines, id) })
}

type release struct{ deployment.Version }

// Released returns the version.
func (r *release) Released() deployment.Version { return r.Version }

func (r *release) Params() []param.Param {
	return []param.Param{
		{Name: "errors", Value: param.Share(&r.Errors), Default: "0%", Doc: "share of the requests that the version fails, besides those that the service does"},
		{Name: "slowdown", Value: param.Number(&r.Slowdown, 1e-3, 1e6), Default: "1", Doc: "how many times longer its work takes"},
		{Name: "start", Value: param.Times(&r.Start), Doc: "time until its processes listen; default: that of the deployment"},
		{Name: "fills", Value: param.Times(&r.Fills), Doc: "it leaks: time from the start of a process until its memory is full and it is killed; default: it does not"},
		{Name: "broken", Value: param.Choice(&r.Defect, "no image crashes hangs", deployment.NoDefect, deployment.NoImage, deployment.Crashes, deployment.Hangs), Default: "no",
			Doc: "it never listens; image: no process starts, as when the image cannot be pulled; crashes: the process ends when it should listen; hangs: the process runs"},
	}
}

func (r *release) CheckTarget(s *experiments.Scenario, name string) error {
	if system, _, part := strings.Cut(name, "."); part && s.System(system) != nil {
		return fmt.Errorf("a release is for all of %s; to try it on a few pods, give %[1]s deploy: {canary: {}}", system)
	}
	return deployedService(s, name)
}

func (r *release) Strike(w *experiments.World, _ *experiments.Fault, targets [][]nodes.ID) experiments.Strike {
	var undo []func()
	for _, f := range deployedOn(w, targets[0]) {
		undo = append(undo, f.cluster.Release(r.Version))
	}
	return experiments.Strike{End: func() { callAll(undo) }}
}

// usualTakes is about the time of a reboot.
const usualTakes = 2 * time.Minute

type maintenance struct{ takes time.Duration }

func (m *maintenance) Params() []param.Param {
	return []param.Param{{Name: "takes", Value: param.Duration(&m.takes, time.Millisecond, 30*param.Day), Default: sim.FormatDuration(usualTakes), Doc: "time from when a machine is empty until it can have a pod again, unless the fault ends before"}}
}

// Takes returns for how long a machine stays empty.
func (m *maintenance) Takes() time.Duration { return m.takes }

// Advice warns of a fault that ends before the work that it asks for.
func (m *maintenance) Advice(s *experiments.Scenario) string {
	for _, f := range s.Faults {
		endsEarly := f.Lasts && f.Mend == nil && f.For < m.takes
		if f.Harm == param.Grouped(m) && endsEarly && m.takes != usualTakes {
			return fmt.Sprintf("its machines are back when it ends after %s, although it takes %s: raise for", sim.FormatDuration(f.For), sim.FormatDuration(m.takes))
		}
	}
	return ""
}

func (m *maintenance) CheckTarget(s *experiments.Scenario, name string) error {
	if _, pool := poolOf(s, name); pool != nil {
		return nil
	}
	return deployedService(s, name)
}

func (m *maintenance) Strike(w *experiments.World, _ *experiments.Fault, targets [][]nodes.ID) experiments.Strike {
	var counts []func() int64
	drained := drainedWith(w, targets[0])
	ends := evictGuests(w, drained, m.takes)
	for _, f := range deployedOn(w, drained) {
		end, left := f.cluster.Drain(drained, m.takes)
		counts = append(counts, left)
		ends = append(ends, func() {
			end()
			if left() > 0 {
				w.NoteFact(f.name, blockedDrain, 1)
			}
		})
	}
	return experiments.Strike{End: func() { callAll(ends) }, Effect: func() string {
		var left int64
		for _, count := range counts {
			left += count()
		}
		if left == 0 {
			return "drained all its machines"
		}
		return "the budget kept " + words.Count(left, "pod") + " in place"
	}}
}

func callAll(functions []func()) {
	for _, f := range functions {
		f()
	}
}
