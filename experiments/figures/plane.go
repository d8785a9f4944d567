package figures

import (
	"maps"
	"slices"
	"strconv"
	"strings"

	"nines/experiments"
	"nines/experiments/internal/present/chart"
	"nines/plots"
	"nines/sim/words"
)

// phase is a part of a run, as the arguments of measures name it.
type phase string

const (
	before phase = "before "
	during phase = "during "
)

// planes draws who is served against who is told the truth, before a fault and
// during it.
func (p *picture) planes() {
	for _, f := range p.facets(p.By) {
		against := p.undated(p.Against, f.points)
		for i, y := range p.undated(p.Y, f.points) {
			if len(against) > 0 {
				p.plane(f, y, against[min(i, len(against)-1)])
			}
		}
	}
}

// undated returns the measures of a plane without the phase that they are of.
func (p *picture) undated(texts []string, points []int) (all []experiments.Expression) {
	for _, m := range p.expressions(texts, points) {
		m.Text = strings.TrimSuffix(m.Text, ")")
		m.Text = strings.TrimSuffix(strings.TrimSuffix(m.Text, m.Args["when"]), ", ") + ")"
		m.Args = maps.Clone(m.Args)
		delete(m.Args, "when")
		if !slices.ContainsFunc(all, func(other experiments.Expression) bool { return other.Text == m.Text }) {
			all = append(all, m)
		}
	}
	return all
}

// within returns the text of a measure in a phase.
func (p *picture) within(m experiments.Expression, when phase) string {
	return strings.TrimSuffix(m.Text, ")") + ", " + string(when) + p.Fault + ")"
}

// plane draws one sheet.
func (p *picture) plane(f facet, yield, wrong experiments.Expression) {
	s := sheet{facet: f, measures: []experiments.Expression{yield, wrong}, runs: p.Replications}
	served, untrue := p.headline([]experiments.Expression{yield}), p.headline([]experiments.Expression{wrong})
	s.title = p.say("Effect of {1} on {2} and {3}", p.style.Fault(p.Fault), chart.MidSentence(served), chart.MidSentence(untrue))
	var arrows []plots.Arrow
	var silent, spared []string
	for _, point := range f.points {
		start, _, ok := p.position(&s, point, yield, wrong, before)
		end, isSilent, struck := p.position(&s, point, yield, wrong, during)
		arrow := plots.Arrow{Name: p.line(point, nil, yield, []experiments.Expression{yield}), Before: start, During: end}
		if !ok || !struck {
			spared = append(spared, arrow.Name)
			continue
		}
		arrows, s.lines = append(arrows, arrow), append(s.lines, arrow.Name)
		if isSilent {
			silent = append(silent, arrow.Name)
		}
	}
	if len(arrows) == 0 {
		return
	}
	if len(silent) > 0 {
		s.caption = append(s.caption, strings.Join(words.Quoted(silent), ", ")+" returned no responses, so none was wrong.")
	}
	if len(spared) > 0 {
		s.caption = append(s.caption, "Nothing was measured during "+strconv.Quote(p.Fault)+" in "+strings.Join(words.Quoted(spared), ", ")+".")
	}
	figure := plots.Plane{Arrows: arrows, Before: string(before) + p.Fault, During: string(during) + p.Fault, Yield: yield.Label(), Wrong: wrong.Measure.Name}
	figure.Legend.Names = map[string]string{
		figure.Yield:  served,
		figure.Before: p.style.Rename(p.say("before {1}", p.style.Fault(p.Fault))),
		figure.During: p.style.Rename(p.say("during {1}", p.style.Fault(p.Fault))),
	}
	figure.Title, figure.Caption, figure.Provenance = p.heading(s)
	p.add(s, figure)
}

// position returns where a point is in a phase; ok is false if it has no such
// phase. Where nobody is answered there is no share of wrong answers: nothing
// wrong is said, then.
func (p *picture) position(s *sheet, point int, yield, wrong experiments.Expression, when phase) (at plots.Position, isSilent, ok bool) {
	served, ok := p.artist.Variants[point].Metric(p.within(yield, when))
	if !ok {
		return at, false, false
	}
	at.Yield = estimate(served.Interval, experiments.Share, 1)
	s.methods = append(s.methods, served.Interval.How())
	told, isTold := p.artist.Variants[point].Metric(p.within(wrong, when))
	if !isTold {
		at.Consistency = plots.Estimate{Value: 1, Low: 1, High: 1, N: int(served.Interval.N)}
		return at, true, served.Interval.Value == 0
	}
	at.Consistency = estimate(told.Interval.Complement(), experiments.Share, 1)
	s.methods = append(s.methods, told.Interval.How())
	return at, false, true
}
