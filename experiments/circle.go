package experiments

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"nines/experiments/internal/scenarios/circles"
)

// Routing are the options of a system that may be on a circle of systems, as in a → b → a.
// Such calls end if no request comes back to the same endpoint.
type Routing interface {
	// Hops returns all calls that a request can lead to. endpoint is the name that the request
	// carries. It may be empty, or that of an endpoint of another system.
	Hops(s *Scenario, endpoint string) []Hop
}

// Hop is a call that a system makes for a request.
type Hop struct {
	Key      string // where it stands among the keys of the system, such as calls.db
	System   string // that is called
	Fallback string // the system that stands in; may be empty
	Endpoint string // the name that the call carries; may be empty
	Times    int64  // 0 is 1
}

// request is a system with the name that it is asked for.
type request struct{ system, endpoint string }

// hops is Hops for any system. One that does not say is taken to pass the name on to all that it uses.
func (s *Scenario) hops(r request) (all []Hop) {
	p := s.System(r.system)
	if p == nil {
		return nil
	}
	if routing, ok := p.Options.(Routing); ok {
		return routing.Hops(s, r.endpoint)
	}
	for _, used := range p.Uses() {
		all = append(all, Hop{Key: "calls." + used, System: used, Endpoint: r.endpoint})
	}
	return all
}

func (h Hop) requests() []request {
	if h.Fallback == "" {
		return []request{{h.System, h.Endpoint}}
	}
	return []request{{h.System, h.Endpoint}, {h.Fallback, h.Endpoint}}
}

func (s *Scenario) onward(r request) (next []request) {
	for _, h := range s.hops(r) {
		next = append(next, h.requests()...)
	}
	return next
}

// entrances returns all that can be asked for from outside. A probe may name no endpoint.
func (s *Scenario) entrances() (all []request) {
	for _, p := range s.Systems {
		for _, name := range append(s.EndpointNames(p.Name), "") {
			all = append(all, request{p.Name, name})
		}
	}
	for i := range s.Loads {
		if l := &s.Loads[i]; l.Policies.Backup != "" {
			for _, name := range s.EndpointNames(l.Calls) {
				all = append(all, request{l.Policies.Backup, name})
			}
		}
	}
	return all
}

// handler returns the endpoint that handles a request; empty if its system has none of its own.
func (s *Scenario) handler(r request) string {
	p := s.System(r.system)
	if p == nil {
		return ""
	}
	if b, ok := p.Options.(Branching); ok && len(b.Endpoints(s)) > 0 {
		return cmp.Or(s.Endpoint(r.system, r.endpoint), b.Endpoints(s)[0]).Name
	}
	return ""
}

// handled returns a request under the name of its handler, if it has one.
func (s *Scenario) handled(r request) request {
	return request{r.system, cmp.Or(s.handler(r), r.endpoint)}
}

func (s *Scenario) uses(system string) []string {
	if p := s.System(system); p != nil {
		return p.Uses()
	}
	return nil
}

// circles returns, for each system that is on a circle, all that are on one with it.
func (s *Scenario) circles() map[string][]string {
	if g := s.graph(); g != nil {
		return g.circles
	}
	return s.findCircles()
}

func (s *Scenario) findCircles() map[string][]string {
	all := make(map[string][]string)
	for _, set := range circles.Of(s.Parts(), s.uses) {
		for _, system := range set {
			all[system] = set
		}
	}
	return all
}

// CheckCircles reports calls that have no end, and circles through a system that is not Routing.
// It returns the systems that are concerned.
func (s *Scenario) CheckCircles(report func(system, key string, err error)) (wrong map[string]bool) {
	on := s.circles()
	if len(on) == 0 {
		return nil
	}
	wrong = make(map[string]bool)
	for _, p := range s.Systems {
		if _, routes := p.Options.(Routing); routes || on[p.Name] == nil || wrong[p.Name] {
			continue
		}
		path := circles.Through(p.Name, s.uses)
		report(p.Name, "calls."+path[1], fmt.Errorf("system %q calls itself (%s): a system of kind %s cannot be part of a call cycle", p.Name, strings.Join(path, " → "), p.Kind.Kind))
		for _, system := range on[p.Name] {
			wrong[system] = true
		}
	}
	place := func(r request) int {
		return slices.IndexFunc(s.Systems, func(p Placed) bool { return p.Name == r.system })
	}
	refuse := func(next func(request) []request, why string) {
		for _, set := range circles.Of(s.entrances(), next) {
			// The call that leads back stands in the last system of the file.
			if last := slices.MaxFunc(set, func(a, b request) int { return place(a) - place(b) }); !wrong[last.system] {
				key, err := s.circleError(circles.Through(last, next), why)
				report(last.system, key, err)
			}
			for _, r := range set {
				wrong[r.system] = true
			}
		}
	}
	if refuse(s.onward, "these calls would never end"); len(wrong) == 0 {
		refuse(s.onwardByHandler(), "a call must not lead back to its own endpoint, so name the endpoint of each call with `do`")
	}
	return wrong
}

// onwardByHandler is onward if all requests that one endpoint handles are the same, as they are
// for their identities. The first endpoint gets requests with several names.
func (s *Scenario) onwardByHandler() func(request) []request {
	alike := make(map[request][]request)
	for _, r := range circles.Order(s.entrances(), s.onward) {
		alike[s.handled(r)] = append(alike[s.handled(r)], r)
	}
	return func(r request) (next []request) {
		for _, to := range s.onward(r) {
			next = append(next, alike[s.handled(to)]...)
		}
		return next
	}
}

// circleError returns the error of a circle of requests, and the key of its first call.
func (s *Scenario) circleError(path []request, why string) (key string, err error) {
	var names []string
	hint := ""
	for _, r := range path {
		handler := s.handler(r)
		if handler != "" && handler != r.endpoint {
			hint = fmt.Sprintf("; a request that names no endpoint of %q goes to its first endpoint", r.system)
		}
		names = append(names, strings.TrimSuffix(r.system+"."+handler, "."))
	}
	hops := s.hops(path[0])
	second := func(r request) bool { return s.handled(r) == s.handled(path[1]) }
	first := hops[slices.IndexFunc(hops, func(h Hop) bool { return slices.ContainsFunc(h.requests(), second) })]
	if key = first.Key; first.System != path[1].system {
		key += ".fallback"
	}
	return key, fmt.Errorf("system %q calls itself (%s): %s%s", path[0].system, strings.Join(names, " → "), why, hint)
}
