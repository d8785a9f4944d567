package hdfs

import (
	"nines/experiments"
	"nines/experiments/systems/internal/stripes"
	protocol "nines/nodes/storage/hdfs"
)

// FleetOf returns what stripes make of a file system.
func FleetOf(s *experiments.Scenario, name string) (*stripes.Fleet, error) {
	f, refusal := s.System(name).Options.(*options).fleet(s, name)
	if refusal != nil {
		return nil, refusal.Err
	}
	return f, nil
}

// Watch lets a function audit a file system while a scenario runs.
func Watch(s *experiments.Scenario, name string, built func(w *experiments.World, audit func() protocol.Audit)) {
	s.System(name).Options = watched{s.System(name).Options.(*options), built}
}

type watched struct {
	*options
	built func(w *experiments.World, audit func() protocol.Audit)
}

func (o watched) Build(w *experiments.World, name string) experiments.Instance {
	instance := o.options.Build(w, name)
	o.built(w, instance.(*system).cluster.Audit)
	return instance
}
