package decode

import (
	"slices"
	"strings"

	"nines/experiments"
	"nines/experiments/document"
	"nines/experiments/internal/vocabulary/fates"
	"nines/sim/words"
)

// followWork measures the fulfilled share of each load whose yield can hide unfinished work. That
// does not depend on measure.report, because a short list must not hide it either. A program's own
// measure of that name is not meant.
func (d *decoder) followWork(s *experiments.Scenario) {
	followIntoStores(s)
	// Lost writes cost nothing where the usual measures count them. A list that names lost shows them itself.
	countsLosses := s.Asked == nil && len(s.Faults) > 0 && slices.ContainsFunc(fates.Stores(s), func(lost experiments.Expression) bool {
		return lost.Measure.Histories && slices.ContainsFunc(s.Measures, func(e experiments.Expression) bool { return e.Text == lost.Text })
	})
	hides := false
	for i := 0; i < len(s.Loads) && d.complete(s); i++ {
		l := &s.Loads[i]
		if len(l.Script) > 0 || l.Flood || !countsLosses && !fates.Differs(s, l.Name) {
			continue
		}
		if e, err := d.expression(s, "fulfilled("+l.Name+")"); err == nil && fates.IsFulfilled(e) {
			if yield, err := d.expression(s, "yield("+l.Name+")"); err == nil { // to hold it against
				s.AddMeasure(yield)
			}
			s.AddMeasure(e)
			hides = hides || fates.Differs(s, l.Name)
		}
	}
	if hides {
		d.drawFulfilled(s)
	}
}

// drawFulfilled adds a time line to the usual one, unless a stored folder lacks its series. It comes
// last, so that the files of the other figures have the same names with it and without it.
func (d *decoder) drawFulfilled(s *experiments.Scenario) {
	if d.stored != nil && !slices.ContainsFunc(d.stored.Series, func(name string) bool { return strings.HasPrefix(name, "fulfilled(") }) {
		return
	}
	i := slices.IndexFunc(d.drawn, func(k *sketch) bool { return k.usual && k.Kind == experiments.FigureTimeline })
	if i < 0 {
		return
	}
	k := d.drawn[len(d.drawn)-1]
	if k.y != nil { // no earlier variant has added it
		added := *d.drawn[i]
		added.y, added.Y = nil, nil
		k, d.drawn = &added, append(d.drawn, &added)
	}
	d.drawAll(s, k, document.NewText("fulfilled"), &k.Y)
}

// followIntoStores has a run keep its histories if the scenario names the fulfilled share, so that
// a write which a store loses counts. A long run does so only where a verdict may depend on it.
// Otherwise it says what it has left out.
func followIntoStores(s *experiments.Scenario) {
	i := slices.IndexFunc(s.Measures, fates.IsFulfilled)
	stores := fates.Stores(s)
	if i < 0 || stores == nil || s.KeepsHistories() {
		return
	}
	expected := slices.ContainsFunc(s.Expectations, func(x experiments.Expectation) bool { return fates.IsFulfilled(x.Expression) })
	if s.Long() && (!expected || len(s.Faults) == 0 || s.Operations() > experiments.KeptMax) {
		for _, lost := range stores {
			s.LeftOut = words.Once(s.LeftOut, lost.Text)
		}
		return
	}
	m := *s.Measures[i].Measure
	m.Histories, m.Compact, m.ByKeys = true, true, true
	s.Measures[i].Measure = &m
}
