package callgraph

import (
	"cmp"
	"regexp"
	"slices"
	"strings"

	"nines/experiments/internal/importer/spans"
)

// This file names operations. A node is a span in its trace tree. A visit is one traced request or message that a
// service handled.

// label is the operation that a span names, such as GET /cart.
type label struct {
	method, text string
	isPath       bool   // text is a path or a route of HTTP
	set          string // tells apart the routes that joinRarest makes
	isTopic      bool   // text is a topic
}

// labelOf returns the most informative label of n and of the server spans nested in it within the same service. A
// web framework's span often has the route, while the enclosing HTTP server's span does not.
func labelOf(n *node) label {
	best, rank := labelOfOperation(n.Operation)
	for i := 0; i >= 0; {
		if i = slices.IndexFunc(n.children, func(c *node) bool { return c.system == n.system && c.is(spans.Server) && !n.is(spans.Client) }); i >= 0 {
			n = n.children[i]
			if inner, better := labelOfOperation(n.Operation); better >= rank {
				best, rank = inner, better
			}
		}
	}
	return best
}

const (
	// rankSpanName is for a label that is only the name of the span.
	rankSpanName = 0
	// rankURLPath is for a raw path, which may contain parameters.
	rankURLPath = 1
	// rankNamedRoute is for a route found in a span name, such as "GET /cart".
	rankNamedRoute = 2
	// rankDeclaredRoute is for http.route or an RPC method.
	rankDeclaredRoute = 3
)

// labelOfOperation returns the label of an operation, and a rank that is higher for a more informative source.
func labelOfOperation(o *spans.Operation) (label, int) {
	method, named, _ := strings.Cut(o.Name, " /")
	switch {
	case strings.Contains(o.Name, "grpc.health."):
		return label{text: "grpc.health.v1.Health/Check"}, rankDeclaredRoute
	case o.Route != "" && !strings.Contains(o.Route, "*"):
		return label{method: o.Method, text: strings.TrimPrefix(o.Route, "/"), isPath: strings.HasPrefix(o.Route, "/")}, rankDeclaredRoute
	case named != "" && !strings.Contains(named, "*"):
		return label{method: cmp.Or(o.Method, strings.ToUpper(strings.TrimPrefix(method, "HTTP "))), text: named, isPath: true}, rankNamedRoute
	case o.Path != "":
		return label{method: o.Method, text: strings.TrimPrefix(o.Path, "/"), isPath: true}, rankURLPath
	}
	return label{method: o.Method, text: o.Name}, rankSpanName
}

// uninformativeSegment matches the parts of a path that tell nothing: a prefix, a version, an ID, or the service of
// an RPC.
var uninformativeSegment = regexp.MustCompile(`^((.*[-_])?api|v\d+|\{id\}|\*.*|.*\.[A-Z].*|)$`)

// These match secrets and SQL statements, which must not leak into endpoint names.
var (
	credential       = regexp.MustCompile(`(?i)^(sk|pk|rk|gh[a-z]|xox[a-z]|glpat)([-_]|$)`)
	beforeCredential = regexp.MustCompile(`(?i)(^|[-_])(api)?(tokens?|keys?|secrets?|passwords?|(web)?hooks?)$`)
	statement        = regexp.MustCompile(`(?i)^(select|insert|update|delete) .*[,*=(']`)
)

// These match the paths of health checks and of the scrapes of metrics. Users may also request likeProbe paths.
var (
	probe     = regexp.MustCompile(`(?i)^([-_]/?|(actuator|api|q)/(v\d/)?)?(health(z|y|-?check)?(/(live|ready|readi|start|check|ping|db|database|status|deep)[a-z]*)?|readyz?|livez|readiness|liveness)/?$|^/?grpc\.health\.`)
	likeProbe = regexp.MustCompile(`(?i)^([-_]/?|(actuator|api|q)/(v\d/)?)?(live|alive|up|status|ping|metrics|prometheus)/?$`)
)

// isHealthCheck reports whether the visit is a health check or a metrics scrape: a read-only request for a well-known
// path. An ambiguous path such as /status counts only if the visit makes no calls.
func (v *visit) isHealthCheck() bool {
	l := v.route.label
	reads := l.method == "" || l.method == "GET" || l.method == "HEAD"
	changes := slices.ContainsFunc(v.calls, func(c call) bool {
		return c.to != nil && c.to.system.Kind != Service && (c.to.system.Topic || isWriteOperation(c.to.text))
	})
	isPathOrRPC := l.isPath || strings.Contains(l.text, ".")
	mayBeProbe := reads && !changes && isPathOrRPC
	return mayBeProbe && (probe.MatchString(l.text) || v.calls == nil && likeProbe.MatchString(l.text))
}

// nameWordsMax keeps endpoint names short enough to read and type.
const nameWordsMax = 4

// name derives a short endpoint name from the label, such as cart-items from api/v1/cart/{id}/items. It drops
// anything that looks like a credential or the body of a statement. The result may be empty.
func (l label) name() string {
	text := l.text
	if l.isTopic {
		_, text, _ = strings.Cut(text, "-") // after the broker
	}
	parts := slices.DeleteFunc(strings.Split(strings.ReplaceAll(text, "::", "/"), "/"), uninformativeSegment.MatchString)
	if i := slices.IndexFunc(parts, credential.MatchString); i >= 0 && l.isPath {
		parts = parts[:i]
	} else if i := slices.IndexFunc(parts, beforeCredential.MatchString); i >= 0 && l.isPath {
		parts = parts[:i+1]
	} else if verb := statement.FindStringSubmatch(text); verb != nil {
		parts = verb[1:2]
	} else if !l.isPath && !l.isTopic && len(parts) > 1 {
		parts = parts[len(parts)-1:]
	}
	all := wordsOf(strings.ReplaceAll(strings.Join(parts, "/"), "{id}", ""))
	all = slices.DeleteFunc(all, func(word string) bool {
		return !l.isPath && (word == "server" || word == "http" || strings.EqualFold(word, l.method))
	})
	return strings.Join(all[:min(len(all), nameWordsMax)], "-")
}
