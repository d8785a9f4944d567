package service

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"nines/experiments"
	"nines/experiments/internal/scenarios/faultkind"
	"nines/experiments/param"
	"nines/nodes"
	"nines/nodes/operations/deployment"
	"nines/sim"
	"nines/sim/words"
)

// Faults returns those that only services can have.
func Faults() []*experiments.FaultKind {
	return []*experiments.FaultKind{
		{Name: "release", Moves: true, Whole: true, New: func() param.Grouped { return new(release) }, Target: "a service with `deploy` or `autoscale`, which runs as Kubernetes pods",
			Labels: experiments.FaultLabels{Occurrence: "release", Target: "released service"},
			Traits: faultkind.Traits{Process: faultkind.Released, Story: faultkind.Story{
				Whole: "a new version of %q is rolled out",
				Details: []faultkind.Detail{
					{Param: "errors", Format: "%s of requests fail", IsShare: true, Implied: "0"},
					{Param: "slowdown", Format: "%s times the processing time", Implied: "1"},
					{Param: "fills", Format: "out of memory after %s"},
					{Param: "broken", Format: "it never starts serving (%s)", Implied: "no"},
				},
			}},
			Example: "{release: web, errors: 20%, at: 10s, for: 10m}",
			Doc: "Rolls out a new version of a service. The version is healthy unless a parameter gives it a defect. " +
				"When the fault ends, a defective version is rolled back, as if by an operator, in a second rollout. A healthy version stays."},
		{Name: "maintenance", Moves: true, New: func() param.Grouped { return new(maintenance) }, Target: "a service with `deploy` (a Kubernetes Deployment), a node pool or some of their machines, such as web, web.A or rolling(web)",
			Labels:  experiments.FaultLabels{Occurrence: "maintenance", Target: "drained machines"},
			Traits:  faultkind.Traits{Process: faultkind.Drained, Story: faultkind.Does("is drained for maintenance", "are drained for maintenance")},
			Example: "{maintenance: web, at: 10s, for: 10m}",
			Doc: "Drains all target machines at the same time, like kubectl drain. " +
				"Their pods are evicted as fast as the pod disruption budget allows, and replaced on other machines. " +
				"On a shared node, the pods of every deployment are evicted, each subject to its own disruption budget. " +
				"Pods that have not been evicted when the fault ends stay where they are."},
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
		return fmt.Errorf("system %q is not deployed: this fault needs a service with `deploy` or `autoscale`. For other systems there is kill: rolling(%[1]s), which is another model: it stops each process without draining it or waiting for the previous one", system)
	}
	if strings.HasPrefix(name, system+".balancer") || name == system+".leader" {
		return fmt.Errorf("%s runs no pod", name)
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
		{Name: "errors", Label: "release error rate", Value: param.Share(&r.Errors), Default: "0%", Doc: "share of the requests that fail in the new version, in addition to the service's own `errors`"},
		{Name: "slowdown", Label: "slowdown factor", Value: param.Number(&r.Slowdown, 1e-3, 1e6), Default: "1", Doc: "factor by which the new version's processing time is multiplied"},
		{Name: "start", Label: "release startup time", Value: param.Times(&r.Start), Doc: "startup time of the new version's processes; default: the service's `deploy.start`"},
		{Name: "fills", Label: "time to fill memory", Value: param.Times(&r.Fills), Doc: "a memory leak: the time from the start of a process until it runs out of memory and is killed; default: no leak"},
		{Name: "broken", Label: "release defect", Value: param.Choice(&r.Defect, "no image crashes hangs", deployment.NoDefect, deployment.NoImage, deployment.Crashes, deployment.Hangs), Default: "no",
			Doc: "a defect that keeps the new version from ever accepting requests; image: no process starts, as when the image cannot be pulled; " +
				"crashes: the process exits at the end of its startup time; hangs: the process keeps running, but never listens"},
	}
}

func (r *release) CheckTarget(s *experiments.Scenario, name string) error {
	if system, _, part := strings.Cut(name, "."); part && s.System(system) != nil {
		return fmt.Errorf("a release applies to all of service %q; to try it on a few pods first, give the service deploy: {canary: {}}", system)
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
	return []param.Param{{Name: "takes", Label: "time out of service", Value: param.Duration(&m.takes, time.Millisecond, 30*param.Day), Default: sim.FormatDuration(usualTakes), Doc: "how long a machine stays out of service after it has been drained. It returns earlier if the fault ends"}}
}

// Takes returns for how long a machine stays empty.
func (m *maintenance) Takes() time.Duration { return m.takes }

// Advice warns of a fault that ends before the work that it asks for.
func (m *maintenance) Advice(s *experiments.Scenario) string {
	for _, f := range s.Faults {
		endsEarly := f.Lasts && f.Mend == nil && f.For < m.takes
		if f.Harm == param.Grouped(m) && endsEarly && m.takes != usualTakes {
			return fmt.Sprintf("the machines return when the fault ends after %s, although the maintenance takes %s: raise `for`", sim.FormatDuration(f.For), sim.FormatDuration(m.takes))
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
		return "the disruption budget kept " + words.Count(left, "pod") + " in place"
	}}
}

func callAll(functions []func()) {
	for _, f := range functions {
		f()
	}
}
