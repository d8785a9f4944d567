package callgraph

import (
	"cmp"
	"maps"
	"regexp"
	"slices"
	"strings"

	"nines/experiments/internal/importer/spans"
	"nines/sim/words"
)

// This file handles calls without a server span. A visit is one traced request or message that a service handled. A
// route is an operation of a system, and a label is its name in a span. An Untraced system appears only in its
// callers' spans.

// resolveUnknownCallees infers the target of each call that has no server span, because the trace is incomplete or
// the callee is not instrumented. It uses the target of the same call in other traces if that is unique, and
// otherwise the peer host name. Calls that remain unresolved are removed.
func (in *inference) resolveUnknownCallees() {
	type clientCall struct {
		by        *route
		operation *spans.Operation
	}
	usual, traced := map[clientCall]*route{}, map[string]*System{}
	for _, v := range in.visits {
		v.route.visits++
		traced[strings.ToLower(v.route.system.Name)] = v.route.system
		for _, c := range v.calls {
			hasBothSides := c.to != nil && c.operation != nil
			if hasBothSides && c.to.system.Kind == Service {
				key := clientCall{v.route, c.operation}
				if known, ok := usual[key]; ok && known != c.to {
					c.to = nil // the client's span does not tell the endpoint
				}
				usual[key] = c.to
			}
		}
	}
	for _, v := range in.visits { // excludes the visits that byPeer appends during the loop
		for i := range v.calls {
			if c := &v.calls[i]; c.to == nil {
				if c.to, c.failedAtClient = usual[clientCall{v.route, c.operation}], c.failed; c.to == nil {
					c.to = in.byPeer(v, c, traced)
				}
				if c.to != nil {
					c.to.isInferredTarget = true
				}
			}
		}
		v.calls = slices.DeleteFunc(v.calls, func(c call) bool { return c.to == nil })
	}
	if in.unresolvedCalls > 0 {
		in.note("%s neither a server span nor the name of another host, so the time counts as the caller's service time.", countWithHave(in.unresolvedCalls, "call"))
	}
}

func countWithHave(n int, thing string) string {
	return words.Count(n, thing) + words.Agree(n, " has", " have")
}

// publicDomain matches what follows the first dot of a host if that is no namespace.
var publicDomain = regexp.MustCompile(`\.|^(com|org|net|app|cloud|[a-z]{2})$`)

// byPeer resolves call c of visit v by the host name in its client span, or returns nil if that names no other
// host. traced maps lower-case names to instrumented services. If no traced route matches, byPeer creates the
// route, and the service if needed, and adds a visit with the times that the client observed.
func (in *inference) byPeer(v *visit, c *call, traced map[string]*System) *route {
	host := hostOf(c.operation.Peer) // shorter than Peer if that has a Kubernetes suffix such as .svc
	short, rest, _ := strings.Cut(host, ".")
	callee := cmp.Or(traced[host], traced[host+"."+v.route.system.Namespace])
	private := strings.HasSuffix(host, ".local") || strings.HasSuffix(host, ".internal")
	isInternal := func() bool { return private || len(host) < len(c.operation.Peer) || !publicDomain.MatchString(rest) }
	if callee == nil && isInternal() {
		callee = traced[short] // the rest of the host name is a namespace or an internal domain
	}
	namesNoOtherHost := host == "" || short == "localhost" || callee == v.route.system
	if namesNoOtherHost {
		if !slices.Contains(embeddedDatabases, c.operation.Store) {
			in.unresolvedCalls++
		}
		return nil
	}
	requested, rank := labelOfOperation(c.operation)
	forwardsRequest := rank == rankSpanName && c.operation.Proxy && v.route.isPath // a proxy's span that names no route or path
	if forwardsRequest {
		requested = v.route.label
	}
	if callee == nil {
		callee, requested = in.system(Service, host), label{}
		callee.Untraced, callee.isKubernetesHost = true, len(host) < len(c.operation.Peer)
	} else if likely := in.likeliest(callee, requested); likely != nil {
		return likely
	}
	to := in.route(callee, requested, v)
	c.failedAtClient = false
	in.visits = append(in.visits, &visit{route: to, start: c.start, end: c.end, failed: c.failed, callerTimedOut: c.timedOut, timedByClient: true, isIncomplete: !callee.Untraced})
	return to
}

// routesSearched bounds the cost of matching one call by name.
const routesSearched = 100

// likeliest returns the traced route of callee that matches the label of a client span. Without a match, it
// returns nil if the label is an HTTP path, and otherwise the busiest route.
func (in *inference) likeliest(callee *System, requested label) *route {
	if same := in.routes[routeKey{system: callee, label: requested}]; requested.isPath && same != nil && same.visits > 0 {
		return same
	}
	if callee.routes == nil {
		callee.routes = slices.SortedFunc(maps.Values(in.routes), compareRoutes)
		callee.routes = slices.Clone(slices.DeleteFunc(callee.routes, func(r *route) bool { return r.system != callee || r.visits == 0 }))
	}
	name := requested.name()
	if i := slices.IndexFunc(callee.routes[:min(len(callee.routes), routesSearched)], func(r *route) bool { return r.name() == name }); i >= 0 {
		return callee.routes[i]
	} else if requested.isPath {
		return nil
	}
	return callee.routes[0]
}

// countClientOnlyFailures counts, for each endpoint, the failures that only its clients recorded, such as refused
// connections.
func (in *inference) countClientOnlyFailures() {
	for _, v := range in.visits {
		for _, c := range v.calls {
			if c.failedAtClient && !v.callerTimedOut {
				c.to.endpoint.clientOnlyFailures++
			}
		}
	}
}
