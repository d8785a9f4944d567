package manifests

import (
	"fmt"
	"slices"

	"nines/experiments/internal/importer/workload"
)

// A manifest without a namespace matches an address in any namespace, but it is deployed to only one. If callers
// use both db.orders and db.billing, one of the two databases is missing from the files. This file detects that.

// mention is the namespace in which a caller expects a system. It is "" for the caller's own, if that has no name.
type mention struct {
	caller    *system
	namespace string
}

// recordCalleeNamespace records the namespace in which s addresses callee, if callee's manifest does not set one.
func (s *system) recordCalleeNamespace(callee *system, namespace string) {
	if namespace == "default" {
		namespace = ""
	}
	m := mention{s, namespace}
	isAmbiguous := callee.Namespace == "" && callee != s
	if isAmbiguous && !slices.Contains(callee.mentions, m) {
		callee.mentions = append(callee.mentions, m)
	}
}

// contradicts reports whether two mentions probably refer to different systems: they name different namespaces, or
// the same caller uses the host both with and without a namespace.
func (m mention) contradicts(other mention) bool {
	return m.namespace != other.namespace && (other.namespace != "" || m.caller == other.caller)
}

// askAboutOtherNamespaces records a missing call (a possible dependency, which the user is asked about) for each caller
// that may mean a system of the same name in another namespace.
func (s *system) askAboutOtherNamespaces() {
	for _, m := range s.mentions {
		switch {
		case m.namespace == "":
		case slices.ContainsFunc(s.mentions, m.contradicts):
			m.caller.Miss(workload.MissingCall{Name: "another-" + s.Name, Why: fmt.Sprintf("the files define %q once, but it is called in two namespaces", s.Name)})
		case m.namespace != m.caller.Namespace:
			s.note("its manifest sets no namespace, so the namespace in its callers' addresses is assumed")
		}
	}
}

// namespaceOf returns the namespace in which a system's pods look for a host.
func (s *system) namespaceOf(host string) string {
	if service := workload.WithoutPod(host); s.cluster.lookUp(service, s.Namespace) != nil {
		host = service
	}
	if _, named := workload.SplitHost(host); named != "" && named != ownNamespacePlaceholder {
		return named
	}
	return s.Namespace
}
