package service

import (
	"nines/experiments"
	"nines/experiments/internal/verdicts/judge"
	"nines/nodes/ask"
)

var _ judge.Calling = (*options)(nil)

// CallsFor returns the calls that a request may lead to.
func (o *options) CallsFor(s *experiments.Scenario, r judge.Request) (all []judge.Call) {
	route := o.route("")
	if r.Endpoint != nil {
		route = o.route(r.Endpoint.Name)
	}
	for i := range route {
		c, next := &route[i].Options, r
		if next.System = callee(&route[i]); c.meanTimes() == 0 || s.System(next.System) == nil {
			continue
		}
		if verb, endpoint := asks(s, &route[i], []*ask.Verb{r.Verb}); verb != nil {
			next.Verb, next.Endpoint = verb, endpoint
		}
		all = append(all, judge.Call{Request: next, Policies: c.Settings(), Optional: c.optional, Detached: c.detached})
	}
	return all
}
