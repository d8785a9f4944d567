package manifests

import (
	"cmp"
	"regexp"
	"slices"
	"strings"

	"go.yaml.in/yaml/v4"

	"nines/experiments/internal/importer/workload"
)

// statefulSetOverride is how some resources change the pods of their operator.
type statefulSetOverride struct {
	Spec struct{ Template struct{ Spec podSpec } }
}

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
	o.runs("rabbitmq", given(spec.Set.Replicas, 1), pod)
	o.Replication.Read([]workload.Setting{{Value: spec.RabbitMQ.AdditionalConfig}})
	o.Operated = &operated{Services: o.suffixed("", "-nodes"), Secrets: o.suffixed("-default-user"), Failover: true}
	return nil
}

func readMongoDB(n *yaml.Node, o *object) []*object {
	spec := specOf[struct {
		Members, Arbiters count
		Users             []struct{ Name, DB, ConnectionStringSecretName string }
		StatefulSet       statefulSetOverride
	}](n)
	o.runs("mongo", spec.Members, spec.StatefulSet.Spec.Template.Spec)
	o.Operated = &operated{Services: o.suffixed("-svc"), Failover: true}
	for _, user := range spec.Users {
		usual := o.Metadata.Name + "-" + cmp.Or(user.DB, "admin") + "-" + user.Name
		o.Operated.Secrets = append(o.Operated.Secrets, cmp.Or(user.ConnectionStringSecretName, usual))
	}
	o.Replication.Arbiters = int64(spec.Arbiters)
	return nil
}

func readRedisFailover(n *yaml.Node, o *object) []*object {
	const usual = 3 // of both
	spec := specOf[struct{ Redis, Sentinel podSet }](n)
	o.runs("redis", given(spec.Redis.Replicas, usual), spec.Redis.Pod)
	o.Operated = &operated{Services: []string{"rfs-" + o.Metadata.Name, "rfr-" + o.Metadata.Name}, Sentinels: given(spec.Sentinel.Replicas, usual)}
	return nil
}

func readOpsTreeRedis(n *yaml.Node, o *object) []*object {
	spec := specOf[struct {
		ClusterSize *count
		Pod         podSpec `yaml:",inline"`
	}](n)
	o.runs("redis", given(spec.ClusterSize, 1), spec.Pod)
	o.Operated = &operated{Services: o.suffixed("", "-master", "-replica", "-headless")}
	return nil
}

// dropStrangers counts the pods that hold data as one if nothing joins them. A Deployment's pods have no
// names by which to find each other, so each would hold data of its own.
func (s *system) dropStrangers() {
	hasStableNames := s.Operated || s.lead().Kind == "StatefulSet"
	holdsData := s.Product != "" && s.Product != "memcached"
	if holdsData && s.Machines > 1 && !hasStableNames && !s.KnowsPeers() {
		s.note("nothing joins its pods to a cluster, so none can stand in for another, and they count as one")
		s.Machines = 1
	}
	if s.hasOwnDatabase() {
		s.note("each pod has a database of its own, so none can stand in for another, and they count as one")
		s.Machines = 1
		clear(s.autoscalers)
	}
}

// hasOwnDatabase tells whether each pod of an application has a database beside it, whose data no other pod has.
// A cache there does no harm, and a pooler listens on a database's port, so only the image counts.
func (s *system) hasOwnDatabase() bool {
	return s.Product == "" && slices.ContainsFunc(s.lead().pod().Containers, func(c container) bool {
		program := workload.Identify(c.signs())
		return program.IsDatabase() && program.Sign == "" && !c.signs().Elects(program.Product)
	})
}

// standbyService matches what operators add to the name of a store for the Service that leaves out its primary.
var standbyService = regexp.MustCompile(`^-(ro|repl|replicas?)($|\.)`)

// doubtOnlyStandby asks about the address of a pair's standby. It leads nowhere after the loss of either.
func (s *system) doubtOnlyStandby(store *system, host string) {
	const pair = 2
	if store.Operated && store.lead().replicas() == pair && standbyService.MatchString(strings.TrimPrefix(host, store.lead().Metadata.Name)) {
		s.DoubtRedundancy("standby-of-"+store.Name, "it has the address of the standbys of "+store.Name+", and the loss of one machine leaves none")
	}
}
