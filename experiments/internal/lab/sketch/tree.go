package sketch

import (
	"slices"

	"nines/experiments/document"
	"nines/experiments/internal/course"
	"nines/experiments/internal/scenarios/yamledit"
)

// These helpers take nil for a key that is not there.

func text(n *document.Node) string {
	if n == nil {
		return ""
	}
	return n.Text
}

func itemsOf(n *document.Node) []*document.Node {
	if n == nil {
		return nil
	} else if n.Kind == document.Text {
		return []*document.Node{n}
	}
	return n.Items
}

func keys(n *document.Node) []string { return course.Keys(n) }

func entry(key, value string) document.Entry { return document.NewEntry(key, document.NewText(value)) }

// sections are the keys of a file in the order in which they are written.
var sections = slices.Concat([]string{"title"}, course.Changeable, []string{"expect", "study"})

// with gives some keys a value; nil removes the last of them. A section is there only while it has something.
func with(tree, value *document.Node, path ...string) *document.Node {
	if value == nil && yamledit.At(tree, path...) == nil {
		return tree
	}
	if rank := slices.Index(sections, path[0]); tree.Get(path[0]) == nil && rank >= 0 {
		at := 0
		for i, key := range keys(tree) {
			if slices.Contains(sections[:rank], key) {
				at = i + 1
			}
		}
		tree = document.NewMap(slices.Insert(slices.Clone(tree.Entries), at, document.NewEntry(path[0], document.NewMap()))...)
	}
	tree = yamledit.With(tree, path, value)
	if section := tree.Get(path[0]); section != nil && section.Kind != document.Text && len(section.Entries)+len(section.Items) == 0 {
		return yamledit.With(tree, path[:1], nil)
	}
	return tree
}

// mapEntries returns a map whose entries are changed. One whose value becomes nil is left out.
func mapEntries(n *document.Node, change func(key string, value *document.Node) (string, *document.Node)) *document.Node {
	if n == nil || n.Kind != document.Map {
		return n
	}
	changed := document.NewMap()
	for _, e := range n.Entries {
		if key, value := change(e.Key.Text, e.Value); value != nil {
			changed.Entries = append(changed.Entries, document.NewEntry(key, value))
		}
	}
	return changed
}

// same tells whether two trees say the same. From some depth on the order of keys counts too: the
// calls of a service are made in their order, and the first site of a store has its primary.
func same(a, b *document.Node, orderedFrom int) bool {
	switch {
	case a == nil || b == nil:
		return a == b
	case orderedFrom == 0 || a.Kind != document.Map || b.Kind != document.Map:
		return a.String() == b.String()
	}
	return len(a.Entries) == len(b.Entries) && !slices.ContainsFunc(a.Entries, func(e document.Entry) bool {
		return !same(e.Value, b.Get(e.Key.Text), orderedFrom-1)
	})
}

// keyDepth is that of a key of a part, as in systems.db.replicas.
const keyDepth = 3

// sameDesign also minds the order of the sites, in which a number of machines is dealt out.
func sameDesign(a, b *document.Node) bool {
	return same(a, b, keyDepth) && same(a.Get("sites"), b.Get("sites"), 0)
}

// patch returns the map that turns one tree into another when it is laid over it.
func patch(from, to *document.Node) *document.Node {
	if from == nil || from.Kind != document.Map || to.Kind != document.Map {
		return to
	}
	p := document.NewMap()
	for _, e := range to.Entries {
		if before := from.Get(e.Key.Text); !yamledit.Equal(before, e.Value) {
			p.Entries = append(p.Entries, document.NewEntry(e.Key.Text, patch(before, e.Value)))
		}
	}
	for _, key := range keys(from) {
		if to.Get(key) == nil {
			p.Entries = append(p.Entries, document.NewEntry(key, &document.Node{Kind: document.Null}))
		}
	}
	return p
}

// patched returns a tree with a patch laid over it; nil if the patch removes a key that is not there.
func patched(tree, p *document.Node) *document.Node {
	r := new(document.Reader)
	if tree = r.Apply(document.NewMap(document.NewEntry("tree", tree)), document.NewEntry("tree", p)); r.Err() != nil {
		return nil
	}
	return tree.Get("tree")
}

// overlay returns the entries of a variant that turn a base into a design, each with a path to
// a key of a part. path has the keys that lead to both trees.
func overlay(base, design *document.Node, path ...string) (all []document.Entry) {
	switch at := dotted(path); {
	case len(path) > 0 && at != "sites" && same(base, design, keyDepth-len(path)):
		return nil
	case design == nil:
		return []document.Entry{document.NewEntry(at, &document.Node{Kind: document.Null})}
	case at == "sites" && base != nil && !same(patched(base, patch(base, design)), design, 0):
		return append(overlay(base, nil, at), overlay(document.NewMap(), design, at)...)
	case len(path) < keyDepth && base != nil && base.Kind == document.Map && design.Kind == document.Map:
		for _, key := range slices.Concat(keys(design), slices.DeleteFunc(keys(base), func(key string) bool { return design.Get(key) != nil })) {
			all = append(all, overlay(base.Get(key), design.Get(key), append(slices.Clip(path), key)...)...)
		}
		return all
	case base == nil || same(patched(base, patch(base, design)), design, 0):
		return []document.Entry{document.NewEntry(at, patch(base, design))}
	}
	// A patch cannot change the order of keys, so the map is removed first. No path may be there twice.
	last := len(path) - 1
	return []document.Entry{
		document.NewEntry(dotted(path), &document.Node{Kind: document.Null}),
		document.NewEntry(dotted(path[:last]), document.NewMap(document.NewEntry(path[last], design))),
	}
}

// inheriting are the sections whose parts can be like others.
var inheriting = []string{"systems", "load"}

// unfold writes out what the parts of a design inherit.
func unfold(tree *document.Node) *document.Node {
	for _, section := range inheriting {
		tree = with(tree, new(document.Reader).Inherit(tree.Get(section), "like"), section)
	}
	return tree
}

// fold is the reverse of unfold, for a design that was changed in between. Each part stays like
// the one that it was like, if a patch can make up for the differences.
func fold(unfolded, before *document.Node) *document.Node {
	tree := unfolded
	for _, section := range inheriting {
		for _, e := range yamledit.Entries(unfolded.Get(section)) {
			own := before.Get(section).Get(e.Key.Text)
			model := unfolded.Get(section).Get(text(own.Get("like")))
			if model == nil {
				continue
			}
			for _, p := range []*document.Node{yamledit.With(own, []string{"like"}, nil), patch(model, e.Value)} {
				if same(patched(model, p), e.Value, 1) {
					folded := document.NewMap(slices.Insert(slices.Clone(p.Entries), 0, document.NewEntry("like", own.Get("like")))...)
					tree = with(tree, folded, section, e.Key.Text)
					break
				}
			}
		}
	}
	return tree
}
