package decode

import (
	"slices"
	"strings"

	"nines/experiments"
	"nines/experiments/document"
	"nines/experiments/internal/course"
	"nines/experiments/param"
	"nines/sim/words"
)

// spellOut returns a tree in which each system has what it inherits by like, so that
// nobody who reads Scenario.Resolved needs to know of like.
func (d *decoder) spellOut(tree *document.Node) *document.Node {
	written := tree.Get("systems")
	if written == nil || !slices.ContainsFunc(written.Entries, d.isHeir) {
		return tree
	}
	siblings := *written
	siblings.Entries = slices.Clone(written.Entries)
	for i, e := range written.Entries {
		if !d.isHeir(e) {
			siblings.Entries[i].Value = keeping(e.Value, func(key string) bool { return key != "like" })
		}
	}
	all, settings := d.InheritWith(&siblings, "like", d.inherited), make(map[string]*document.Node)
	for i, e := range written.Entries {
		heir := all.Entries[i].Value
		switch kind := d.kindOf(tree, e.Key.Text); {
		case !d.isHeir(e):
			heir = e.Value
		case heir.Get("kind") == nil:
			heir = document.NewMap() // what it is like is wrong, and that was said
			d.orphans = append(d.orphans, heir)
		case kind != nil: // it may be of another kind than its model
			table := kind.New().Params()
			heir = keeping(heir, func(key string) bool {
				return key == "kind" || e.Value.Get(key) != nil || inTable(table, key)
			})
			if d.product(heir.Get("kind").Text) != nil {
				heir = course.With(heir, "settings", d.settingsOf(tree, e.Key.Text, settings))
			}
		}
		if all.Entries[i].Value = heir; d.isHeir(e) {
			model := e.Value.Get("like").Text
			if name := e.Key.Text; !d.isLike[name] || !slices.Contains(d.heirs[model], name) {
				d.heirs[model], d.isLike[name] = append(d.heirs[model], name), true
			}
		}
	}
	spelled := *tree
	spelled.Entries = slices.Clone(tree.Entries)
	spelled.Entries[slices.Index(keys(tree), "systems")].Value = all
	return &spelled
}

// isHeir tells whether a system is like another. A kind may have a key like of its own.
func (d *decoder) isHeir(system document.Entry) bool {
	if system.Value.Get("like") == nil {
		return false
	}
	kind := system.Value.Get("kind")
	return kind == nil || d.registry.System(kind.Text) == nil || !takes(d.registry.System(kind.Text), "like")
}

// kindOf returns the kind that a system has or inherits, or nil. Of a product it is the kind beneath.
func (d *decoder) kindOf(tree *document.Node, name string) *experiments.System {
	return d.kindNamed(d.kindName(tree, name))
}

// paramsOf returns the parameters of that kind, or nil.
func (d *decoder) paramsOf(tree *document.Node, name string) []param.Param {
	if kind := d.kindOf(tree, name); kind != nil {
		return kind.New().Params()
	}
	return nil
}

// kindName returns the name of the kind or product that a system has or inherits, or "".
func (d *decoder) kindName(tree *document.Node, name string) string {
	systems := tree.Get("systems")
	if systems == nil {
		return ""
	}
	for range systems.Entries { // a longer chain is a cycle
		if kind := systems.Get(name).Get("kind"); kind != nil {
			return kind.Text
		}
		like := systems.Get(name).Get("like")
		if like == nil {
			break
		}
		name = like.Text
	}
	return ""
}

// takes tells whether a kind has a parameter.
func takes(kind *experiments.System, key string) bool { return inTable(kind.New().Params(), key) }

func inTable(table []param.Param, key string) bool {
	table = slices.Concat(table, new(experiments.Placed).CommonParams())
	return key == hostKey || slices.ContainsFunc(table, func(p param.Param) bool { return p.Name == key })
}

// keeping returns a map with only some of its keys.
func keeping(n *document.Node, keep func(key string) bool) *document.Node {
	kept := *n
	kept.Entries = slices.DeleteFunc(slices.Clone(n.Entries), func(e document.Entry) bool { return !keep(e.Key.Text) })
	return &kept
}

// heritable tells whether a default may be written out as far as like is concerned. In a
// system that is like another it would hide later changes of that one. In the other, it is
// inherited, so it must be a default of the heirs, too.
func (d *decoder) heritable(f *experiments.File, entry document.Entry) bool {
	steps := strings.SplitN(entry.Key.Text, ".", 3)
	if steps[0] != "systems" || len(steps) < 3 {
		return true
	}
	if d.isLike[steps[1]] {
		return false
	}
	return !slices.ContainsFunc(d.descendants(steps[1]), func(heir string) bool {
		return !common(f, document.NewEntry("systems."+heir+"."+steps[2], entry.Value))
	})
}

// descendants returns the systems that are like one, directly or through others.
func (d *decoder) descendants(system string) []string {
	line := slices.Clone(d.heirs[system])
	for i := 0; i < len(line); i++ {
		for _, heir := range d.heirs[line[i]] {
			line = words.Once(line, heir)
		}
	}
	return line
}
