package service

import (
	"fmt"
	"slices"
	"strings"

	"nines/experiments"
	"nines/experiments/internal/scenarios/faultkind"
	"nines/experiments/param"
	"nines/nodes"
)

func errorsFault() *experiments.FaultKind {
	return &experiments.FaultKind{
		Name: "errors", New: func() param.Grouped { return new(failing) }, Target: "machines of a service, such as web.1",
		Labels:  experiments.FaultLabels{Occurrence: "error burst", Target: "failing machines"},
		Traits:  faultkind.Traits{Story: faultkind.Does("returns errors", "return errors", faultkind.Detail{Param: "share", Format: "%s of requests fail", IsShare: true})},
		Example: "{errors: web, share: 30%, at: 10s, for: 30s}",
		Doc: "Makes machines of a service return errors such as HTTP 500, as after a bad configuration change. A request that fails this way makes no downstream calls. " +
			"Health checks notice the fault only with `probe: deep` (a check that fails when requests do), and a restart does not fix it.",
	}
}

// failing is the fault errors.
type failing struct {
	share float64
	fast  bool
}

func (e *failing) Params() []param.Param {
	return []param.Param{
		{Name: "share", Label: "injected error rate", Value: param.Share(&e.share), Default: "100%", Doc: "share of the requests that fail, in addition to those that fail without the fault"},
		{Name: "fast", Label: "immediate errors", Value: param.Bool(&e.fast), Default: "false", Doc: "true: requests fail immediately, without their service time, so a `least-connections` balancer sends the faulty machine more traffic; false: they fail after their service time"},
	}
}

func (e *failing) CheckTarget(s *experiments.Scenario, name string) error {
	system, part, _ := strings.Cut(name, ".")
	isService := func(p experiments.Placed) bool { _, is := p.Options.(*options); return is }
	switch p := s.System(system); {
	case p != nil && !isService(*p):
		return fmt.Errorf("system %q is of kind %s, and only services can return errors: `kill` works for any kind, but is another model: the process stops, and refuses all requests", system, p.Kind.Kind)
	case p != nil && (part == "leader" || strings.HasPrefix(part, "balancer")):
		return fmt.Errorf("%s is not a machine of the service: write %s.1, or %[2]s for all", name, system)
	case !slices.ContainsFunc(s.Systems, isService):
		return fmt.Errorf("only services can return errors, and the scenario has no service")
	}
	return nil
}

// failure is an episode of the fault.
type failure struct {
	*failing
	machines []nodes.ID
}

func (e *failing) Strike(w *experiments.World, _ *experiments.Fault, targets [][]nodes.ID) experiments.Strike {
	var undo []func()
	episode := &failure{e, targets[0]}
	for _, built := range w.Systems {
		if f, ok := built.Instance.(*farm); ok {
			f.failures, f.injection.Errors = append(f.failures, episode), f.injected
			undo = append(undo, func() { f.failures = slices.DeleteFunc(f.failures, func(x *failure) bool { return x == episode }) })
		}
	}
	return experiments.Strike{End: func() { callAll(undo) }}
}

// injected returns the share of a machine's requests that faults fail, before or after the service time.
func (f *farm) injected(machine nodes.ID, before bool) (share float64) {
	for _, x := range f.failures {
		if x.fast == before && slices.Contains(x.machines, machine) {
			share += float64(x.share * (1 - share))
		}
	}
	return share
}
