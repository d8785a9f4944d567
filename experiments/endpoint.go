package experiments

import (
	"fmt"

	"nines/nodes/ask"
)

// Branching are options of a system that may have endpoints.
type Branching interface {
	// Endpoints returns the same ones each time; nil if there are none.
	Endpoints(s *Scenario) []*ask.Endpoint
}

// Repeating are options of a system that may make one call several times for a request.
type Repeating interface {
	// Repeats returns the systems that a call reaches, once for each time after the first.
	Repeats() []string
}

// Endpoints returns those of a system, or else those of a system to which it passes requests on.
func (s *Scenario) Endpoints(system string) []*ask.Endpoint {
	if g := s.graph(); g != nil {
		return s.findOffer(system, g.offers).endpoints
	}
	return s.findOffer(system, make(map[string]offer)).endpoints
}

// Endpoint returns the endpoint of a system that has a name; nil if there is none.
func (s *Scenario) Endpoint(system, name string) *ask.Endpoint {
	for _, e := range s.Endpoints(system) {
		if e.Name == name {
			return e
		}
	}
	return nil
}

// EndpointNames returns the names of the endpoints of a system.
func (s *Scenario) EndpointNames(system string) (names []string) {
	for _, e := range s.Endpoints(system) {
		names = append(names, e.Name)
	}
	return names
}

// CheckWays returns an error if one request can lead to more operations of stores than there are
// identities for. The stores would take two of them for one.
func (s *Scenario) CheckWays() error {
	if g := s.graph(); g != nil {
		return g.ways()
	}
	return s.countWays(false)
}

func (s *Scenario) countWays(onlyCircles bool) error {
	w := World{Scenario: s, ways: make(map[string]uint64), unrolled: unrolled{onlyCircles: onlyCircles}}
	for i := range s.Systems {
		if name := s.Systems[i].Name; w.Ways(name) == waysMax {
			return fmt.Errorf("system %q has too many call paths to stores, counting each endpoint and repeated call: at most %d", name, waysMax-1)
		}
	}
	return nil
}
