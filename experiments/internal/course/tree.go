package course

import (
	"slices"
	"strings"

	"nines/experiments/document"
	"nines/experiments/internal/scenarios/yamledit"
)

// At returns what a dotted path leads to, or nil.
func At(tree *document.Node, path string) *document.Node {
	return yamledit.At(tree, strings.Split(path, ".")...)
}

// Keys returns those of a map, in order.
func Keys(n *document.Node) (names []string) {
	if n != nil {
		for _, entry := range n.Entries {
			names = append(names, entry.Key.Text)
		}
	}
	return names
}

// With returns a tree that has a value at a dotted path, or nothing there if the value is
// nil. Unlike an overlay, it replaces a map as a whole. What is no map on the way becomes one.
func With(tree *document.Node, path string, value *document.Node) *document.Node {
	if value == nil && At(tree, path) == nil {
		return tree
	}
	key, rest, deeper := strings.Cut(path, ".")
	if deeper {
		value = With(tree.Get(key), rest, value)
	}
	changed := document.NewMap()
	if tree != nil && tree.Kind == document.Map {
		changed.Pos, changed.Entries = tree.Pos, slices.Clone(tree.Entries)
	} else if value != nil {
		changed.Pos = value.Pos // an error in the new map needs a place
	}
	switch i := slices.Index(Keys(changed), key); {
	case i < 0:
		changed.Entries = append(changed.Entries, document.Entry{Key: &document.Node{Kind: document.Text, Text: key, Pos: value.Pos}, Value: value})
	case value == nil:
		changed.Entries = slices.Delete(changed.Entries, i, i+1)
	default:
		changed.Entries[i].Value = value
	}
	return changed
}
