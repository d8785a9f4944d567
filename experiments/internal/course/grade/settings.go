package grade

import (
	"slices"
	"strings"

	"nines/experiments"
	"nines/experiments/document"
	"nines/experiments/internal/course"
	"nines/experiments/internal/vocabulary/product"
)

// alike spells the settings of products in one way, in the rules of a challenge and in some trees.
// Each value is then in the unit of its setting, and stands at the path by which a rule names it.
func alike(c *course.Challenge, file *experiments.File, reg *experiments.Registry, trees ...**document.Node) {
	for _, system := range file.Variants[0].Systems {
		definition := file.Tree.Get("products").Get(system.Product)
		if definition == nil {
			continue
		}
		p, path := product.Read(new(document.Reader), reg, system.Product, definition), "systems."+system.Name+".settings"
		ruled := make(map[*product.Setting][]string)
		for i, rule := range c.Rules {
			if name, ok := strings.CutPrefix(rule.Path, path+"."); ok && p.At(name) != nil {
				c.Rules[i], ruled[p.At(name)] = rule.Respelled(p.At(name).InUnit), strings.Split(name, ".")
			}
		}
		for _, tree := range trees {
			if all := p.Written(course.At(*tree, path)); all != nil {
				*tree = course.With(*tree, path, product.Fold(moved(all, ruled)))
			}
		}
	}
}

// moved returns settings in their units, and at the paths of their rules. A value that another one
// overrides is left out there, so that the rule judges the one that counts.
func moved(all []product.Written, ruled map[*product.Setting][]string) (kept []product.Written) {
	for _, w := range all {
		if path := ruled[w.Setting]; path != nil {
			if slices.ContainsFunc(all, func(o product.Written) bool { return o.Overrides(w) }) {
				continue
			}
			w.Path = path
		}
		if w.Setting != nil && w.Value.Kind == document.Text {
			w.Value = &document.Node{Kind: document.Text, Text: w.Setting.InUnit(w.Value.Text), Pos: w.Value.Pos}
		}
		kept = append(kept, w)
	}
	return kept
}
