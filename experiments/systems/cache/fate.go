package cache

import (
	"nines/experiments"
	"nines/experiments/internal/vocabulary/fates"
)

var _ fates.Calling = (*options)(nil)

// CallsFor returns the call of a request that the memory cannot answer.
func (o *options) CallsFor(s *experiments.Scenario, r fates.Request) (all []fates.Call) {
	for i := range o.calls {
		r.System = o.calls[i].Name
		r.Verb = s.Forwarded(r.System, r.Verb)
		all = append(all, fates.Call{Request: r, Policies: o.calls[i].Options.Settings()})
	}
	return all
}
