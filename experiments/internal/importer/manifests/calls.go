package manifests

import (
	"maps"
	"slices"
	"strings"
)

// findCalls looks for addresses in all that the containers are given.
func (c *cluster) findCalls() {
	users := map[*object][]*system{}
	for _, s := range c.systems {
		if s.Product != "" || s.lead().main().observes() {
			continue
		}
		for _, o := range s.members {
			for _, box := range o.pod().Containers {
				if box.Name != "istio-proxy" && !box.observes() {
					s.call(s.mentioned(s.variables(&box)))
				}
			}
			for _, m := range s.configMaps(o.pod()) {
				if !slices.Contains(users[m], s) {
					users[m] = append(users[m], s)
				}
			}
		}
	}
	for m, all := range users {
		c.share(m, all)
	}
}

// share gives the users of a ConfigMap its addresses. One that lists its own users is a directory
// of everybody, and does not tell who calls whom.
func (c *cluster) share(m *object, users []*system) {
	callees := users[0].mentioned(users[0].settingsIn(m))
	if len(slices.DeleteFunc(slices.Clone(users), func(s *system) bool { return !callees[s] })) > 1 {
		c.note("ConfigMap "+m.Metadata.Name, "it gives several services each other's addresses, so it does not tell who calls whom")
		return
	}
	for _, s := range users {
		s.call(s.mentioned(s.settingsIn(m)))
	}
}

// settingsIn returns the data of a ConfigMap, with the variables of the main container expanded.
func (s *system) settingsIn(m *object) (all []variable) {
	env := s.environment(s.lead().main())
	for _, key := range slices.Sorted(maps.Keys(m.Data)) {
		all = append(all, variable{key, env.expand(m.Data[key])})
	}
	return all
}

func (s *system) call(callees map[*system]bool) {
	for callee := range callees {
		if callee != s && !callee.lead().main().observes() {
			s.Calls = append(s.Calls, callee.Name)
		}
	}
	slices.Sort(s.Calls)
	s.Calls = slices.Compact(s.Calls)
}

// missCall records that the address in a variable is not followed, and notes why.
func (s *system) missCall(variable, why string) {
	s.note(why)
	name := strings.ToUpper(variable)
	if i, found := slices.BinarySearch(s.MissingCalls, name); !found && token.FindString(name) == name {
		s.MissingCalls = slices.Insert(s.MissingCalls, i, name)
	}
}

// configMaps returns those that pods get as a whole, and notes the settings that are out of sight.
func (s *system) configMaps(pod *podSpec) (all []*object) {
	const hidden = "calls may be missing, because it has settings in a Secret, or in a ConfigMap that is not in the manifests"
	var whole []reference
	for _, c := range pod.Containers {
		for _, from := range c.EnvFrom {
			whole = append(whole, from.ConfigMapRef)
			s.noteIf(from.SecretRef.Name != "", hidden)
		}
		for _, e := range c.Env {
			from := e.ValueFrom
			unseen := from.SecretKeyRef.Name != "" || from.ConfigMapKeyRef.Name != "" && s.cluster.find("ConfigMap", s.Namespace, from.ConfigMapKeyRef.Name) == nil
			if unseen && isAddress(strings.ToLower(e.Name)) {
				s.missCall(e.Name, hidden)
			}
		}
	}
	for _, v := range pod.Volumes {
		whole = append(whole, v.ConfigMap)
		for _, source := range v.Projected.Sources {
			whole = append(whole, source.ConfigMap)
		}
	}
	for _, ref := range whole {
		if m := s.cluster.find("ConfigMap", s.Namespace, ref.Name); m != nil {
			all = append(all, m)
		} else {
			s.noteIf(ref.Name != "" && ref.Name != "kube-root-ca.crt", hidden)
		}
	}
	return all
}
