package compose

import (
	"slices"

	"nines/experiments/internal/importer/workload"
)

// findCalls sets what each workload is and whom it calls. all[i] belongs to p.Services[i].
func (p *Project) findCalls(all []workload.Workload) (notes []string) {
	for i, s := range p.Services {
		all[i].Exposed = len(s.Ports) > 0
		for _, d := range s.DependsOn {
			if slices.ContainsFunc(p.Services, func(other Service) bool { return other.Name == d.Service }) {
				all[i].Calls = append(all[i].Calls, d.Service)
			}
		}
	}
	return nil
}
