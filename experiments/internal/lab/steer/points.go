package steer

import (
	"slices"

	"nines/experiments"
	"nines/experiments/document"
	"nines/experiments/internal/scenarios/axes"
)

// skipping lets drafts leave out the points of the study that they do not fit. Axes come after
// variants, so nothing else can keep a line from a point.
func (d *actionWriter) skipping(drafts []draft, fits func(*experiments.Scenario) bool) []draft {
	if len(d.file.Study.Axes) == 0 {
		return drafts
	}
	for i, one := range drafts {
		rules := d.rules(func(p experiments.Point) bool {
			return slices.Contains(one.changes[0].variants, p.Variant) && (!fits(p.Scenario) || d.at >= p.Scenario.Window.To)
		})
		if old := at(one.tree, "study.skip"); rules != nil {
			if old != nil {
				rules = slices.Concat(old.Items, rules)
			}
			drafts[i].skip = document.NewList(rules...)
		}
	}
	return drafts
}

// rules returns conditions that only some points meet, with as few terms as will do.
func (d *actionWriter) rules(meant func(experiments.Point) bool) (rules []*document.Node) {
	terms := func(p experiments.Point) []experiments.Setting {
		return append([]experiments.Setting{{Path: "variant", Text: p.Variant}}, axes.Applied(p.Coordinates)...)
	}
	meets := func(p experiments.Point, rule []experiments.Setting) bool {
		return !slices.ContainsFunc(rule, func(term experiments.Setting) bool { return !slices.Contains(terms(p), term) })
	}
	others := slices.DeleteFunc(slices.Clone(d.file.Points), meant)
	left := slices.DeleteFunc(slices.Clone(d.file.Points), func(p experiments.Point) bool { return !meant(p) })
	for len(left) > 0 {
		rule := terms(left[0])
		for _, term := range terms(left[0]) {
			wider := slices.DeleteFunc(slices.Clone(rule), func(t experiments.Setting) bool { return t == term })
			if !slices.ContainsFunc(others, func(p experiments.Point) bool { return meets(p, wider) }) {
				rule = wider
			}
		}
		left = slices.DeleteFunc(left, func(p experiments.Point) bool { return meets(p, rule) })
		n := document.NewMap()
		for _, term := range rule {
			n.Entries = append(n.Entries, entry(term.Path, term.Text))
		}
		rules = append(rules, n)
	}
	return rules
}
