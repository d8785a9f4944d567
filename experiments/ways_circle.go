package experiments

import (
	"cmp"
	"slices"

	"nines/experiments/internal/scenarios/circles"
)

// A system on a circle cannot give each of its calls identities of its own, because some of them
// lie behind others. So its ways are counted for each name that a request carries. So are those of all
// systems where the sum over their endpoints would be too many. Elsewhere that sum stays, because the
// identities, and so the digests, depend on it.

// unrolled is what a world has found out about these systems.
type unrolled struct {
	carried map[string][]string // see Carried
	ways    map[request]uint64

	onlyCircles bool // the world is there to find out whether that is enough
}

// Carried returns the names of endpoints with which requests can come to such a system.
// The empty name is the first. It returns nil for any other system.
func (w *World) Carried(system string) []string {
	s, u := w.Scenario, &w.unrolled
	if u.carried == nil {
		u.carried, u.ways = make(map[string][]string), make(map[request]uint64)
		if on, everywhere := s.circles(), !u.onlyCircles && s.hasManyWays(); len(on) > 0 || everywhere {
			all := circles.Order(s.entrances(), s.onward)
			slices.SortFunc(all, func(a, b request) int { return cmp.Compare(a.endpoint, b.endpoint) })
			for _, r := range all {
				if on[r.system] != nil || everywhere && s.routes(r.system) {
					u.carried[r.system] = append(u.carried[r.system], r.endpoint)
				}
			}
		}
	}
	return u.carried[system]
}

func (s *Scenario) routes(system string) bool {
	p := s.System(system)
	if p == nil {
		return false
	}
	_, routes := p.Options.(Routing)
	return routes
}

// hasManyWays tells whether the sums over the endpoints of systems are too many.
func (s *Scenario) hasManyWays() bool {
	if g := s.graph(); g != nil && g.manyWays != nil {
		return g.manyWays()
	}
	return s.countWays(true) != nil
}

// EndpointWays is Ways for the requests that carry one name. It is less only where Carried has names.
func (w *World) EndpointWays(system, endpoint string) uint64 {
	if w.Carried(system) == nil {
		return w.Ways(system)
	}
	r := w.Scenario.handled(request{system, endpoint})
	ways, known := w.unrolled.ways[r]
	if known {
		return ways
	}
	w.unrolled.ways[r] = waysMax // of calls that have no end
	hops := w.Scenario.hops(r)
	for i, each := range w.HopWays(system, r.endpoint) {
		ways = min(ways+uint64(max(hops[i].Times, 1))*each, waysMax)
	}
	if w.Scenario.System(system).Kind.Verbs != nil {
		ways = max(ways, 1)
	}
	w.unrolled.ways[r] = ways
	return ways
}

// HopWays returns how many identities each of the Hops of a system needs, each time that it is
// made. They are enough for all requests that the same endpoint handles.
func (w *World) HopWays(system, endpoint string) []uint64 {
	s, names := w.Scenario, []string{endpoint}
	if handler := s.handler(request{system, endpoint}); handler != "" && handler == s.handler(request{system, ""}) {
		for _, name := range w.Carried(system) {
			if s.handler(request{system, name}) == handler {
				names = append(names, name)
			}
		}
	}
	ways := make([]uint64, len(s.hops(request{system, endpoint})))
	for _, name := range names {
		for i, h := range s.hops(request{system, name}) {
			for _, r := range h.requests() {
				ways[i] = max(ways[i], w.EndpointWays(r.system, r.endpoint))
			}
		}
	}
	return ways
}
