package importer

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"unicode"

	"nines/experiments/internal/importer/callgraph"
	"nines/experiments/internal/importer/workload"
	"nines/sim/words"
)

// normalizedName removes what often differs between traces and manifests: case, punctuation, and the suffix
// "service" or "svc".
func normalizedName(name string) string {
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

// matchRules lists the tests for whether a traced system and a workload are the same thing, the most reliable
// first.
var matchRules = []func(s *callgraph.System, w *workload.Workload) bool{
	func(s *callgraph.System, w *workload.Workload) bool {
		return slices.Contains(s.Aliases, w.Name) && (s.Kind == w.Product || w.Product == "" || s.Kind != callgraph.Service || s.Untraced)
	},
	func(s *callgraph.System, w *workload.Workload) bool {
		return s.Namespace == w.Namespace && sameName(s, w)
	},
	sameName,
	func(s *callgraph.System, w *workload.Workload) bool { // Helm puts the name of the release first
		return compatibleKinds(s, w) && !external(s) && slices.ContainsFunc(s.Aliases, func(name string) bool { return strings.HasSuffix(w.Name, "-"+name) })
	},
	func(s *callgraph.System, w *workload.Workload) bool {
		return !external(s) && (s.Kind == w.Product && s.Kind != workload.OtherStore || s.Kind == w.Name)
	},
}

// reliableRules is how many of the first matchRules are trusted. A match by a later rule is reported as an
// assumption.
const reliableRules = 3

// external reports whether s was called by a host name with at least two dots, which suggests a host outside the
// cluster.
func external(s *callgraph.System) bool {
	return !s.Topic && slices.ContainsFunc(s.Aliases, func(name string) bool { return strings.Count(name, ".") > 1 })
}

// inOtherNamespace reports whether the traces place s in a different namespace from w.
func inOtherNamespace(s *callgraph.System, w *workload.Workload) bool {
	return w.Namespace != "" && (s.Namespace != "" && s.Namespace != w.Namespace || slices.ContainsFunc(s.Aliases, func(name string) bool {
		_, namespace, has := strings.Cut(name, ".")
		return has && !s.Topic && namespace != w.Namespace
	}))
}

// compatibleKinds reports whether s and w could be the same kind of system. An unrecognized store, or a system
// without its own spans, is compatible with anything.
func compatibleKinds(s *callgraph.System, w *workload.Workload) bool {
	return s.Kind == cmp.Or(w.Product, callgraph.Service) || s.Kind == "primary" || s.Untraced
}

// sameName reports whether s and w have compatible kinds and a normalized name in common. A traced name of the
// form name.namespace must not contradict the namespace of w.
func sameName(s *callgraph.System, w *workload.Workload) bool {
	return compatibleKinds(s, w) && slices.ContainsFunc(s.Aliases, func(name string) bool {
		name, namespace, has := strings.Cut(name, ".")
		if has && namespace != cmp.Or(w.Namespace, namespace) {
			return false
		}
		return normalizedName(name) == normalizedName(w.Name) || slices.ContainsFunc(w.Aliases, func(alias string) bool { return normalizedName(name) == normalizedName(alias) })
	})
}

// match pairs traced systems with workloads, records the pairs in m.workloads, and returns the systems by workload
// name. A rule applies only where its match is one-to-one, except that several topics can match one broker.
func (m *model) match(workloads []workload.Workload) map[string]*callgraph.System {
	systems := map[string]*callgraph.System{}
	var unsure, ambiguous []string
	for rank, like := range matchRules {
		found, matchCounts := map[*callgraph.System][]*workload.Workload{}, map[*workload.Workload]int{}
		for _, s := range m.Systems {
			for i := range workloads {
				w := &workloads[i]
				bothUnmatched := m.workloads[s] == nil && systems[w.Name] == nil
				if bothUnmatched && like(s, w) {
					found[s], matchCounts[w] = append(found[s], w), matchCounts[w]+1
				}
			}
		}
		for _, s := range m.Systems {
			switch all := found[s]; {
			case len(all) == 1 && (matchCounts[all[0]] == 1 || s.Topic):
				m.workloads[s] = all[0]
				systems[all[0].Name] = cmp.Or(systems[all[0].Name], s)
				if rank >= reliableRules || inOtherNamespace(s, all[0]) {
					m.assumed[s] = strconv.Quote(all[0].Name)
					if all[0].Namespace != "" {
						m.assumed[s] += " in namespace " + strconv.Quote(all[0].Namespace)
					}
					unsure = append(unsure, fmt.Sprintf("%q is %s", s.Name, m.assumed[s]))
				}
			case len(all) > 1 && all[0].Namespace != all[1].Namespace:
				ambiguous = words.Once(ambiguous, s.Name)
			}
		}
	}
	if unsure != nil {
		m.note("Names or namespaces differ between traces and manifests. The import assumes that %s.", words.List(unsure, "and"))
	}
	if ambiguous != nil {
		m.note("Several namespaces have %s. Export the manifests of only one.", words.Some(words.Quoted(ambiguous), 3))
	}
	return systems
}
