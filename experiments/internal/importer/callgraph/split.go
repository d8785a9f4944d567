package callgraph

import (
	"cmp"
	"math"
	"slices"

	"nines/sim/words"
)

const (
	vitalLeast    = 0.8  // of an entry's requests; a system that fewer need is far from stopping them
	misjudgedMost = 0.05 // of an entry's requests, by which a scenario may miss the share that need a vital system
	distortedMost = 0.1  // the same for any other system
	unlikely      = 4.6  // the surprise at what chance gives once in a hundred

	splitEndpointsMax = 3 * EndpointsMax // of a service
)

// splitEndpoints keeps what an entry needs if that is decided across services. A gateway may have one
// route for all pages, and send each checkout to one service. So its visits that lead there become an
// endpoint of their own, which the checkout calls.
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

// misjudges tells whether a scenario would be wrong on how many requests of an endpoint need the system.
// It then also combines calls that no request makes together, which lengthens the tail of the latency.
func (n need) misjudges(e *Endpoint) bool {
	if !n.varies(e) || !slices.ContainsFunc(e.demand.uses, func(u use) bool { return n.varies(u.to) }) {
		return false
	}
	var needing float64
	for _, v := range e.visits {
		if !v.failed {
			needing += n.traced(e, v)
		}
	}
	traced, drawn := needing/float64(e.demand.visits), n.of(e)
	tolerated := distortedMost
	if max(traced, drawn) >= vitalLeast {
		tolerated = misjudgedMost
	}
	if math.Abs(traced-drawn) <= tolerated {
		return false
	}
	evidence := surprise(traced, drawn, e.demand.visits)
	return evidence > beyondChance || traced == 1 && evidence > unlikely
}

// addVarying adds the endpoints behind one of which only some requests need the system.
func (n need) addVarying(e *Endpoint, found map[*Endpoint]bool) {
	for _, u := range e.demand.uses {
		if !found[u.to] && n.varies(u.to) {
			found[u.to] = true
			n.addVarying(u.to, found)
		}
	}
}

// split gives the visits of some endpoints that need a system to new endpoints, and sends their callers there.
func (in *inference) split(n need, mixed map[*Endpoint]bool, endpointsMax int) {
	parts, moved := map[*Endpoint]*route{}, map[*visit]bool{}
	for _, e := range in.endpoints() {
		if !mixed[e] {
			continue
		}
		needing := slices.DeleteFunc(slices.Clone(e.visits), func(v *visit) bool { return v.caller == nil || n.traced(e, v) < 0.5 })
		if len(needing) == 0 || len(needing) == len(e.visits) {
			continue
		}
		if len(e.System.Endpoints) >= endpointsMax || in.isFallback(e.System) {
			in.note("Whether %s needs %s depends on the request that has led to it. The scenario leaves that to chance, so it may hide a single point of failure.", e.System.Name, n.system.Name)
			in.Unsplit = words.Once(in.Unsplit, Unsplit{e.System, n.system})
			continue
		}
		in.note("What %s calls depends on the request that has led to it, so some of its endpoints are split, with names that end in what they need.", e.System.Name)
		parts[e] = &route{routeKey: needing[0].route.routeKey, endpoint: e.addPart(n.system, needing)}
		in.Parts = append(in.Parts, parts[e].endpoint)
		for _, v := range needing {
			moved[v] = true
		}
	}
	for e := range parts {
		e.visits = slices.DeleteFunc(e.visits, func(v *visit) bool { return moved[v] })
	}
	for _, e := range in.endpoints() {
		e.redirect(parts, moved)
	}
}

// addPart returns a new endpoint for some visits of one.
func (e *Endpoint) addPart(needed *System, visits []*visit) *Endpoint {
	part := *e
	part.Name, part.visits, part.origin = e.System.freeName(e.Whole().Name+"-with-"+needed.Name), visits, e.Whole()
	e.System.Endpoints = append(e.System.Endpoints, &part)
	return &part
}

// redirect lets the calls of an endpoint follow the visits that have moved. In doubt a call needs more.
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

// isFallback tells whether some call falls back to a system. It could not if that had several endpoints.
func (in *inference) isFallback(s *System) bool {
	return slices.ContainsFunc(in.endpoints(), func(e *Endpoint) bool { return slices.ContainsFunc(s.Endpoints, e.fallsBackTo) })
}
