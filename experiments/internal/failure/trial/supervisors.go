package trial

import (
	"slices"
	"strings"

	"nines/experiments"
	"nines/experiments/internal/failure/rates"
	"nines/experiments/internal/scenarios/faultkind"
	"nines/experiments/internal/verdicts/caveat"
)

// checkSupervisors refuses a limit on restarts that the risks use up. Each trial would begin with all
// attempts left, and so none would show the long outage after the last.
func (s *Stage) checkSupervisors(w *experiments.World) error {
	for _, p := range s.Scenario.Systems {
		if p.Supervisor == nil || p.Supervisor.Attempts == 0 {
			continue
		}
		for _, f := range s.Scenario.Faults {
			restarts := f.Kind.Traits.Process == faultkind.Killed || f.Kind.Traits.Process == faultkind.Frozen && p.Supervisor.HungAfter > 0
			if restarts && !f.Off() && s.counts(&f) && rates.MayAim(w, f, p.Name) {
				return refuse("the fault %q uses up the restart attempts of system %q, and nines year cannot carry that count from one trial to the next. "+
					"Remove supervisor.attempts for the best case, or supervisor for the worst", f.Name, p.Name)
			}
		}
	}
	return nil
}

// remarkOnRestartPolicies names the containers that have no supervisor, on a host that can crash. The model
// starts them with their host. Docker does not, so the real downtime would be longer.
func (s *Stage) remarkOnRestartPolicies(w *experiments.World) {
	// Only a Deployment shows that a pool runs Kubernetes, which also restarts the pods of stores.
	isKubernetes := map[string]bool{}
	for _, p := range s.Scenario.Systems {
		if p.Scheduled() {
			isKubernetes[hostOf(p.On)] = true
		}
	}
	var unsupervised []string
	for _, p := range s.Scenario.Systems {
		hostName := hostOf(p.On)
		host := s.Scenario.System(hostName)
		isContainer := host != nil && host.Kind.Kind == "node-pool" && !isKubernetes[hostName]
		rebootsHost := func(f experiments.Fault) bool {
			return s.counts(&f) && f.Kind.Downs && f.Kind.Machinewide && rates.MayAim(w, f, hostName)
		}
		if isContainer && p.Supervisor == nil && slices.ContainsFunc(s.Scenario.Faults, rebootsHost) {
			unsupervised = append(unsupervised, p.Name)
		}
	}
	if unsupervised != nil {
		s.remark(caveat.New(caveat.NoRestartPolicy, unsupervised))
	}
}

// hostOf returns the system that a value of the key "on" names: POOL in POOL.ZONE.
func hostOf(on string) string {
	name, _, _ := strings.Cut(on, ".")
	return name
}
