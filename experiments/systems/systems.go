package systems

import (
	"slices"

	"nines/experiments"
	"nines/experiments/faults"
	"nines/experiments/measures"
	"nines/experiments/systems/cache"
	"nines/experiments/systems/coordinator"
	"nines/experiments/systems/etcd"
	"nines/experiments/systems/hdfs"
	"nines/experiments/systems/ledger"
	"nines/experiments/systems/lent"
	"nines/experiments/systems/log"
	"nines/experiments/systems/mapreduce"
	"nines/experiments/systems/monitor"
	"nines/experiments/systems/multi"
	"nines/experiments/systems/paxos"
	"nines/experiments/systems/primary"
	"nines/experiments/systems/queue"
	"nines/experiments/systems/quorum"
	"nines/experiments/systems/raft"
	"nines/experiments/systems/raid"
	"nines/experiments/systems/register"
	"nines/experiments/systems/saga"
	"nines/experiments/systems/service"
	"nines/experiments/systems/sharded"
	"nines/experiments/systems/tickets"
)

// Builtin returns the vocabulary that nines ships: its systems, faults and
// measures. A program with a system of its own appends to it.
func Builtin() *experiments.Registry {
	registry := &experiments.Registry{
		Systems: []*experiments.System{
			register.Kind(),
			primary.Kind(),
			quorum.Kind(),
			multi.Kind(),
			raft.Kind(),
			coordinator.Kind(),
			coordinator.Workers(),
			etcd.Kind(),
			paxos.Kind(),
			raid.Kind(),
			hdfs.Kind(),
			mapreduce.Kind(),
			lent.Kind(),
			sharded.Kind(),
			saga.Kind(),
			ledger.Kind(),
			service.Kind(),
			service.NodePool(),
			cache.Kind(),
			queue.Kind(),
			log.Kind(),
			tickets.Kind(),
			monitor.Kind(),
		},
		Faults:   slices.Concat(faults.All(), raft.Faults(), hdfs.Faults(), primary.Faults(), service.Faults()),
		Measures: measures.All(),
	}
	for _, kind := range registry.Systems {
		measures.OfAccounts(kind.Measures) // those that read operations have a Gather of their own
	}
	return registry
}
