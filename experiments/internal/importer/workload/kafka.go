package workload

import (
	"cmp"
	"slices"
	"strings"
)

// This file models Kafka's controller quorum. Voters are the controllers or ZooKeeper servers. A workload IsAbsorbed
// if it is counted with its brokers, and so needs no system of its own.

// KafkaRoles tells where the controllers of a Kafka run.
type KafkaRoles int

const (
	OnlyBrokers KafkaRoles = iota // also if the files do not say
	OnlyControllers
	Combined // a process is both
)

// KafkaRolesOf reads the value of process.roles.
func KafkaRolesOf(roles string) KafkaRoles {
	switch {
	case !strings.Contains(roles, "controller"):
		return OnlyBrokers
	case strings.Contains(roles, "broker"):
		return Combined
	}
	return OnlyControllers
}

// colocateKafkaControllers puts Kafka's combined brokers and controllers on one node pool if there are fewer than
// three controllers. One machine failure then takes down both a broker and the quorum that would replace it. With
// more controllers the quorum survives, so separate machines give the same result.
func (w *Workload) colocateKafkaControllers() {
	hasFewVoters := w.Replication.Voters > 0 && w.Replication.Voters < VotersLeast
	needsPool := w.Replication.Roles == Combined && hasFewVoters && w.Machines > 1
	if needsPool && w.Pool == nil {
		w.Pool = &Pool{Name: w.Name + "-nodes", Machines: w.Machines}
	}
}

// IsCoordinator reports whether a workload can elect Kafka's leaders: ZooKeeper, or dedicated KRaft controllers.
func (w *Workload) IsCoordinator() bool {
	return w.Product == "zookeeper" || w.Product == "kafka" && w.Replication.Roles == OnlyControllers
}

// countKafkaVoters sets the number of a Kafka cluster's voters from the ZooKeeper or dedicated controllers that it
// calls.
func (w *Workload) countKafkaVoters(all []Workload) {
	for i := range all {
		other := &all[i]
		isItsCoordinator := w.Product == "kafka" && other.IsCoordinator() && slices.Contains(w.Calls, other.Name)
		if isItsCoordinator {
			w.Replication.Voters = min(other.Machines, cmp.Or(w.Replication.Voters, other.Machines))
			other.IsAbsorbed = other.Product == w.Product
		}
	}
}
