package compose

import (
	"nines/experiments/internal/importer/workload"
)

// Workloads returns one for each service that runs, and notes on what they leave out.
func (p *Project) Workloads() ([]workload.Workload, []string) {
	all := make([]workload.Workload, len(p.Services))
	host := &workload.Pool{Name: "host", Machines: 1}
	for i, s := range p.Services {
		all[i] = workload.Workload{Name: s.Name, Machines: s.Replicas, Pool: host, Guesses: map[string]string{}}
	}
	p.findCalls(all)
	return all, unique(p.notes)
}
