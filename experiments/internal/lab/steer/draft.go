package steer

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strings"

	"nines/experiments"
	"nines/experiments/decode"
	"nines/experiments/document"
	"nines/experiments/internal/scenarios/yamledit"
)

// change gives a path a value in some variants.
type change struct {
	variants []string
	path     string
	value    *document.Node // nil removes the key
}

// draft is a tree that is meant to make some changes.
type draft struct {
	tree    *document.Node
	changes []change
	skip    *document.Node // a new study.skip, if it cannot be made at all points
}

// choose returns the first draft that decodes and does what it is meant to, or else the error of the first.
func (d *actionWriter) choose(drafts []draft) (Edit, *experiments.File, error) {
	var first error
	for _, one := range drafts {
		edit, file, err := d.try(one)
		if err == nil {
			return edit, file, nil
		}
		first = cmp.Or(first, err)
	}
	return Edit{}, nil, first
}

func (d *actionWriter) try(one draft) (Edit, *experiments.File, error) {
	text, line, err := d.write(one)
	if err != nil {
		return Edit{}, nil, plain(err)
	}
	file, err := decode.File(d.file.Name, []byte(text), nil, d.registry)
	if err != nil {
		return Edit{}, nil, fmt.Errorf("the scenario does not allow this: %w", plain(err))
	}
	for _, c := range one.changes {
		for _, s := range file.Variants {
			if d.isShown(s) && slices.Contains(c.variants, s.Name) && !has(at(s.Resolved, c.path), c.value) {
				return Edit{}, nil, errors.New("a variant overrides " + c.path + ": edit its text")
			}
		}
	}
	if line == 0 { // it has that value already
		line = 1
		if n := at(d.root, one.changes[0].path); n != nil {
			line = int64(n.Pos.Line)
		}
	}
	note := d.note
	if one.skip != nil {
		note = strings.TrimSpace(note + " The study now skips the configurations in which this is not possible.")
	}
	return Edit{text, line, d.at, note}, file, nil
}

// write returns the text of a draft. The action itself is written last, so that line is its own.
func (d *actionWriter) write(one draft) (text string, line int64, err error) {
	rewrite := func(text string, tree *document.Node) (string, int64, error) {
		return yamledit.Rewrite(text, yamledit.AsWritten(tree, d.root, d.written))
	}
	if one.skip == nil {
		return rewrite(d.text, one.tree)
	}
	keys := steps("study.skip")
	if text, _, err = rewrite(d.text, yamledit.With(d.root, keys, one.skip)); err != nil {
		return "", 0, err
	}
	return rewrite(text, yamledit.With(one.tree, keys, one.skip))
}

// has tells whether a resolved value says what was written. A map may have got defaults.
func has(resolved, written *document.Node) bool {
	if resolved == nil || written == nil || written.Kind != document.Map {
		return yamledit.Equal(resolved, written)
	}
	return !slices.ContainsFunc(written.Entries, func(e document.Entry) bool { return !has(resolved.Get(e.Key.Text), e.Value) })
}

func at(tree *document.Node, path string) *document.Node { return yamledit.At(tree, steps(path)...) }

func steps(path string) []string { return strings.Split(path, ".") }

// alter returns drafts for changes of what exists. The first makes each where its variants have
// their value from, which is mostly the base. The second leaves all other variants alone.
func (d *actionWriter) alter(changes ...change) []draft {
	tree := d.root
	for _, c := range changes {
		for _, variant := range c.variants {
			tree = yamledit.With(tree, d.origin(variant, c.path), c.value)
		}
	}
	return append([]draft{{tree: tree, changes: changes}}, d.inVariants(changes)...)
}

// origin returns the keys under which a path is written for a variant, or would be.
func (d *actionWriter) origin(variant, path string) []string {
	own := []string{"study", "variants", variant}
	overlay, all := yamledit.At(d.root, own...), steps(path)
	if overlay == nil {
		return all
	}
	part := all[:min(2, len(all)-1)] // such as faults.cut
	for _, e := range slices.Backward(overlay.Entries) {
		key := steps(e.Key.Text)
		if len(key) > len(all) || !slices.Equal(key, all[:len(key)]) {
			continue
		}
		adds := len(key) <= len(part) && yamledit.At(d.root, part...) == nil && yamledit.At(e.Value, part[len(key):]...) != nil
		if adds || yamledit.At(e.Value, all[len(key):]...) != nil {
			return slices.Concat(own, []string{e.Key.Text}, all[len(key):])
		}
	}
	return all
}

// inVariants returns a draft that writes changes into their variants, if the study has any.
func (d *actionWriter) inVariants(changes []change) []draft {
	if d.file.Variants[0].Name == "" {
		return nil
	}
	tree := d.root
	for _, c := range changes {
		for _, variant := range c.variants {
			keys, value := d.origin(variant, c.path), c.value
			if slices.Equal(keys, steps(c.path)) {
				keys, value = []string{"study", "variants", variant, c.path}, cmp.Or(value, &document.Node{})
			}
			tree = yamledit.With(tree, keys, value)
		}
	}
	return []draft{{tree: tree, changes: changes}}
}

// add returns drafts for a new fault or load: in the base if it fits all variants, and else in those
// that it fits. The last resort is the variants on screen.
func (d *actionWriter) add(path string, value *document.Node, fits func(*experiments.Scenario) bool) (drafts []draft) {
	var fitting, shown []string
	for _, s := range d.file.Variants {
		if !fits(s) || d.at >= s.Window.To {
			continue
		}
		if fitting = append(fitting, s.Name); d.isShown(s) {
			shown = append(shown, s.Name)
		}
	}
	changes := []change{{fitting, path, value}}
	if len(fitting) == len(d.file.Variants) || len(shown) == 0 { // without one, the decoder says what is wrong
		drafts = []draft{{tree: yamledit.With(d.withPart(steps(path)[0]), steps(path), value), changes: changes}}
	}
	if len(shown) > 0 {
		drafts = slices.Concat(drafts, d.inVariants(changes), d.inVariants([]change{{shown, path, value}}))
	}
	return d.skipping(drafts, fits)
}

// withPart returns the tree with a part, which stands before measure if it is new, as in the lessons.
func (d *actionWriter) withPart(key string) *document.Node {
	i := slices.IndexFunc(d.root.Entries, func(e document.Entry) bool { return e.Key.Text == "measure" })
	if i < 0 || d.root.Get(key) != nil {
		return d.root
	}
	return document.NewMap(slices.Insert(slices.Clone(d.root.Entries), i, document.NewEntry(key, document.NewMap()))...)
}

// unused returns the first name that no variant or point uses: from 1 it is cut-1, cut-2 and so on, and
// from 0 the first has no number.
// All sorts of names count, because measures and selectors take several.
func (d *actionWriter) unused(stem string, from int) string {
	scenarios := d.file.Scenarios()
	for n := from; ; n++ {
		name := stem
		if n > 0 {
			name = fmt.Sprint(stem, "-", n+1-from)
		}
		if !slices.Contains(d.reserved, name) && !slices.ContainsFunc(scenarios, func(s *experiments.Scenario) bool {
			return s.Fault(name) != nil || at(s.Resolved, "load."+name) != nil || s.Knows(name)
		}) {
			return name
		}
	}
}

func entry(key, text string) document.Entry { return document.NewEntry(key, document.NewText(text)) }
