package page

import (
	"slices"

	"nines/experiments/internal/present/architecture"
	"nines/experiments/run"
	"nines/sim/words"
)

// designsMax is how many architectures are drawn side by side.
const designsMax = 12

// designs are the architectures of variants that differ. No failure is marked in them, because a
// picture without marks beside one with marks would look like the better design.
type designs struct {
	Drawn   []design
	Caption []string // sentences, for all of them
}

// design is an architecture, and the variants that have it.
type design struct {
	Variants []string
	Figure
}

// compareDesigns adds the architecture of each variant, unless all are equal. In a sweep, the first
// point of a variant stands for it.
func (p *Page) compareDesigns(r *run.Result) {
	variants := firstPoints(r)
	if r.File.Unrepeatable != nil || len(variants) < 2 {
		return
	}
	var d designs
	var leftOut []string
	hasBalancers := false
	for _, v := range variants {
		if !architecture.Drawable(v.Scenario) {
			leftOut = append(leftOut, v.Scenario.Name)
			continue
		}
		g := architecture.Of(v.Scenario, nil)
		content := g.String()
		switch i := slices.IndexFunc(d.Drawn, func(other design) bool { return other.Alt == content }); {
		case i >= 0:
			d.Drawn[i].Variants = append(d.Drawn[i].Variants, v.Scenario.Name)
		case len(d.Drawn) == designsMax:
			leftOut = append(leftOut, v.Scenario.Name)
		default:
			d.Drawn = append(d.Drawn, design{[]string{v.Scenario.Name}, Figure{Alt: content, SVG: g.Wide(), Narrow: g.Narrow()}})
			hasBalancers = hasBalancers || g.Balancers()
		}
	}
	hasAxes, allEqual := len(variants) < len(r.Variants), len(d.Drawn) == 1 && leftOut == nil
	if allEqual && !hasAxes {
		p.Architecture.Title += " All variants have these systems and machines."
	}
	if allEqual || d.Drawn == nil {
		return
	}
	d.Caption = []string{"Who calls whom.", legend(hasBalancers) + "."}
	if hasAxes {
		d.Caption = append(d.Caption, "Each variant is drawn in its first configuration.")
	}
	if leftOut != nil {
		d.Caption = append(d.Caption, "There is no room to draw "+words.List(words.Quoted(leftOut), "and")+".")
	}
	p.designs = &d
}

func firstPoints(r *run.Result) (first []*run.Variant) {
	for i := range r.Variants {
		v := &r.Variants[i]
		if !slices.ContainsFunc(first, func(other *run.Variant) bool { return other.Scenario.Name == v.Scenario.Name }) {
			first = append(first, v)
		}
	}
	return first
}
