package manifests

import (
	"maps"
	"regexp"
	"slices"

	"nines/experiments/internal/importer/workload"
)

// operated is what an operator makes of a resource, besides its pods.
type operated struct {
	Services  []string
	Secrets   []string // patterns of the names of those with its credentials
	Label     string   // that its pods have, with its name as the value
	Exposed   bool
	Failover  bool
	Sentinels count
	Settings  map[string]string // of its product in nines
	Guesses   map[string]string // why a setting is one
	Note      string
}

// operatedKinds are those whose translators describe pods.
var operatedKinds = []string{knativeService, "Cluster", "Pooler", "postgresql", "PostgresCluster", "Kafka",
	"RabbitmqCluster", "MongoDBCommunity", "RedisFailover", "Redis", "RedisReplication"}

func (c *cluster) operatedObjects() (all []*object) {
	for _, kind := range operatedKinds {
		all = append(all, c.objects[kind]...)
	}
	return all
}

// runs gives a resource the pods that its operator would make. Of pod, only the placement counts.
func (o *object) runs(image string, replicas count, pod podSpec) {
	pod.Containers, pod.Volumes = []container{{Name: image, Image: image}}, nil
	o.Spec.Controller.Replicas, o.Spec.Controller.Template.Spec = &replicas, pod
}

func (o *object) suffixed(suffixes ...string) (names []string) {
	for _, suffix := range suffixes {
		names = append(names, o.Metadata.Name+suffix)
	}
	return names
}

// makes tells whether another object stems from a resource. An export from a cluster has both.
func (o *object) makes(other *object) bool {
	name := o.Metadata.Name
	if other.Operated != nil || !fits(o.Metadata.Namespace, other.Metadata.Namespace) {
		return false
	}
	isOwner := slices.ContainsFunc(other.Metadata.OwnerReferences, func(r reference) bool { return r.Kind == o.Kind && r.Name == name })
	if isOwner || o.Operated == nil {
		return isOwner
	}
	// An application may carry the label too, for a network policy.
	isGenerated := other.Metadata.OwnerReferences != nil || other.labels()["application"] == "spilo"
	return isGenerated && other.labels()[o.Operated.Label] == name
}

// isBehind tells whether a Service leads to the pods of a resource, whose other labels are unknown.
func (o *object) isBehind(service *object) bool {
	if !fits(o.Metadata.Namespace, service.Metadata.Namespace) {
		return false
	}
	return slices.Contains(o.Operated.Services, service.Metadata.Name) ||
		given(service.Spec.Selector, selector{}).MatchLabels[o.Operated.Label] == o.Metadata.Name
}

// operate enters the Services of an operator's system, and what the operator does for it.
func (s *system) operate() {
	c, by := s.cluster, s.lead().Operated
	for _, name := range by.Services {
		if !slices.ContainsFunc(c.hosts[name], func(h host) bool { return h.system == s }) {
			c.hosts[name] = append(c.hosts[name], host{s.Namespace, s})
		}
	}
	s.Operated, s.Exposed, s.Failover, s.Sentinels = true, by.Exposed, by.Failover, int64(by.Sentinels)
	s.Replication = s.lead().Replication
	s.noteIf(by.Note != "", by.Note)
	if s.lead().Kind == "Kafka" {
		s.completeKafka()
	}
}

// describeStore writes the settings that an operator gives a store.
func (s *system) describeStore() {
	by := s.lead().Operated
	if by == nil {
		s.note("of a database or broker, only the replicas and their placement are read")
		return
	}
	k, settings := s.keys(), s.keys()
	for _, name := range slices.Sorted(maps.Keys(by.Settings)) {
		if needsStandby := name != "max_connections"; s.Machines > 1 || !needsStandby {
			settings.text(name, by.Settings[name], "")
		}
	}
	for name, why := range by.Guesses {
		s.guess("settings."+name, why)
	}
	if settings.entries != nil {
		k.group("settings", "", settings)
	}
	s.Keys = k.entries
}

var (
	knownController = regexp.MustCompile(`(cloudnative-pg/cloudnative-pg|strimzi/operator|(postgres|redis|mongodb-kubernetes|cluster|topology)-operator|` +
		`cert-manager-\w+|external-secrets|sealed-secrets-controller)($|[:@])|knative-releases/|fluxcd/|kedacore/`)
	likeController = regexp.MustCompile(`(operator|controller-manager)($|[:@ ])`)
)

// findOperators marks the controllers of operators as tools. No request passes through them.
func (c *cluster) findOperators() {
	for _, s := range c.systems {
		image := s.lead().main().Image
		// A name alone could be that of a service, such as tour-operator.
		usesOnlyAPI := s.lead().pod().ServiceAccountName != "" && s.Calls == nil && s.Outside == nil
		isController := knownController.MatchString(image) || usesOnlyAPI && likeController.MatchString(s.Name+" "+image)
		calls := func(caller *system) bool { return slices.Contains(caller.Calls, s.Name) }
		if isController && !s.Exposed && !slices.ContainsFunc(c.systems, calls) {
			s.Program = workload.Program{Role: workload.Tool}
		}
	}
}
