package importer

import (
	"cmp"
	"slices"
	"strings"
	"unicode"

	"nines/experiments/internal/importer/callgraph"
	"nines/experiments/internal/importer/workload"
	"nines/sim/words"
)

// key is a name without what differs between traces and manifests: case, signs, and a word such as "service".
func key(name string) string {
	name = strings.Map(func(c rune) rune {
		if unicode.IsLetter(c) || unicode.IsDigit(c) {
			return unicode.ToLower(c)
		}
		return -1
	}, strings.TrimPrefix(name, "unknown_service:"))
	for _, suffix := range []string{"service", "svc"} {
		name = cmp.Or(strings.TrimSuffix(name, suffix), name)
	}
	return name
}

// likenesses tell whether a system is a workload, the surest first. Those from likenessesSure on are noted.
var likenesses = []func(s *callgraph.System, w *workload.Workload) bool{
	func(s *callgraph.System, w *workload.Workload) bool {
		return slices.Contains(s.Aliases, w.Name) && (s.Kind == w.Product || w.Product == "" || s.Kind != callgraph.Service || s.Untraced)
	},
	func(s *callgraph.System, w *workload.Workload) bool {
		return s.Namespace == w.Namespace && sameName(s, w)
	},
	sameName,
	func(s *callgraph.System, w *workload.Workload) bool { // Helm puts the name of the release first
		return sameSort(s, w) && !external(s) && slices.ContainsFunc(s.Aliases, func(name string) bool { return strings.HasSuffix(w.Name, "-"+name) })
	},
	func(s *callgraph.System, w *workload.Workload) bool {
		return !external(s) && (s.Kind == w.Product && s.Kind != workload.OtherStore || s.Kind == w.Name)
	},
}

const likenessesSure = 3

// external tells whether a system was called by a name that no pod has.
func external(s *callgraph.System) bool {
	return !s.Topic && slices.ContainsFunc(s.Aliases, func(name string) bool { return strings.Count(name, ".") > 1 })
}

// elsewhere tells whether the traces name another namespace than the manifests.
func elsewhere(s *callgraph.System, w *workload.Workload) bool {
	return w.Namespace != "" && (s.Namespace != "" && s.Namespace != w.Namespace || slices.ContainsFunc(s.Aliases, func(name string) bool {
		_, namespace, has := strings.Cut(name, ".")
		return has && !s.Topic && namespace != w.Namespace
	}))
}

func sameSort(s *callgraph.System, w *workload.Workload) bool {
	return s.Kind == cmp.Or(w.Product, callgraph.Service) || s.Kind == "primary" || s.Untraced
}

func sameName(s *callgraph.System, w *workload.Workload) bool {
	return sameSort(s, w) && slices.ContainsFunc(s.Aliases, func(name string) bool {
		name, namespace, has := strings.Cut(name, ".")
		if has && namespace != cmp.Or(w.Namespace, namespace) {
			return false
		}
		return key(name) == key(w.Name) || slices.ContainsFunc(w.Aliases, func(alias string) bool { return key(name) == key(alias) })
	})
}

// match returns the traced system of each workload that has one. Where two are like one, none is taken,
// except that a broker has many topics.
func (m *model) match(workloads []workload.Workload) map[string]*callgraph.System {
	systems := map[string]*callgraph.System{}
	var unsure, ambiguous []string
	for rank, like := range likenesses {
		found, suitors := map[*callgraph.System][]*workload.Workload{}, map[*workload.Workload]int{}
		for _, s := range m.Systems {
			for i := range workloads {
				if w := &workloads[i]; m.workloads[s] == nil && systems[w.Name] == nil && like(s, w) {
					found[s], suitors[w] = append(found[s], w), suitors[w]+1
				}
			}
		}
		for _, s := range m.Systems {
			switch all := found[s]; {
			case len(all) == 1 && (suitors[all[0]] == 1 || s.Topic):
				if m.workloads[s], systems[all[0].Name] = all[0], cmp.Or(systems[all[0].Name], s); rank >= likenessesSure || elsewhere(s, all[0]) {
					m.assumed[s] = all[0].Name
					if all[0].Namespace != "" {
						m.assumed[s] += " in " + all[0].Namespace
					}
					unsure = append(unsure, s.Name+" is "+m.assumed[s])
				}
			case len(all) > 1 && all[0].Namespace != all[1].Namespace:
				ambiguous = words.Once(ambiguous, s.Name)
			}
		}
	}
	if unsure != nil {
		m.note("Names or namespaces differ, but it is assumed that %s.", words.List(unsure, "and"))
	}
	if ambiguous != nil {
		m.note("Several namespaces have %s. Export the manifests of only one.", words.Some(ambiguous, 3))
	}
	return systems
}
