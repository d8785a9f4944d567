package axes

import (
	"slices"

	"nines/experiments"
	"nines/experiments/document"
	"nines/experiments/internal/scenarios/yamledit"
)

// Key is the key of a variant's own axes. All its other keys are paths into the scenario.
const Key = "axes"

// Changes returns what a variant changes in the scenario: its entries without its axes.
func Changes(variant *document.Node) []document.Entry {
	if variant == nil {
		return nil
	}
	return slices.DeleteFunc(slices.Clone(variant.Entries), func(e document.Entry) bool { return e.Key.Text == Key })
}

// Places returns the paths to the maps of axes in a scenario: that of the study, then those of its variants.
func Places(tree *document.Node) (paths [][]string) {
	study := tree.Get("study")
	if study.Get(Key) != nil {
		paths = append(paths, []string{"study", Key})
	}
	if variants := study.Get("variants"); variants != nil {
		for _, v := range variants.Entries {
			if v.Value.Get(Key) != nil {
				paths = append(paths, []string{"study", "variants", v.Key.Text, Key})
			}
		}
	}
	return paths
}

// Written returns the axes of the study and of its variants, each a path with its values. A path
// may occur several times.
func Written(tree *document.Node) (all []document.Entry) {
	for _, path := range Places(tree) {
		all = append(all, yamledit.At(tree, path...).Entries...)
	}
	return all
}

// Without returns a scenario that has no axes, and no rules about them.
func Without(tree *document.Node) *document.Node {
	for _, path := range append(Places(tree), []string{"study", "lockstep"}, []string{"study", "skip"}, []string{"study", "only"}) {
		tree = yamledit.With(tree, path, nil)
	}
	return tree
}

// Applied returns the coordinates of a point without those of the axes that its variant lacks.
func Applied(coordinates []experiments.Setting) []experiments.Setting {
	return slices.DeleteFunc(slices.Clone(coordinates), func(s experiments.Setting) bool { return s.Text == "" })
}
