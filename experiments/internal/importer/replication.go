package importer

import (
	"cmp"
	"slices"

	"nines/experiments/document"
	"nines/experiments/internal/importer/callgraph"
	"nines/experiments/internal/importer/workload"
)

// The products of nines are replicated by default. The real ones are not, so a scenario must say what the files show.

// These are the ranges of the kind log.
const kafkaCopiesMax, votersMax = 9, 9

// hasOneCopy tells that a queue lives on one of several brokers.
func hasOneCopy(w *workload.Workload) bool {
	return w != nil && w.Machines > 1 && (w.Product == "rabbitmq" && !w.Replication.QuorumQueues || w.Product == workload.OtherBroker)
}

// losesPartitions tells that the loss of one of several brokers stops the writes to its partitions.
func losesPartitions(w *workload.Workload) bool {
	return w.Product == "kafka" && w.Machines > 1 && w.Replication.Copies <= max(1, w.Replication.InSync)
}

// replication adds the settings of a store with several machines.
func (d *draft) replication(k *keys, s *callgraph.System, machines int64) {
	w := d.workloads[s]
	var settings keys
	switch {
	case machines == 1:
	case w.Product == "kafka":
		settings = d.topicCopies(w.Replication, min(machines, kafkaCopiesMax))
		if voters := w.Replication.Voters; voters > 0 {
			k.set("controllers", d.voters(s, voters))
			if voters < workload.VotersLeast {
				d.note("%s has fewer than three controllers or ZooKeeper servers. While one is down, no partition can get a new leader.", s.Name)
			}
		}
	case w.Replication.Arbiters > 0 && w.Failover:
		k.set("arbiters", d.arbiters(s, w.Replication))
		if w.Replication.MajorityWrites { // which is not the default with an arbiter
			settings.say("w", "majority")
		}
	case w.Product == "rabbitmq":
		settings.say("x-queue-type", "quorum")
	case w.Product == "cassandra":
		settings.set("replication_factor", d.guess("1", "the files do not show its keyspaces"))
	}
	if settings != nil {
		k.set("settings", settings.node())
	}
}

func (d *draft) topicCopies(r workload.Replication, most int64) (settings keys) {
	copies := min(cmp.Or(r.Copies, 1), most)
	if settings.say("replication.factor", number(copies)); r.Copies == 0 {
		settings.set("replication.factor", d.guess("1", "Kafka's default, unless a topic is made with more"))
	}
	if inSync := min(r.InSync, copies); inSync > 1 {
		settings.say("min.insync.replicas", number(inSync))
	}
	if r.OffsetCopies > 0 && r.OffsetCopies < min(most, workload.VotersLeast) {
		settings.say("offsets.topic.replication.factor", number(r.OffsetCopies))
	}
	return settings
}

// voters puts further machines of a store into the zones of its first replicas.
func (d *draft) voters(s *callgraph.System, count int64) *document.Node {
	count = min(count, votersMax)
	n := document.NewText(number(count))
	if d.zones != nil {
		n = d.bySite(n, d.machinesByZone(s, count))
	}
	return n
}

func (d *draft) arbiters(s *callgraph.System, r workload.Replication) *document.Node {
	count, p := min(r.Arbiters, votersMax), d.poolOf(s)
	if r.ArbiterZone != "" && (p == nil || slices.Contains(p.zones, r.ArbiterZone)) {
		return d.bySite(document.NewText(number(count)), map[string]int64{r.ArbiterZone: count})
	}
	n := d.voters(s, count)
	if d.zones != nil {
		d.comments[n] = comment{"nothing keeps an arbiter from the zone of a replica", true}
	}
	return n
}
