package manifests

import (
	"cmp"
	"slices"
	"strings"

	"go.yaml.in/yaml/v4"

	"nines/experiments/internal/importer/workload"
)

// This file reads Strimzi's Kafka resources. Each read function fills in o and returns any further objects that the
// resource implies. Operated describes what the operator creates, such as Services and Secrets. Voters are the
// controllers or ZooKeeper servers.

const strimziCluster = "strimzi.io/cluster"

// strimziPart has the fields of Kafka's brokers, a KafkaNodePool and a KafkaTopic.
type strimziPart struct {
	Replicas  count
	Roles     []string
	Template  struct{ Pod podSpec }
	Listeners []reference
	Config    struct {
		Copies       count `yaml:"default.replication.factor"`
		InSync       count `yaml:"min.insync.replicas"`
		OffsetCopies count `yaml:"offsets.topic.replication.factor"`
	}
}

// readKafka reads a Strimzi Kafka resource. Its node pools and topics are added later, by applyKafkaPoolsAndTopics.
func readKafka(n *yaml.Node, o *object) []*object {
	spec := specOf[struct{ Kafka, ZooKeeper strimziPart }](n)
	config := spec.Kafka.Config
	o.setPods("kafka", spec.Kafka.Replicas, spec.Kafka.Template.Pod)
	o.Replication = workload.Replication{
		Copies: int64(config.Copies), InSync: int64(config.InSync), OffsetCopies: int64(config.OffsetCopies), Voters: int64(spec.ZooKeeper.Replicas),
	}
	o.Operated = &operated{Services: o.namesWithSuffixes("-kafka-bootstrap", "-kafka-brokers"), Label: strimziCluster, Failover: true}
	for _, listener := range spec.Kafka.Listeners {
		o.Operated.Services = append(o.Operated.Services, o.Metadata.Name+"-kafka-"+listener.Name+"-bootstrap")
	}
	return nil
}

// readKafkaNodePool counts only brokers as replicas.
func readKafkaNodePool(n *yaml.Node, o *object) []*object {
	spec := specOf[strimziPart](n)
	o.Replication.Roles = workload.KafkaRolesOf(strings.Join(spec.Roles, ","))
	if o.Replication.Roles != workload.OnlyBrokers {
		o.Replication.Voters = int64(spec.Replicas)
	}
	if !slices.Contains(spec.Roles, "broker") {
		spec.Replicas = 0
	}
	o.setPods("kafka", spec.Replicas, spec.Template.Pod)
	return nil
}

func readKafkaTopic(n *yaml.Node, o *object) []*object {
	spec := specOf[strimziPart](n)
	o.Replication = workload.Replication{Copies: int64(spec.Replicas), InSync: int64(spec.Config.InSync)}
	return nil
}

// ofKafka returns the objects of a kind that belong to a Kafka.
func (c *cluster) ofKafka(kafka *object, kind string) []*object {
	return slices.DeleteFunc(slices.Clone(c.objects[kind]), func(o *object) bool {
		return o.Metadata.Labels[strimziCluster] != kafka.Metadata.Name || !mayShareNamespace(o.Metadata.Namespace, kafka.Metadata.Namespace)
	})
}

// applyKafkaPoolsAndTopics applies the KafkaNodePools and KafkaTopics of a Strimzi cluster. Pools with brokers replace
// the broker count of the Kafka resource.
func (s *system) applyKafkaPoolsAndTopics() {
	kafka := s.largestMember()
	var brokers []*object
	for _, pool := range s.cluster.ofKafka(kafka, "KafkaNodePool") {
		s.Replication.Voters += pool.Replication.Voters
		if pool.replicas() == 0 {
			continue
		}
		// Brokers that are also controllers rank highest, so one such pool decides.
		s.Replication.Roles = max(s.Replication.Roles, pool.Replication.Roles)
		member := *kafka
		member.Spec.Controller.Replicas = pool.Spec.Controller.Replicas
		if pool.pod().hasPlacement() {
			*member.pod() = *pool.pod()
		}
		brokers = append(brokers, &member)
	}
	if brokers != nil {
		s.members = brokers // the objects whose pods make up the system
	}
	s.takeWeakestTopic(s.cluster.ofKafka(kafka, "KafkaTopic"))
}

// takeWeakestTopic uses the replication settings of the topic that tolerates the fewest broker failures, because
// the scenario models a single topic.
func (s *system) takeWeakestTopic(topics []*object) {
	var all []workload.Replication
	for _, topic := range topics {
		r := s.Replication
		r.Copies, r.InSync = cmp.Or(topic.Replication.Copies, r.Copies, 1), cmp.Or(topic.Replication.InSync, r.InSync, 1)
		all = append(all, r)
	}
	if all == nil {
		return
	}
	s.Replication = slices.MinFunc(all, func(a, b workload.Replication) int {
		return cmp.Or(cmp.Compare(a.Copies-a.InSync, b.Copies-b.InSync), cmp.Compare(a.Copies, b.Copies))
	})
	s.noteIf(len(slices.Compact(all)) > 1, "its topics differ in replication, so the scenario uses the least fault-tolerant one")
}
