package callgraph

import (
	"cmp"
	"math"
	"slices"

	"nines/sim/words"
)

// This file splits endpoints. A visit is one traced request or message that a service handled. A need gives the share
// of an endpoint's requests that depend on one system, as traced and as a simulation would model it. An endpoint's
// demand lists the required calls (uses) of its successful visits.

// Heuristics for deciding when to split. The shares are fractions of an entry point's requests.
const (
	criticalShareMin = 0.8  // a system is critical if at least this share depends on it
	criticalErrorMax = 0.05 // the tolerated error in the share that depends on a critical system
	otherErrorMax    = 0.1  // the same for any other system
	moderateEvidence = 4.6  // a log-likelihood ratio of about ln(100)

	splitEndpointsMax = 3 * EndpointsMax // of a service
)

// splitEndpoints preserves dependencies that are correlated across services. For example, a gateway has one route
// for all pages, and calls the payment service only for checkouts. If that call were random, most simulated
// checkouts would survive a payment outage. So the gateway's visits that need payments become a separate endpoint,
// which checkouts call.
func (in *inference) splitEndpoints(endpointsMax int) {
	for _, s := range in.Systems {
		n, mixed := newNeed(s), map[*Endpoint]bool{}
		for _, entry := range in.Entries {
			if n.misjudges(entry.To) {
				n.addVarying(entry.To, mixed)
			}
		}
		if len(mixed) > 0 {
			in.split(n, mixed, endpointsMax)
		}
	}
}

// misjudges reports whether the modelled share of e's requests that depend on the system differs significantly
// from the traced share. Such a model also combines calls that no real request makes together, which inflates tail
// latency.
func (n need) misjudges(e *Endpoint) bool {
	if !n.isSometimesNeeded(e) || !slices.ContainsFunc(e.demand.uses, func(u use) bool { return n.isSometimesNeeded(u.to) }) {
		return false
	}
	var needing float64
	for _, v := range e.visits {
		if !v.failed {
			needing += n.tracedShare(e, v)
		}
	}
	traced, drawn := needing/float64(e.demand.visits), n.modelledShare(e)
	tolerated := otherErrorMax
	if max(traced, drawn) >= criticalShareMin {
		tolerated = criticalErrorMax
	}
	if math.Abs(traced-drawn) <= tolerated {
		return false
	}
	evidence := logLikelihoodRatio(traced, drawn, e.demand.visits)
	return evidence > strongEvidence || traced == 1 && evidence > moderateEvidence
}

// addVarying adds to found the endpoints downstream of e at which only some requests depend on the system.
func (n need) addVarying(e *Endpoint, found map[*Endpoint]bool) {
	for _, u := range e.demand.uses {
		if !found[u.to] && n.isSometimesNeeded(u.to) {
			found[u.to] = true
			n.addVarying(u.to, found)
		}
	}
}

// split divides each endpoint in mixed: the visits that depend on n's system move to a new endpoint, and their
// callers are redirected to it. Endpoints that cannot be split are recorded in in.Unsplit.
func (in *inference) split(n need, mixed map[*Endpoint]bool, endpointsMax int) {
	parts, moved := map[*Endpoint]*route{}, map[*visit]bool{}
	for _, e := range in.serviceEndpoints() {
		if !mixed[e] {
			continue
		}
		needing := slices.DeleteFunc(slices.Clone(e.visits), func(v *visit) bool { return v.caller == nil || n.tracedShare(e, v) < 0.5 })
		if len(needing) == 0 || len(needing) == len(e.visits) {
			continue
		}
		if len(e.System.Endpoints) >= endpointsMax || in.isFallback(e.System) {
			in.note("Whether %q needs %q depends on the upstream request. The scenario makes that call at random, so it may hide a single point of failure.", e.System.Name, n.system.Name)
			in.Unsplit = words.Once(in.Unsplit, Unsplit{e.System, n.system})
			continue
		}
		in.note("The calls that %q makes depend on the upstream request, so some of its endpoints are split. Each new endpoint is named ENDPOINT-with-DEPENDENCY.", e.System.Name)
		parts[e] = &route{routeKey: needing[0].route.routeKey, endpoint: e.addPart(n.system, needing)}
		in.Parts = append(in.Parts, parts[e].endpoint)
		for _, v := range needing {
			moved[v] = true
		}
	}
	for e := range parts {
		e.visits = slices.DeleteFunc(e.visits, func(v *visit) bool { return moved[v] })
	}
	for _, e := range in.serviceEndpoints() {
		e.redirect(parts, moved)
	}
}

// addPart adds and returns a copy of e for the given visits, which depend on the system needed.
func (e *Endpoint) addPart(needed *System, visits []*visit) *Endpoint {
	part := *e
	part.Name, part.visits, part.origin = e.System.freeName(e.Whole().Name+"-with-"+needed.Name), visits, e.Whole()
	e.System.Endpoints = append(e.System.Endpoints, &part)
	return &part
}

// redirect points e's calls at the new endpoints to which their callees' visits have moved. A call without a
// server span is redirected too, because assuming the additional dependency is conservative.
func (e *Endpoint) redirect(parts map[*Endpoint]*route, moved map[*visit]bool) {
	e.demand = nil
	for _, v := range e.visits {
		for i, c := range v.calls {
			if part := parts[c.to.endpoint]; part != nil && (c.callee == nil || moved[c.callee]) {
				v.calls[i].to = part
			}
		}
	}
}

// Whole returns the endpoint that one was split from, or itself.
func (e *Endpoint) Whole() *Endpoint { return cmp.Or(e.origin, e) }

// isFallback reports whether s is the fallback of any call. Such a system must not be split, because the
// `fallback` key cannot name an endpoint.
func (in *inference) isFallback(s *System) bool {
	return slices.ContainsFunc(in.serviceEndpoints(), func(e *Endpoint) bool { return slices.ContainsFunc(s.Endpoints, e.fallsBackTo) })
}
