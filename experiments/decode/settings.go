package decode

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"nines/experiments/document"
	"nines/experiments/internal/course"
	"nines/experiments/internal/vocabulary/product"
	"nines/sim/words"
)

// unmodelled returns the warnings for settings that a product does not know. A whole
// configuration file has many, so only likely slips get a warning of their own.
func unmodelled(p *product.Product, settings []product.Written) (warnings []string) {
	var known, others []string
	for _, s := range p.Settings {
		known = append(known, s.Name)
	}
	for _, w := range settings {
		if w.Setting != nil {
			continue
		}
		name := document.Printable(strings.Join(w.Path, "."))
		if near := words.Nearest(w.Key.Text, known); near != "" && !strings.HasSuffix(name, "."+near) { // or it is that of another section
			warnings = append(warnings, fmt.Sprintf("the setting %s is not modelled, and has no effect; did you mean %s?", name, near))
		} else {
			others = append(others, name)
		}
	}
	if n := len(others); n > 0 {
		warnings = append(warnings, fmt.Sprintf("the %s %s %s no effect; nines explain %s lists the modelled settings",
			words.Agree(n, "setting", "settings"), words.List(others, "and"), words.Agree(n, "is not modelled, and has", "are not modelled, and have"), p.Name))
	}
	return warnings
}

// whyIdle returns why none of the keys that a setting changes has an effect, or "".
func whyIdle(path string, changes []document.Change, idle map[string]func() string) string {
	reason := "the model is the same without it, with these machines, keys and settings"
	for _, c := range changes {
		reason = ""
		for key := path + "." + c.Path; key != path && reason == ""; key = key[:strings.LastIndexByte(key, '.')] {
			if why := idle[key]; why != nil {
				reason = why()
			}
		}
		if reason == "" {
			break
		}
	}
	return reason
}

// overlaySettings applies a change that reaches into the settings of products. The names of settings
// have dots and several spellings, so each value goes where the tree has that setting already.
func (d *decoder) overlaySettings(tree *document.Node, change document.Entry) *document.Node {
	steps := strings.Split(change.Key.Text, ".")
	if steps[0] == "study" {
		return d.overlayStudy(tree, change)
	}
	if steps[0] != "systems" || len(steps) > 2 && steps[2] != "settings" {
		return d.Apply(tree, change)
	}
	changed := tree
	if len(steps) > 3 && d.product(d.kindName(tree, steps[1])) != nil {
		steps = append(steps[:3], strings.Join(steps[3:], "."))
	} else {
		changed = d.Apply(tree, change)
	}
	for _, e := range nested(steps[1:], change).Entries {
		p, path := d.product(d.kindName(changed, e.Key.Text)), "systems."+e.Key.Text+".settings"
		if p == nil || keys(p.AsMap(e.Value.Get("settings"))) == nil {
			continue
		}
		earlier, later := p.Written(at(tree, path)), p.Written(e.Value.Get("settings"))
		changed = course.With(changed, path, product.Fold(earlier))
		for _, w := range later {
			name := strings.Join(w.Path, ".")
			// Two names in one change both stay, so that the product says which one counts.
			alone := !slices.ContainsFunc(later, func(o product.Written) bool { return o.Setting == w.Setting && o.Key != w.Key })
			for _, old := range earlier {
				if strings.Join(old.Path, ".") == name {
					w.Path = old.Path
					break
				} else if alone && w.Replaces(old, earlier) {
					w.Path = old.Path
				}
			}
			changed = d.Apply(changed, document.NewEntry(path, nested(w.Path, w.Entry)))
		}
	}
	return changed
}

// takeOver returns the settings of a system, some of which are still those of its model or of its
// former kind. Each of these yields to a newer value under any name. It passes to another kind only
// if that is a product that models it. The result is nil if nothing is left.
func (d *decoder) takeOver(settings *document.Node, kind string, former *document.Node, formerKind string) *document.Node {
	p, was := cmp.Or(d.product(kind), new(product.Product)), cmp.Or(d.product(formerKind), new(product.Product))
	settings = p.AsMap(settings)
	if settings == nil || settings.Kind == document.Text || settings.Kind == document.List { // the latter two get an error
		return settings
	}
	all, older := p.Written(settings), was.Written(former)
	origin := func(w product.Written) int {
		return slices.IndexFunc(older, func(o product.Written) bool {
			return o.Value.Pos == w.Value.Pos && o.Value.Text == w.Value.Text && slices.Equal(o.Path, w.Path)
		})
	}
	var kept []product.Written
	for _, w := range all {
		switch i := origin(w); {
		case i < 0:
		case w.Setting == nil && kind != formerKind:
			continue
		case w.Setting == nil:
		case slices.ContainsFunc(all, func(o product.Written) bool { return o.Setting == w.Setting && origin(o) < 0 }):
			continue
		case older[i].Setting != nil && older[i].Setting.Unit != w.Setting.Unit:
			w.Value = withText(w.Value, older[i].Setting.InUnit(w.Value.Text)+older[i].Setting.Unit)
		}
		kept = append(kept, w)
	}
	if kept == nil {
		return nil
	}
	return product.Fold(kept)
}

// carryOver applies takeOver to the systems that have another kind than before. This comes after all
// changes, so that it does not matter whether a setting is written before or after the kind.
func (d *decoder) carryOver(tree, before *document.Node) *document.Node {
	for _, system := range keys(tree.Get("systems")) {
		path := "systems." + system + ".settings"
		if at(before, path) == nil {
			continue
		}
		is, was := d.kindName(tree, system), d.kindName(before, system)
		if kind := d.kindNamed(is); kind != nil && was != "" && is != was && !takes(kind, "settings") {
			tree = course.With(tree, path, d.takeOver(at(tree, path), is, at(before, path), was))
		}
	}
	return tree
}

// settingsOf returns the settings of a system with those that it inherits. done has the results so far.
func (d *decoder) settingsOf(tree *document.Node, system string, done map[string]*document.Node) *document.Node {
	own := tree.Get("systems").Get(system)
	p, settings := d.product(d.kindName(tree, system)), own.Get("settings")
	if known, ok := done[system]; ok || p == nil {
		return known
	}
	settings = p.AsMap(settings)
	done[system] = nil // which ends a cycle
	if like := own.Get("like"); like != nil && (settings == nil || settings.Kind == document.Map) {
		former := d.settingsOf(tree, like.Text, done)
		all := document.NewMap(document.NewEntry("all", product.Fold(p.Written(former))))
		all = new(document.Reader).Apply(all, document.NewEntry("all", product.Fold(p.Written(settings)))) // Inherit reports what is wrong
		settings = d.takeOver(all.Get("all"), p.Name, former, d.kindName(tree, like.Text))
	}
	if settings != nil && settings.Kind != document.Null {
		done[system] = settings
	}
	return done[system]
}

// settingAt returns the value of the setting at a dotted path, in any of its spellings and in its own
// unit. It is nil if the path leads to no setting that has a value or a default.
func (d *decoder) settingAt(tree *document.Node, path string) *document.Node {
	steps := strings.SplitN(path, ".", 4)
	if len(steps) < 4 || steps[0] != "systems" || steps[2] != "settings" {
		return nil
	}
	p := cmp.Or(d.product(d.kindName(tree, steps[1])), new(product.Product))
	setting, all := p.At(steps[3]), p.Written(at(tree, "systems."+steps[1]+".settings"))
	for _, w := range all {
		switch {
		case setting == nil && strings.Join(w.Path, ".") == steps[3]:
			return w.Value
		case setting != nil && w.Setting == setting && !slices.ContainsFunc(all, func(o product.Written) bool { return o.Overrides(w) }):
			return document.NewText(setting.InUnit(w.Value.Text))
		}
	}
	if setting == nil || setting.Default == "" {
		return nil
	}
	return document.NewText(setting.InUnit(setting.Default))
}

// nested returns maps that lead along a path to the value of an entry.
func nested(path []string, e document.Entry) *document.Node {
	n := e.Value
	for _, step := range slices.Backward(path) {
		key := &document.Node{Kind: document.Text, Text: step, Pos: e.Key.Pos}
		n = &document.Node{Kind: document.Map, Pos: e.Key.Pos, Entries: []document.Entry{{Key: key, Value: n}}}
	}
	return n
}
