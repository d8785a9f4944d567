package sketch

import (
	"errors"
	"slices"
	"strings"

	"nines/experiments"
	"nines/experiments/decode"
	"nines/experiments/document"
	"nines/experiments/internal/course"
	"nines/experiments/internal/scenarios/axes"
	"nines/experiments/internal/scenarios/yamledit"
)

// Source is a scenario, and what is looked at in it.
type Source struct {
	Name    string `json:"name"`
	Text    string `json:"text"`
	Variant string `json:"variant"` // empty or unknown: the first
	Part    string `json:"part"`    // empty or unknown: the design as a whole
}

// file is a scenario that actions change.
type file struct {
	Source
	registry  *experiments.Registry
	written   *document.Node            // the tree of the text
	original  *document.Node            // the same without synonyms
	decoded   *experiments.File         // nil for a text without systems
	unchanged map[string]*document.Node // designs, as they were read

	// An action changes these. The sections of a design and its expectations are taken from designs.
	root     *document.Node
	variants []string                  // one without a name if the study has none
	designs  map[string]*document.Node // by variant, and by base for what the variants are laid over
}

// base is no name, so no variant has it.
const base = "."

func dotted(path []string) string { return strings.Join(path, ".") }

func open(source Source, reg *experiments.Registry) (*file, error) {
	doc, err := document.Parse(source.Name, []byte(source.Text))
	if err != nil {
		return nil, err
	}
	f := &file{Source: source, registry: reg, written: doc.Root, variants: []string{""}}
	if f.original, _, err = decode.Respell(doc.Root, reg); err != nil {
		return nil, err
	}
	isEmpty := doc.Root.Kind == document.Map && !slices.ContainsFunc(keys(doc.Root), func(key string) bool {
		return key != "title" && key != "sites" && key != "measure"
	})
	if !isEmpty {
		if f.decoded, err = decode.File(source.Name, []byte(source.Text), nil, reg); err != nil {
			return nil, err
		}
		f.variants = nil
		for _, s := range f.decoded.Variants {
			f.variants = append(f.variants, s.Name)
		}
	}
	if f.root = f.original; !slices.Contains(f.variants, f.Variant) {
		f.Variant = f.variants[0]
	}
	f.designs = map[string]*document.Node{base: sectionsOf(f.root)}
	for _, variant := range f.variants {
		f.designs[variant] = f.design(variant)
	}
	return f, nil
}

func sectionsOf(tree *document.Node) *document.Node {
	return mapEntries(tree, func(key string, value *document.Node) (string, *document.Node) {
		if !slices.Contains(course.Changeable, key) || value.Kind != document.Text && len(value.Entries)+len(value.Items) == 0 {
			return key, nil
		}
		return key, value
	})
}

func (f *file) overlayOf(variant string) []document.Entry {
	return axes.Changes(yamledit.At(f.root, "study", "variants", variant))
}

// withAxesOf returns a variant that has some changes, and the axes of another one.
func (f *file) withAxesOf(variant string, changes []document.Entry) *document.Node {
	if own := yamledit.At(f.root, "study", "variants", variant, axes.Key); own != nil {
		changes = append(changes, document.NewEntry(axes.Key, own))
	}
	return document.NewMap(changes...)
}

// design returns the sections of a variant, with its expectations.
func (f *file) design(variant string) *document.Node {
	tree := sectionsOf(new(document.Reader).Apply(f.designs[base], f.overlayOf(variant)...))
	expected := f.root.Get("expect")
	if expected != nil && expected.Kind == document.Map {
		expected = expected.Get(variant)
	}
	return with(tree, document.NewList(itemsOf(expected)...), "expect")
}

// scenario returns the variant that is looked at, as it was before any action; nil if it has no system.
func (f *file) scenario() *experiments.Scenario { return f.decodedOf(f.Variant) }

func (f *file) decodedOf(variant string) *experiments.Scenario {
	if f.decoded != nil {
		if i := slices.IndexFunc(f.decoded.Variants, func(s *experiments.Scenario) bool { return s.Name == variant }); i >= 0 {
			return f.decoded.Variants[i]
		}
	}
	return nil
}

func (f *file) warnings() int {
	if f.decoded == nil {
		return 0
	}
	return len(f.decoded.Warnings)
}

// tree returns the whole scenario. An overlay stays as it is written as long as it gives its design.
func (f *file) tree() *document.Node {
	tree, under := f.root, sectionsOf(f.designs[base])
	for _, section := range course.Changeable {
		tree = with(tree, under.Get(section), section)
	}
	expected, differ := document.NewMap(), false
	for _, variant := range f.variants {
		design := f.designs[variant]
		if differ = differ || !yamledit.Equal(design.Get("expect"), f.designs[f.variants[0]].Get("expect")); design.Get("expect") != nil {
			expected.Entries = append(expected.Entries, document.NewEntry(variant, design.Get("expect")))
		}
		r := new(document.Reader)
		if given := sectionsOf(r.Apply(under, f.overlayOf(variant)...)); variant != "" && (r.Err() != nil || !sameDesign(given, sectionsOf(design))) {
			tree = with(tree, f.withAxesOf(variant, overlay(under, sectionsOf(design))), "study", "variants", variant)
		}
	}
	if !differ {
		expected = f.designs[f.variants[0]].Get("expect")
	}
	tree, _ = course.PruneLabels(course.PruneFollows(tree)) // a part that is removed takes its label and its stops along
	return with(tree, expected, "expect")
}

var errEntangled = errors.New("this change would also affect other parts: make it in the text of the scenario")

// write returns the scenario with the changes in its text, and the first line that differs.
func (f *file) write() (after *file, line int64, err error) {
	tree, changed := yamledit.AsWritten(f.tree(), f.original, f.written), f.Source
	if changed.Text, line, err = yamledit.Rewrite(f.Text, tree); err == nil {
		changed.Text, err = reorder(changed.Text, tree)
	}
	if err == nil {
		after, err = open(changed, f.registry)
	}
	if err != nil {
		return nil, 0, err
	}
	if !slices.Equal(after.variants, f.variants) || slices.ContainsFunc(f.variants, func(variant string) bool { return !f.gives(after, variant) }) {
		return nil, 0, errEntangled
	}
	return after, line, nil
}

// gives tells whether a text has the design that was meant. No edit is taken on trust, because
// the decoder has further rules for overlays, such as those for a change of the kind.
func (f *file) gives(after *file, variant string) bool {
	if was := f.decodedOf(variant); was != nil && f.designs[variant] == f.unchanged[variant] {
		return sameDesign(sectionsOf(was.Resolved), sectionsOf(after.decodedOf(variant).Resolved))
	}
	return sameDesign(unfold(after.designs[variant]), unfold(f.designs[variant]))
}

// reorder writes the sites, keys of parts and overlays anew where their entries are not in the order
// of a tree. That order has a meaning, and yamledit ignores it.
func reorder(text string, tree *document.Node) (string, error) {
	doc, err := document.Parse("", []byte(text))
	if err != nil {
		return "", err
	}
	emptied := doc.Root
	if !same(doc.Root.Get("sites"), tree.Get("sites"), 0) {
		emptied = yamledit.With(emptied, []string{"sites"}, document.NewMap())
	}
	for _, section := range slices.Concat(course.Changeable, []string{"study"}) {
		for _, part := range yamledit.Entries(tree.Get(section)) {
			for _, e := range part.Value.Entries {
				if path := []string{section, part.Key.Text, e.Key.Text}; e.Value.Kind == document.Map && !same(yamledit.At(doc.Root, path...), e.Value, 0) {
					emptied = yamledit.With(emptied, path, document.NewMap())
				}
			}
		}
	}
	if text, _, err = yamledit.Rewrite(text, emptied); err == nil {
		text, _, err = yamledit.Rewrite(text, tree)
	}
	return text, err
}
