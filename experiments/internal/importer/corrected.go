package importer

import (
	"slices"
	"strings"

	"nines/experiments/document"
	"nines/experiments/internal/scenarios/yamledit"
)

// corrected lists the values of the user's corrections, however their paths are written.
// The import keeps what they refer to, even where it would leave it out by itself.
type corrected []correction

type correction struct {
	path  []string
	value *document.Node // no map, unless it is empty
}

func listCorrections(n *document.Node, above ...string) (all corrected) {
	for _, e := range yamledit.Entries(n) {
		path := slices.Concat(above, strings.Split(e.Key.Text, "."))
		if len(e.Value.Entries) == 0 {
			all = append(all, correction{path, e.Value})
		}
		all = append(all, listCorrections(e.Value, path...)...)
	}
	return all
}

// names tells whether a correction is about a system or its load, or calls it.
func (c corrected) names(system string) bool {
	return slices.ContainsFunc(c, func(one correction) bool {
		return slices.Contains(one.path, system) && one.path[0] == "systems" || slices.Contains(one.path, system+loadSuffix) || one.value.Text == system
	})
}

func (c corrected) changesLoad(name string) bool {
	return slices.ContainsFunc(c, func(one correction) bool { return len(one.path) > 1 && one.path[0] == "load" && one.path[1] == name })
}

// withClosedGaps returns a tree that has each missing call which a correction removes. So an answer
// stays valid when the files come to tell it themselves.
func (c corrected) withClosedGaps(tree *document.Node) *document.Node {
	for _, one := range c {
		closesGap := len(one.path) > 2 && one.path[0] == "systems" && one.path[2] == missingKey && one.value.Kind == document.Null
		if closesGap && yamledit.At(tree, one.path[:2]...) != nil && yamledit.At(tree, one.path...) == nil {
			tree = yamledit.With(tree, one.path, document.NewMap())
		}
	}
	return tree
}
