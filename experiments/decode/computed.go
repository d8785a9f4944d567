package decode

import (
	"cmp"
	"slices"

	"nines/experiments"
	"nines/experiments/document"
	"nines/experiments/internal/verdicts/caveat"
	"nines/experiments/internal/verdicts/computed"
	"nines/sim/words"
)

// This file narrows a scenario to what its computed systems give. The same file can thus be simulated
// or computed, with one setting changed.

// omissions are the measures and figures that an author has named, and that a computation leaves out.
type omissions struct{ measures, figures []string }

// narrow leaves a computed scenario the measures that its systems give, and those that an expectation
// needs to be undecided about. named are those of its measures that the author has asked for.
func (d *decoder) narrow(s *experiments.Scenario, named []experiments.Expression) {
	isLeftOut := func(e experiments.Expression) bool { return computed.LeavesOut(s, e) }
	for _, e := range named {
		if isLeftOut(e) {
			d.omitted.measures = words.Once(d.omitted.measures, e.Text)
		}
	}
	others := slices.DeleteFunc(slices.Clone(s.Measures), isLeftOut)
	s.Asked, s.Series, s.LeftOut = slices.DeleteFunc(s.Asked, isLeftOut), nil, nil
	s.Measures = slices.Clone(s.Asked)
	if len(s.Asked) == 0 {
		for _, c := range computed.Systems(s) {
			for _, name := range c.Method().Measures {
				d.addComputed(s, name+"("+c.Name+")")
			}
		}
	}
	for _, text := range computed.Beside(s) {
		d.addComputed(s, text)
	}
	for _, e := range others {
		s.AddMeasure(e)
	}
	for i := range s.Expectations {
		e := &s.Expectations[i].Expression
		if isLeftOut(*e) {
			e.Measure = withoutValue(*e)
		}
		s.AddMeasure(*e)
	}
}

// withoutValue returns a copy of e's measure that evaluates to Missing. The original would look for
// systems and loads, which the world of a computed scenario lacks.
func withoutValue(e experiments.Expression) *experiments.Measure {
	m := *e.Measure
	m.Evaluate = func(*experiments.Observation, experiments.Arguments) experiments.Quantity {
		return experiments.Quantity{Unit: e.Unit(), Missing: true}
	}
	return &m
}

func (d *decoder) addComputed(s *experiments.Scenario, text string) {
	e, err := d.expression(s, text)
	if err == nil && computed.Gives(s, e) {
		s.AddMeasure(e)
	}
}

// checkComputed reports the first fault or key of each system that its computation cannot honour.
func (d *decoder) checkComputed(s *experiments.Scenario, tree *document.Node) {
	systems := tree.Get("systems")
	for _, c := range computed.Systems(s) {
		_, refusal := c.Model(s, c.Name)
		switch {
		case refusal == nil:
		case refusal.Fault != "":
			d.Errorf(key(tree.Get("faults"), refusal.Fault), "%w", refusal.Err)
		default:
			d.Errorf(cmp.Or(at(systems, c.Name+"."+refusal.Key), key(systems, c.Name)), "%w", refusal.Err)
		}
	}
}

// computedFigures returns the usual figures of a file with computed variants: each measure against the
// first axis, or side by side.
func computedFigures(f *experiments.File, g *grid) (figures []experiments.Figure) {
	var texts []string
	for _, s := range f.Scenarios() {
		for _, e := range s.Measures {
			if computed.Gives(s, e) {
				texts = words.Once(texts, e.Text)
			}
		}
	}
	if slices.Contains(texts, f.Study.Primary) {
		texts = slices.Insert(slices.DeleteFunc(texts, func(text string) bool { return text == f.Study.Primary }), 0, f.Study.Primary)
	}
	for _, text := range texts {
		for _, path := range g.leading() {
			figures = append(figures, experiments.Figure{Kind: experiments.FigureCurve, X: path, By: "variant", Y: []string{text}})
		}
		if len(g.axes) == 0 && len(f.Variants) > 1 {
			figures = append(figures, experiments.Figure{Kind: experiments.FigureBars, By: "variant", Y: []string{text}})
		}
	}
	return figures
}

// omissionCaveats names all that the computed variants of a file leave out.
func (d *decoder) omissionCaveats(f *experiments.File) caveat.List {
	var loads, systems []string
	setting := ""
	for _, s := range f.Scenarios() {
		if !s.Computed() {
			continue
		}
		setting = computed.Setting(s)
		for _, l := range s.Loads {
			loads = words.Once(loads, l.Name)
		}
		for _, p := range s.Systems {
			if !slices.ContainsFunc(computed.Systems(s), func(c computed.System) bool { return c.Name == p.Name }) {
				systems = words.Once(systems, p.Name)
			}
		}
	}
	return slices.Concat(
		caveat.Of(caveat.WorkloadsNotComputed, loads, setting), caveat.Of(caveat.SystemsNotComputed, systems, setting),
		caveat.Of(caveat.MeasuresNotComputed, d.omitted.measures, setting), caveat.Of(caveat.FiguresNotComputed, d.omitted.figures, setting),
	)
}
