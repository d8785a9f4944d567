package decode

import (
	"slices"

	"nines/experiments"
	"nines/experiments/internal/judge"
	"nines/sim/words"
)

// followWork measures the fulfilled share of each load whose yield can hide unfinished work. That
// does not depend on measure.report, because a short list must not hide it either. A program's own
// measure of that name is not meant.
func (d *decoder) followWork(s *experiments.Scenario) {
	followIntoStores(s)
	// Lost writes cost nothing where the usual measures count them. A list that names lost shows them itself.
	countsLosses := s.Asked == nil && len(s.Faults) > 0 && slices.ContainsFunc(judge.Stores(s), func(lost experiments.Expression) bool {
		return lost.Measure.Histories && slices.ContainsFunc(s.Measures, func(e experiments.Expression) bool { return e.Text == lost.Text })
	})
	for i := 0; i < len(s.Loads) && d.complete(s); i++ {
		l := &s.Loads[i]
		if len(l.Script) > 0 || l.Flood || !countsLosses && !judge.Differs(s, l.Name) {
			continue
		}
		if e, err := d.expression(s, "fulfilled("+l.Name+")"); err == nil && e.Measure.Follow != nil {
			if yield, err := d.expression(s, "yield("+l.Name+")"); err == nil { // to hold it against
				s.AddMeasure(yield)
			}
			s.AddMeasure(e)
		}
	}
}

// followIntoStores has a run keep its histories if the scenario names the fulfilled share, so that
// a write which a store loses counts. A long run cannot, and says so.
func followIntoStores(s *experiments.Scenario) {
	i := slices.IndexFunc(s.Measures, func(e experiments.Expression) bool { return e.Measure.Follow != nil })
	stores := judge.Stores(s)
	if i < 0 || stores == nil || s.KeepsHistories() {
		return
	}
	if s.Long() {
		for _, lost := range stores {
			s.LeftOut = words.Once(s.LeftOut, lost.Text)
		}
		return
	}
	m := *s.Measures[i].Measure
	m.Histories, m.Compact, m.ByKeys = true, true, true
	s.Measures[i].Measure = &m
}
