package importer

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"unicode"

	"nines/experiments/internal/importer/callgraph"
	"nines/experiments/internal/importer/software"
	"nines/experiments/internal/importer/workload"
	"nines/sim/words"
)

// This file pairs systems from traces with workloads, the deployed programs from manifests or Compose files. Aliases
// are the names that traces use or may use. An Untraced system appears only in its callers' spans. A workload's
// Product is "" for a service, and OtherStore for a store that nines has no model of.

// normalizedName removes what often differs between traces and manifests: case, punctuation, and the suffix
// "service" or "svc".
func normalizedName(name string) string {
	name = strings.Map(func(c rune) rune {
		if unicode.IsLetter(c) || unicode.IsDigit(c) {
			return unicode.ToLower(c)
		}
		return -1
	}, strings.TrimPrefix(name, "unknown_service:")) // OpenTelemetry's prefix for a service without a name
	for _, suffix := range []string{"service", "svc"} {
		name = cmp.Or(strings.TrimSuffix(name, suffix), name)
	}
	return name
}

// matchRules lists the tests for whether a traced system and a workload are the same thing, the most reliable
// first.
var matchRules = []func(s *callgraph.System, w *workload.Workload) bool{
	func(s *callgraph.System, w *workload.Workload) bool {
		hasOwnServiceSpans := s.Kind == callgraph.Service && !s.Untraced
		isServiceNamedLikeStore := hasOwnServiceSpans && w.Product != "" && s.Kind != w.Product
		return slices.Contains(s.Aliases, w.Name) && !isServiceNamedLikeStore
	},
	func(s *callgraph.System, w *workload.Workload) bool {
		return s.Namespace == w.Namespace && sameName(s, w)
	},
	sameName,
	func(s *callgraph.System, w *workload.Workload) bool { // Helm puts the name of the release first
		mayBeSame := compatibleKinds(s, w) && !external(s)
		endsWorkloadName := func(name string) bool { return strings.HasSuffix(w.Name, "-"+name) }
		return mayBeSame && slices.ContainsFunc(s.Aliases, endsWorkloadName)
	},
	func(s *callgraph.System, w *workload.Workload) bool {
		isSameKnownProduct := s.Kind == w.Product && s.Kind != software.OtherStore
		isNamedAfterProduct := s.Kind == w.Name
		return !external(s) && (isSameKnownProduct || isNamedAfterProduct)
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
	if w.Namespace == "" {
		return false
	}
	reportsOtherNamespace := s.Namespace != "" && s.Namespace != w.Namespace
	isHostInOtherNamespace := func(name string) bool {
		_, namespace, hasDot := strings.Cut(name, ".")
		isQualifiedHost := hasDot && !s.Topic
		return isQualifiedHost && namespace != w.Namespace
	}
	return reportsOtherNamespace || slices.ContainsFunc(s.Aliases, isHostInOtherNamespace)
}

// compatibleKinds reports whether s and w could be the same kind of system. An unrecognized store, or a system
// without its own spans, is compatible with anything.
func compatibleKinds(s *callgraph.System, w *workload.Workload) bool {
	isKindUnknown := s.Kind == software.OtherStore || s.Untraced
	return s.Kind == cmp.Or(w.Product, callgraph.Service) || isKindUnknown
}

// sameName reports whether s and w have compatible kinds and a normalized name in common. A traced name of the
// form name.namespace must not contradict the namespace of w.
func sameName(s *callgraph.System, w *workload.Workload) bool {
	return compatibleKinds(s, w) && slices.ContainsFunc(s.Aliases, func(name string) bool {
		name, namespace, has := strings.Cut(name, ".")
		if has && namespace != cmp.Or(w.Namespace, namespace) {
			return false
		}
		matchesTracedName := func(declared string) bool { return normalizedName(name) == normalizedName(declared) }
		return matchesTracedName(w.Name) || slices.ContainsFunc(w.Aliases, matchesTracedName)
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
			all := found[s]
			isUniqueMatch := len(all) == 1 && (matchCounts[all[0]] == 1 || s.Topic)
			matchesSeveralNamespaces := len(all) > 1 && all[0].Namespace != all[1].Namespace
			switch {
			case isUniqueMatch:
				m.workloads[s] = all[0]
				systems[all[0].Name] = cmp.Or(systems[all[0].Name], s)
				if rank >= reliableRules || inOtherNamespace(s, all[0]) {
					m.uncertainMatch[s] = strconv.Quote(all[0].Name)
					if all[0].Namespace != "" {
						m.uncertainMatch[s] += " in namespace " + strconv.Quote(all[0].Namespace)
					}
					unsure = append(unsure, fmt.Sprintf("%q is %s", s.Name, m.uncertainMatch[s]))
				}
			case matchesSeveralNamespaces:
				ambiguous = words.Once(ambiguous, s.Name)
			}
		}
	}
	if unsure != nil {
		m.note("Names or namespaces differ between traces and manifests. The import assumes that %s.", words.List(unsure, "and"))
	}
	if ambiguous != nil {
		m.note("Several namespaces have %s. Export the manifests of only one.", words.Some(words.Quoted(ambiguous), namesShown))
	}
	return systems
}
