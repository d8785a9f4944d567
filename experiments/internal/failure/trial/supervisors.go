package trial

import (
	"nines/experiments"
	"nines/experiments/internal/scenarios/rates"
)

// checkSupervisors refuses a limit on restarts that the risks use up. Each trial would begin with all
// attempts left, and so none would show the long outage after the last.
func (s *Stage) checkSupervisors(w *experiments.World) error {
	for _, p := range s.Scenario.Systems {
		if p.Supervisor == nil || p.Supervisor.Attempts == 0 {
			continue
		}
		for _, f := range s.Scenario.Faults {
			restarts := f.Kind.Name == "kill" || f.Kind.Name == "pause" && p.Supervisor.HungAfter > 0
			if restarts && !f.Off() && s.counts(&f) && rates.MayAim(w, f, p.Name) {
				return refuse("the fault %q uses up the restart attempts of system %q, and nines year cannot carry that count from one trial to the next. "+
					"Remove supervisor.attempts for the best case, or supervisor for the worst", f.Name, p.Name)
			}
		}
	}
	return nil
}
