package manifests

import "slices"

func isZone(label string) bool {
	return label == "topology.kubernetes.io/zone" || label == "failure-domain.beta.kubernetes.io/zone"
}

func (s *system) findZones() {
	for _, o := range s.members {
		pod := o.pod()
		apart := slices.Concat(pod.TopologySpreadConstraints, pod.Affinity.PodAntiAffinity.Required)
		for _, p := range pod.Affinity.PodAntiAffinity.Preferred {
			apart = append(apart, p.PodAffinityTerm)
		}
		s.Zones = s.Zones || slices.ContainsFunc(apart, func(t topology) bool { return isZone(t.TopologyKey) })
		s.ZoneNames = append(s.ZoneNames, pod.zones()...)
		s.noteIf(bool(pod.Affinity.PodAffinity), noKey+"podAffinity")
	}
	slices.Sort(s.ZoneNames)
	s.ZoneNames = slices.Compact(s.ZoneNames)
	s.Zones = s.Zones || len(s.ZoneNames) > 1
}

// zones returns those to which the pods are bound.
func (p *podSpec) zones() (all []string) {
	for label, value := range p.NodeSelector {
		if isZone(label) {
			all = append(all, value)
		}
	}
	for _, term := range p.Affinity.NodeAffinity.Required.NodeSelectorTerms {
		for _, e := range term.MatchExpressions {
			if isZone(e.Key) && e.Operator == "In" {
				all = append(all, e.Values...)
			}
		}
	}
	return slices.DeleteFunc(all, func(zone string) bool { return !objectName.MatchString(zone) })
}
