package run

import (
	"fmt"

	"nines/experiments"
)

// thinLoad is said with a share that depends on how often the clients of a load ask.
const thinLoad = "most failures of %s are a client's first request after a fault, so the share depends on how often clients ask: " +
	"compare a probe (users: 1, open: 1/s)"

// contactsMin is how many first requests must have failed before anything is said.
const contactsMin = 5

// remark adds what must be known of the i-th measure.
func (m *Metric) remark(s *experiments.Scenario, runs []Run, i int) {
	if remark := m.Expression.Remark(s); remark != "" {
		m.Interval = m.Interval.With(m.Interval.How().Noted(remark))
	}
	if m.thin(s, runs, i) {
		m.Thin = fmt.Sprintf(thinLoad, m.Expression.Args["load"])
		m.Interval = m.Interval.With(m.Interval.How().Noted(m.Thin))
	}
}

// thin tells whether most failures are those of clients that meet a failed machine for
// the first time, and are served once they have turned to another one: their first
// requests after a fault fail at least four times as often as later ones.
func (m *Metric) thin(s *experiments.Scenario, runs []Run, i int) bool {
	series := s.Contacts(m.Expression)
	if series < 0 {
		return false
	}
	var first, later experiments.Sample
	failures := int64(0)
	for _, r := range runs {
		if r.Series == nil {
			continue
		}
		q := r.Quantities[i]
		failures += q.Den - q.Num
		for _, sample := range r.Series[series] {
			group := &first
			if sample.X == experiments.LaterContacts {
				group = &later
			}
			group.Num, group.Den = group.Num+sample.Num, group.Den+sample.Den
		}
	}
	share := func(failed, of int64) float64 { return float64(failed) / float64(max(of, 1)) }
	return first.Num >= contactsMin && 2*first.Num > failures &&
		share(first.Num, first.Den) >= 4*share(later.Num+1, later.Den) // one more, in case there were few
}
