package manifests

import (
	"cmp"
	"fmt"
	"slices"

	"go.yaml.in/yaml/v4"
)

// This file reads the resources of PostgreSQL operators. Each read function fills in o and returns any further
// objects that the resource implies. Operated describes what the operator creates, such as Services and Secrets.

const (
	// nodeGraceSeconds is how long Kubernetes takes to mark a node unreachable. CloudNativePG fails over only then.
	nodeGraceSeconds = 50

	// These are the ranges of the product's settings.
	secondsMax          = 3600
	standbysMax         = 100
	reservedConnections = 3
	connectionsMax      = 262143
)

type postgresParameters struct {
	MaxConnections    count  `yaml:"max_connections"`
	SynchronousCommit string `yaml:"synchronous_commit"`
}

// patroni holds Patroni's failover settings. The postgres kind models Patroni, so the configuration of every
// PostgreSQL operator is converted to this form.
type patroni struct {
	TTL          count
	LoopWait     count  `yaml:"loop_wait"`
	RetryTimeout count  `yaml:"retry_timeout"`
	Mode         string `yaml:"synchronous_mode"`
	Strict       bool   `yaml:"synchronous_mode_strict"`
	Standbys     count  `yaml:"synchronous_node_count"`
	PostgreSQL   struct{ Parameters postgresParameters }
}

// settings returns the scenario settings that p specifies, clamped to their ranges.
func (p patroni) settings() map[string]string {
	all, parameters := map[string]string{}, p.PostgreSQL.Parameters
	for name, seconds := range map[string]count{"ttl": p.TTL, "loop_wait": p.LoopWait, "retry_timeout": p.RetryTimeout} {
		if seconds > 0 {
			all[name] = fmt.Sprint(min(seconds, secondsMax))
		}
	}
	if parameters.MaxConnections > reservedConnections {
		all["max_connections"] = fmt.Sprint(min(parameters.MaxConnections, connectionsMax))
	}
	mode := map[string]string{"true": "on", "on": "on", "quorum": "quorum"}[p.Mode]
	if mode == "" || slices.Contains([]string{"off", "local"}, parameters.SynchronousCommit) {
		return all
	}
	all["synchronous_mode"] = mode
	if p.Strict {
		all["synchronous_mode_strict"] = "on"
	}
	if p.Standbys > 1 {
		all["synchronous_node_count"] = fmt.Sprint(min(p.Standbys, standbysMax))
	}
	return all
}

type cloudNativePG struct {
	Instances                      *count
	MaxSyncReplicas, FailoverDelay count
	PostgreSQL                     struct {
		Parameters  postgresParameters
		Synchronous struct {
			Method, DataDurability string
			Number                 count
		}
	}
	TopologySpreadConstraints []topology
	Affinity                  struct {
		EnablePodAntiAffinity            *bool
		TopologyKey, PodAntiAffinityType string
		NodeSelector                     map[string]string
		NodeAffinity                     nodeAffinity
		Tolerations                      []toleration
		AdditionalPodAffinity            podAffinity
	}
}

// readCloudNativePG reads a CloudNativePG Cluster, with the Services and Secrets that its operator generates.
func readCloudNativePG(n *yaml.Node, o *object) []*object {
	spec := specOf[cloudNativePG](n)
	o.setPods("postgres", valueOr(spec.Instances, 1), spec.placement())
	o.Operated = &operated{
		Services: o.namesWithSuffixes("-rw", "-ro", "-r"), Secrets: o.namesWithSuffixes("-app", "-superuser"), Label: "cnpg.io/cluster",
		Failover: true, Settings: spec.asPatroni().settings(),
		Guesses: map[string]string{"ttl": "CloudNativePG waits until the node is marked NotReady"},
	}
	return nil
}

// asPatroni returns the Patroni settings that come closest to the cluster's failover and replication behaviour.
func (c *cloudNativePG) asPatroni() patroni {
	synchronous := c.PostgreSQL.Synchronous
	p := patroni{TTL: nodeGraceSeconds + c.FailoverDelay, Standbys: cmp.Or(synchronous.Number, c.MaxSyncReplicas)}
	p.PostgreSQL.Parameters = c.PostgreSQL.Parameters
	// With maxSyncReplicas, writes continue when standbys are down, so that form is never strict.
	p.Strict = synchronous.Number > 0 && synchronous.DataDurability != "preferred"
	if synchronous.Method == "first" { // PostgreSQL's FIRST n: standbys by priority, as opposed to ANY n
		p.Mode = "on"
	} else if p.Standbys > 0 {
		p.Mode = "quorum"
	}
	return p
}

// placement returns the pods' scheduling rules. By default the operator prefers to put instances on different
// nodes.
func (c *cloudNativePG) placement() podSpec {
	a := c.Affinity
	pod := podSpec{NodeSelector: a.NodeSelector, Tolerations: a.Tolerations, TopologySpreadConstraints: c.TopologySpreadConstraints}
	pod.Affinity.NodeAffinity, pod.Affinity.PodAffinity.Value = a.NodeAffinity, a.AdditionalPodAffinity
	apart := topology{TopologyKey: cmp.Or(a.TopologyKey, hostLabel)}
	switch {
	case !valueOr(a.EnablePodAntiAffinity, true):
	case a.PodAntiAffinityType == "required":
		pod.Affinity.PodAntiAffinity.Required = []topology{apart}
	default:
		pod.Affinity.PodAntiAffinity.Preferred = []preference{{apart}}
	}
	return pod
}

func readPooler(n *yaml.Node, o *object) []*object {
	spec := specOf[struct {
		Cluster   reference
		Instances *count
		Template  struct{ Spec podSpec }
	}](n)
	*o = *o.pooler("", spec.Cluster.Name+"-rw", valueOr(spec.Instances, 1), spec.Template.Spec)
	return nil
}

// pooler returns a PgBouncer in front of a Service. It is a service of its own, because it can fail.
func (o *object) pooler(suffix, service string, replicas count, pod podSpec) *object {
	p := &object{Kind: "Pooler", Metadata: metadata{Name: o.Metadata.Name + suffix, Namespace: o.Metadata.Namespace}}
	p.setPods("pgbouncer", replicas, pod)
	p.mainContainer().Env = []envVar{{Name: "POSTGRES_HOST", Value: service}}
	p.Operated = &operated{Services: p.namesWithSuffixes("")}
	return p
}

// readZalando reads a cluster of Zalando's operator, and returns its connection pooler if it has one.
func readZalando(n *yaml.Node, o *object) []*object {
	spec := specOf[struct {
		NumberOfInstances      count
		Patroni                patroni
		PostgreSQL             struct{ Parameters postgresParameters }
		NodeAffinity           nodeAffinity
		Tolerations            []toleration
		EnableConnectionPooler *bool
		ConnectionPooler       *struct{ NumberOfInstances count }
	}](n)
	pod := podSpec{Tolerations: spec.Tolerations}
	pod.Affinity.NodeAffinity, spec.Patroni.PostgreSQL = spec.NodeAffinity, spec.PostgreSQL
	o.setPods("postgres", spec.NumberOfInstances, pod)
	o.Operated = &operated{
		Services: o.namesWithSuffixes("", "-repl"), Secrets: []string{"*." + o.Metadata.Name + ".credentials*"}, Label: "cluster-name",
		Failover: true, Settings: spec.Patroni.settings(),
	}
	if !valueOr(spec.EnableConnectionPooler, spec.ConnectionPooler != nil) {
		return nil
	}
	poolers := count(2) // the operator's default
	if spec.ConnectionPooler != nil {
		poolers = cmp.Or(spec.ConnectionPooler.NumberOfInstances, poolers)
	}
	return []*object{o.pooler("-pooler", o.Metadata.Name, poolers, pod)}
}

// podSet is a replica count with inline placement rules, as several operators define it.
type podSet struct {
	Replicas *count
	Pod      podSpec `yaml:",inline"`
}

// readCrunchy reads a Crunchy PostgresCluster, and returns its PgBouncer if it has one.
func readCrunchy(n *yaml.Node, o *object) []*object {
	spec := specOf[struct {
		Instances []podSet
		Patroni   struct{ DynamicConfiguration patroni }
		Proxy     struct{ PgBouncer *podSet }
	}](n)
	replicas, pod := count(0), podSpec{}
	for _, set := range slices.Backward(spec.Instances) { // the first gives the placement
		replicas, pod = replicas+valueOr(set.Replicas, 1), set.Pod
	}
	o.setPods("postgres", replicas, pod)
	o.Operated = &operated{
		Services: o.namesWithSuffixes("-primary", "-ha", "-replicas", "-pods"), Secrets: o.namesWithSuffixes("-pguser-*"),
		Failover: true, Settings: spec.Patroni.DynamicConfiguration.settings(),
	}
	if p := spec.Proxy.PgBouncer; p != nil {
		return []*object{o.pooler("-pgbouncer", o.Metadata.Name+"-primary", valueOr(p.Replicas, 1), p.Pod)}
	}
	return nil
}
