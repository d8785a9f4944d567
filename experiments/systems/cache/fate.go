package cache

import (
	"nines/experiments"
	"nines/experiments/internal/judge"
)

var _ judge.Calling = (*options)(nil)

// CallsFor returns the call of a request that the memory cannot answer.
func (o *options) CallsFor(s *experiments.Scenario, r judge.Request) (all []judge.Call) {
	for i := range o.calls {
		r.System = o.calls[i].Name
		r.Verb = s.Forwarded(r.System, r.Verb)
		all = append(all, judge.Call{Request: r, Policies: o.calls[i].Options.Settings()})
	}
	return all
}
