package workload

import (
	"cmp"
	"slices"
	"strings"
)

// KafkaRoles tells where the controllers of a Kafka run.
type KafkaRoles int

const (
	OnlyBrokers KafkaRoles = iota // also if the files do not tell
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

// shareControllerNodes puts the controllers of a Kafka on the machines of its brokers, where the loss of one
// then takes a broker and the majority that would replace it. With more voters, separate machines do alike.
func (w *Workload) shareControllerNodes() {
	hasFewVoters := w.Replication.Voters > 0 && w.Replication.Voters < VotersLeast
	if w.Replication.Roles == Combined && hasFewVoters && w.Machines > 1 && w.Pool == nil {
		w.Pool = &Pool{Name: w.Name + "-nodes", Machines: w.Machines}
	}
}

// IsCoordinator tells whether a workload can be what chooses the leaders of a Kafka.
func (w *Workload) IsCoordinator() bool {
	return w.Product == "zookeeper" || w.Product == "kafka" && w.Replication.Roles == OnlyControllers
}

// countVoters takes those of a Kafka from its ZooKeeper or its dedicated controllers.
func (w *Workload) countVoters(all []Workload) {
	for i := range all {
		if other := &all[i]; w.Product == "kafka" && other.IsCoordinator() && slices.Contains(w.Calls, other.Name) {
			w.Replication.Voters = min(other.Machines, cmp.Or(w.Replication.Voters, other.Machines))
			other.IsAbsorbed = other.Product == w.Product
		}
	}
}
