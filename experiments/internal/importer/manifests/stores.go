package manifests

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strings"

	"go.yaml.in/yaml/v4"

	"nines/experiments/internal/importer/software"
	"nines/experiments/internal/importer/workload"
)

// This file reads operator-managed stores, and checks their redundancy. Each read function fills in o and returns any
// further objects that the resource implies. Operated describes what the operator creates, such as Services and
// Secrets. Product is the kind of a store or broker, and "" for a service. Sign is the evidence for a guessed
// program, or "" if its image identifies it. DoubtRedundancy records a question for the user about a possible single
// point of failure.

// statefulSetOverride is how some resources change the pods of their operator.
type statefulSetOverride struct {
	Spec struct{ Template struct{ Spec podSpec } }
}

// readRabbitMQ reads a RabbitmqCluster. Placement rules in its StatefulSet override replace the top-level ones.
func readRabbitMQ(n *yaml.Node, o *object) []*object {
	spec := specOf[struct {
		Set      podSet `yaml:",inline"`
		RabbitMQ struct{ AdditionalConfig string }
		Override struct{ StatefulSet statefulSetOverride }
	}](n)
	pod := spec.Set.Pod
	if override := spec.Override.StatefulSet.Spec.Template.Spec; override.hasPlacement() {
		pod = override
	}
	o.setPods("rabbitmq", valueOr(spec.Set.Replicas, 1), pod)
	o.Replication.Read([]workload.Setting{{Value: spec.RabbitMQ.AdditionalConfig}})
	o.Operated = &operated{Services: o.namesWithSuffixes("", "-nodes"), Secrets: o.namesWithSuffixes("-default-user"), Failover: true}
	return nil
}

// readMongoDB reads a MongoDBCommunity replica set. Its operator generates a connection Secret for each user.
func readMongoDB(n *yaml.Node, o *object) []*object {
	spec := specOf[struct {
		Members, Arbiters count
		Users             []struct{ Name, DB, ConnectionStringSecretName string }
		StatefulSet       statefulSetOverride
	}](n)
	o.setPods("mongo", spec.Members, spec.StatefulSet.Spec.Template.Spec)
	o.Operated = &operated{Services: o.namesWithSuffixes("-svc"), Failover: true}
	for _, user := range spec.Users {
		usual := o.Metadata.Name + "-" + cmp.Or(user.DB, "admin") + "-" + user.Name
		o.Operated.Secrets = append(o.Operated.Secrets, cmp.Or(user.ConnectionStringSecretName, usual))
	}
	o.Replication.Arbiters = int64(spec.Arbiters)
	return nil
}

// readRedisFailover reads a resource of Spotahome's operator, which prefixes its Sentinel Service with "rfs-" and its
// Redis Service with "rfr-".
func readRedisFailover(n *yaml.Node, o *object) []*object {
	const usual = 3 // the operator's default for both Redis servers and Sentinels
	spec := specOf[struct{ Redis, Sentinel podSet }](n)
	o.setPods("redis", valueOr(spec.Redis.Replicas, usual), spec.Redis.Pod)
	o.Operated = &operated{Services: []string{"rfs-" + o.Metadata.Name, "rfr-" + o.Metadata.Name}, Sentinels: valueOr(spec.Sentinel.Replicas, usual)}
	return nil
}

func readOpsTreeRedis(n *yaml.Node, o *object) []*object {
	spec := specOf[struct {
		ClusterSize *count
		Pod         podSpec `yaml:",inline"`
	}](n)
	o.setPods("redis", valueOr(spec.ClusterSize, 1), spec.Pod)
	o.Operated = &operated{Services: o.namesWithSuffixes("", "-master", "-replica", "-headless")}
	return nil
}

// countUnreplicatedAsOne counts pods that hold data as one machine if nothing replicates the data between them. For
// example, a Deployment of three PostgreSQL pods is three unrelated databases, and provides no redundancy.
func (s *system) countUnreplicatedAsOne() {
	hasStableNames := s.Operated || s.largestMember().Kind == "StatefulSet"
	holdsData := s.Product != "" && software.Model(s.Product) != "cache" && s.CorrectedKind == ""
	// KnowsPeers looks for any evidence of clustering, such as replication settings or Sentinels.
	isUnreplicated := holdsData && s.Machines > 1 && !hasStableNames && !s.KnowsPeers()
	if isUnreplicated {
		s.note("no replication is configured between its pods, so they count as one machine")
		s.Machines = 1
	}
	if s.hasDatabasePerPod() {
		s.note("each pod has a database of its own, so no pod can replace another, and they count as one machine")
		s.Machines = 1
		clear(s.autoscalers)
	}
}

// hasDatabasePerPod reports whether each pod of an application runs a database container whose data no other pod has.
// Caches do not count. The database must be recognized by its image, because a pooler listens on the same port.
func (s *system) hasDatabasePerPod() bool {
	isApplication := s.Product == "" && s.CorrectedKind == "" // otherwise the user has said that it is no database
	return isApplication && slices.ContainsFunc(s.largestMember().pod().Containers, func(c container) bool {
		program := workload.Identify(c.programEvidence())
		return program.IsDatabase() && program.Sign == "" && !c.programEvidence().Elects(program.Product)
	})
}

// standbyService matches what operators add to the name of a store for the Service that leaves out its primary.
var standbyService = regexp.MustCompile(`^-(ro|repl|replicas?)($|\.)`)

// askAboutOnlyStandby raises a question if s calls the standby-only Service of a two-instance store. If either
// instance fails, the survivor is the primary and that Service has no endpoints.
func (s *system) askAboutOnlyStandby(store *system, host string) {
	const pair = 2
	isPair := store.Operated && store.largestMember().replicas() == pair
	if isPair && standbyService.MatchString(strings.TrimPrefix(host, store.largestMember().Metadata.Name)) {
		why := fmt.Sprintf("it connects to the standbys of %q, and no standby is left after one machine fails", store.Name)
		s.DoubtRedundancy("standby-of-"+store.Name, why)
	}
}
