package service

import (
	"slices"

	"nines/experiments"
	"nines/experiments/internal/vocabulary/fates"
	"nines/nodes/ask"
)

var _ fates.Calling = (*options)(nil)

// CallsFor returns the calls that a request may lead to.
func (o *options) CallsFor(s *experiments.Scenario, r fates.Request) (all []fates.Call) {
	route := o.route("")
	if r.Endpoint != nil {
		route = o.route(r.Endpoint.Name)
	}
	// A verb that is not the service's own comes from a caller. A call is forwarded for it only if
	// that holds for all of the service's own, as in a run.
	incoming := s.Verbs(r.System)
	if slices.Contains(incoming, r.Verb) {
		incoming = []*ask.Verb{r.Verb}
	}
	for i := range route {
		c, next := &route[i].Options, r
		if next.System = callee(&route[i]); c.meanTimes() == 0 || s.System(next.System) == nil {
			continue
		}
		verb, endpoint := asks(s, &route[i], incoming)
		if verb != nil {
			next.Verb, next.Endpoint = verb, endpoint
		} else {
			next.Verb = s.Forwarded(next.System, r.Verb)
		}
		all = append(all, fates.Call{Request: next, Policies: c.Settings(), Optional: c.optional, Detached: c.detached})
	}
	return all
}
