package hdfs

import (
	"nines/experiments"
	"nines/experiments/systems/internal/stripes"
	protocol "nines/nodes/storage/hdfs"
)

// FleetOf returns what stripes make of a file system.
func FleetOf(s *experiments.Scenario, name string) (*stripes.Fleet, error) {
	f, _, _, err := s.System(name).Options.(*options).fleet(s, name)
	return f, err
}

// AuditNow returns the true state of a file system during a run.
func AuditNow(built experiments.Instance) protocol.Audit { return built.(*system).cluster.Audit() }
