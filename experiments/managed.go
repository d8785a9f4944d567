package experiments

import (
	"nines/experiments/internal/scenarios/traits"
	"nines/nodes"
)

// Managed tells whether a system stands for a provider's service, which outlives any machine and
// site of the scenario. Only a selector that names the system chooses its machines.
func (s *Scenario) Managed(system string) bool {
	p := s.System(system)
	return p != nil && traits.Of(p.Options).Managed
}

// managed returns the machines of all such systems.
func (w *World) managed() (all []nodes.ID) {
	for _, system := range w.Systems {
		if w.Scenario.Managed(system.Name) {
			all = append(all, system.Instance.Members()...)
		}
	}
	return all
}
