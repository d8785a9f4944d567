package manifests

import "slices"

// This file reads scheduling rules. A system's members are its controllers, such as Deployments. Its Zones field says
// whether its pods are spread over zones.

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

// hasPlacement reports whether a pod has node selectors, spread constraints or anti-affinity.
func (p *podSpec) hasPlacement() bool {
	apart := p.Affinity.PodAntiAffinity
	return p.requiredNodeSelectors()[0].MatchExpressions != nil || len(p.TopologySpreadConstraints)+len(apart.Required)+len(apart.Preferred) > 0
}

// separation is how strictly a system's pods are kept in different failure domains (nodes or zones). Larger is
// stricter.
type separation int

const (
	unseparated separation = iota
	preferred              // the scheduler spreads them if it can
	balanced               // pod counts per domain differ by at most maxSkew
	exclusive              // at most one pod per domain
)

// separation returns the separation of the system's largest controller across the domains whose label isDomain
// accepts.
func (s *system) separation(isDomain func(label string) bool) separation {
	return s.largestMember().separation(isDomain, s.maxPods())
}

// separation returns the strictest rule that spreads the pods of o. pods is their maximum number: a maxSkew that
// large still allows all of them in one domain.
func (o *object) separation(isDomain func(label string) bool, pods count) (strictest separation) {
	consider := func(t topology, rule separation) {
		// A term about other pods does not keep these apart. The labels that an operator gives are unknown.
		chosen := t.LabelSelector.Value
		selectsOwnPods := chosen == nil || o.Operated != nil || chosen.matches(o.labels())
		if isDomain(t.TopologyKey) && selectsOwnPods {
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
		consider(t, preferred)
		if t.WhenUnsatisfiable != "ScheduleAnyway" && t.MaxSkew.Value < pods {
			consider(t, balanced)
		}
	}
	if o.Kind == "DaemonSet" {
		consider(topology{TopologyKey: hostLabel}, exclusive)
	}
	return strictest
}

// findZones records whether the pods are spread over zones, and which zones the manifests name.
func (s *system) findZones() {
	for _, o := range s.members {
		s.Zones = s.Zones || o.separation(isZone, s.maxPods()) != unseparated
		s.ZoneNames = append(s.ZoneNames, o.pod().zones()...)
	}
	slices.Sort(s.ZoneNames)
	s.ZoneNames = slices.Compact(s.ZoneNames)
	s.Zones = s.Zones || len(s.ZoneNames) > 1
}

// zones returns the zones that the pod's node selector or node affinity requires.
func (p *podSpec) zones() (all []string) {
	for _, term := range p.requiredNodeSelectors() {
		for _, e := range term.MatchExpressions {
			if isZone(e.Key) && e.Operator == "In" {
				all = append(all, e.Values...)
			}
		}
	}
	return slices.DeleteFunc(all, func(zone string) bool { return !validObjectName.MatchString(zone) })
}
