package manifests

import "slices"

const (
	zoneLabel    = "topology.kubernetes.io/zone"
	oldZoneLabel = "failure-domain.beta.kubernetes.io/zone"
)

func isZone(label string) bool { return label == zoneLabel || label == oldZoneLabel }
func isHost(label string) bool { return label == hostLabel }

type nodeAffinity struct {
	Required struct{ NodeSelectorTerms []selector } `yaml:"requiredduringschedulingignoredduringexecution"`
}

type podAffinity struct {
	Required  []topology   `yaml:"requiredduringschedulingignoredduringexecution"`
	Preferred []preference `yaml:"preferredduringschedulingignoredduringexecution"`
}

type preference struct{ PodAffinityTerm topology }

// topology is a term of an affinity, or a spread constraint.
type topology struct {
	TopologyKey       string
	LabelSelector     lenient[*selector]
	WhenUnsatisfiable lenientText
	MaxSkew           lenient[count]
}

type taint struct{ Key, Value, Effect string }

type toleration struct {
	Key, Operator, Effect string
	Value                 lenientText
	TolerationSeconds     *int64
}

func (p *podSpec) hasPlacement() bool {
	apart := p.Affinity.PodAntiAffinity
	return p.nodeTerms()[0].MatchExpressions != nil || len(p.TopologySpreadConstraints)+len(apart.Required)+len(apart.Preferred) > 0
}

// separation is how strictly the pods of a system keep to different nodes or zones.
type separation int

const (
	unseparated separation = iota
	preferred
	balanced  // their numbers may differ only by so much
	exclusive // no two share one
)

// separation returns that of the largest member, for the domains with such a label.
func (s *system) separation(isDomain func(label string) bool) separation {
	return s.lead().separation(isDomain, s.most())
}

func (o *object) separation(isDomain func(label string) bool, pods count) (strictest separation) {
	consider := func(t topology, rule separation) {
		// A term about other pods does not keep these apart. The labels that an operator gives are unknown.
		chosen := t.LabelSelector.Value
		if isDomain(t.TopologyKey) && (chosen == nil || o.Operated != nil || chosen.matches(o.labels())) {
			strictest = max(strictest, rule)
		}
	}
	pod := o.pod()
	for _, t := range pod.Affinity.PodAntiAffinity.Required {
		consider(t, exclusive)
	}
	for _, p := range pod.Affinity.PodAntiAffinity.Preferred {
		consider(p.PodAffinityTerm, preferred)
	}
	for _, t := range pod.TopologySpreadConstraints {
		if consider(t, preferred); t.WhenUnsatisfiable != "ScheduleAnyway" && t.MaxSkew.Value < pods {
			consider(t, balanced)
		}
	}
	if o.Kind == "DaemonSet" {
		consider(topology{TopologyKey: hostLabel}, exclusive)
	}
	return strictest
}

func (s *system) findZones() {
	for _, o := range s.members {
		s.Zones = s.Zones || o.separation(isZone, s.most()) != unseparated
		s.ZoneNames = append(s.ZoneNames, o.pod().zones()...)
	}
	slices.Sort(s.ZoneNames)
	s.ZoneNames = slices.Compact(s.ZoneNames)
	s.Zones = s.Zones || len(s.ZoneNames) > 1
}

// zones returns those to which the pods are bound.
func (p *podSpec) zones() (all []string) {
	for _, term := range p.nodeTerms() {
		for _, e := range term.MatchExpressions {
			if isZone(e.Key) && e.Operator == "In" {
				all = append(all, e.Values...)
			}
		}
	}
	return slices.DeleteFunc(all, func(zone string) bool { return !objectName.MatchString(zone) })
}
