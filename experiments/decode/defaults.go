package decode

import (
	"slices"
	"strconv"
	"strings"

	"nines/experiments"
	"nines/experiments/document"
	"nines/experiments/internal/course"
	"nines/experiments/internal/scenarios/axes"
)

// note notes the default of a key that was not written, so that it can be
// written out, and returns it. path leads to the map that lacks the key; where it
// is empty, the map inherits from another and the default is noted there.
func (d *decoder) note(s *experiments.Scenario, path, key, text string) *document.Node {
	return d.noteNode(s, path, key, document.NewText(text))
}

// noteNode is note for a text, a list, or an empty map whose keys are noted next.
func (d *decoder) noteNode(s *experiments.Scenario, path, key string, n *document.Node) *document.Node {
	text := n.Text
	if n.Kind != document.Text {
		text = n.String()
	}
	entry := document.NewEntry(path+"."+key, n)
	d.implied[entry.Key.Text] = n
	if part := at(s.Resolved, path); part != nil && (part.Kind == document.Map || part.Kind == document.Null) {
		if setting := [2]string{entry.Key.Text, text}; !d.noted[setting] {
			d.noted[setting] = true
			d.defaults = append(d.defaults, entry)
		}
		s.Resolved = d.fill(s.Resolved, entry)
	}
	return n
}

// fill is Apply for a default whose map exists. Apply would copy the map of all systems for each
// default. fill copies a part of the scenario once, and from then on changes its own copy.
func (d *decoder) fill(tree *document.Node, entry document.Entry) *document.Node {
	path := entry.Key.Text
	entry.Value = copyMaps(entry.Value)
	last := strings.LastIndexByte(path, '.')
	if name, _, _ := strings.Cut(path, "."); !d.copies[tree.Get(name)] {
		root, part := *tree, copyMaps(tree.Get(name))
		root.Entries = slices.Clone(tree.Entries)
		root.Entries[slices.Index(keys(tree), name)].Value = part
		tree, d.copies[part] = &root, true
	}
	into, key := at(tree, path[:last]), path[last+1:]
	if into != nil && into.Kind == document.Null {
		*into = document.Node{Kind: document.Map}
	}
	if into == nil || into.Kind != document.Map {
		return d.Apply(tree, entry)
	}
	if i := slices.IndexFunc(into.Entries, func(e document.Entry) bool { return e.Key.Text == key }); i >= 0 {
		into.Entries[i].Value = entry.Value
	} else {
		into.Entries = append(into.Entries, document.NewEntry(key, entry.Value))
	}
	return tree
}

// copyMaps returns a tree that shares only its texts and lists with another.
func copyMaps(n *document.Node) *document.Node {
	if n.Kind == document.Text || n.Kind == document.List {
		return n
	}
	copied := *n
	copied.Entries = slices.Clone(n.Entries)
	for i, e := range n.Entries {
		copied.Entries[i].Value = copyMaps(e.Value)
	}
	return &copied
}

// withDefaults writes the defaults into the tree that the variants change, so
// that a kept scenario says what was run even if a later version of the program
// has other defaults.
func (d *decoder) withDefaults(tree *document.Node, f *experiments.File) *document.Node {
	for _, entry := range d.defaults {
		if at(tree, entry.Key.Text) == nil && share(f, tree, entry) && d.heritable(f, entry) && !reachedInto(tree, entry) && !d.ofProduct(entry.Key.Text) {
			tree = d.fill(tree, entry)
		}
	}
	if at(tree, "study.replications") == nil {
		replications := document.NewText(strconv.FormatInt(f.Study.Replications, 10))
		tree = d.Apply(tree, document.NewEntry("study.replications", replications))
	}
	return tree
}

// share tells whether a default may be written into the tree that all variants
// change: it must be one to each variant and point that has the part at all. It is
// not where one of them has another kind of system under the name.
func share(f *experiments.File, tree *document.Node, entry document.Entry) bool {
	path := entry.Key.Text
	return at(tree, path[:strings.LastIndexByte(path, '.')]) != nil && common(f, entry) // or only some variants add the part
}

// reachedInto tells whether a variant or an axis changes a key below a default. Written
// out, the default would be a text, which has no keys, and the tree could not be read again.
func reachedInto(tree *document.Node, entry document.Entry) bool {
	if entry.Value.Kind == document.Map {
		return false
	}
	paths := keys(document.NewMap(axes.Written(tree)...))
	variants := at(tree, "study.variants")
	for _, name := range keys(variants) {
		paths = append(paths, keys(variants.Get(name))...)
	}
	return slices.ContainsFunc(paths, func(path string) bool { return strings.HasPrefix(path, entry.Key.Text+".") })
}

// common tells whether no variant or point has another default at a place, or none.
func common(f *experiments.File, entry document.Entry) bool {
	path := entry.Key.Text
	part := path[:strings.LastIndexByte(path, '.')]
	for _, s := range f.Scenarios() {
		value := at(s.Resolved, path)
		isDefault := value != nil && (value.Kind != document.Map || entry.Value.Kind != document.Map) && value.Pos == document.Position{}
		if value == nil && at(s.Resolved, part) != nil || isDefault && !sameText(value, entry.Value) {
			return false
		}
	}
	return true
}

// sameText tells whether two values are printed alike. Most are plain, and need no printing.
func sameText(a, b *document.Node) bool {
	return a.Kind == document.Text && b.Kind == document.Text && a.Text == b.Text || a.String() == b.String()
}

// at returns what a dotted path leads to, or nil.
func at(tree *document.Node, path string) *document.Node { return course.At(tree, path) }
