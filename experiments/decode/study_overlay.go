package decode

import (
	"slices"
	"strings"

	"nines/experiments/document"
)

// overlayStudy applies a change below the key study. A variant is itself a list of changes, so a ~ inside
// one has two meanings. If the variant already has that key, the ~ removes it from the variant.
// Otherwise the variant keeps the ~, and removes the key from the scenario, as it does in a file.
func (d *decoder) overlayStudy(tree *document.Node, change document.Entry) *document.Node {
	// Apply consumes every ~, so those to keep pass through it as texts.
	var kept []*document.Node
	var protect func(path []string, old, value *document.Node) *document.Node
	protect = func(path []string, old, value *document.Node) *document.Node {
		inVariant := len(path) > 3 && path[1] == "variants" // study.variants.NAME.KEY
		isRemoval := value.Kind == document.Null && old == nil
		if inVariant && isRemoval {
			standIn := *value
			standIn.Kind = document.Text
			kept = append(kept, &standIn)
			return &standIn
		}
		if value.Kind != document.Map {
			return value
		}
		copied := *value
		copied.Entries = slices.Clone(value.Entries)
		for i, e := range value.Entries {
			copied.Entries[i].Value = protect(append(path, e.Key.Text), old.Get(e.Key.Text), e.Value)
		}
		return &copied
	}
	change.Value = protect(strings.Split(change.Key.Text, "."), at(tree, change.Key.Text), change.Value)
	tree = d.Apply(tree, change)
	for _, standIn := range kept {
		standIn.Kind = document.Null
	}
	return tree
}
