package decode

import (
	"slices"
	"strings"

	"nines/experiments"
	"nines/experiments/document"
	"nines/experiments/internal/scenarios/mistake"
	"nines/experiments/internal/verdicts/caveat"
	"nines/experiments/internal/vocabulary/product"
	"nines/experiments/param"
	"nines/sim/words"
)

// products is what a decoder knows of the products in a file.
type products struct {
	known    map[string]*product.Product   // by name; nil if there is none, or if it is wrong
	defined  []string                      // the names under products
	used     []*product.Product            // in the order of their first use
	ofSystem map[string][]*product.Product // in any variant
	warnings caveat.List
	warned   map[string]bool // by place and text, in whichever variant
}

// readProducts reads the products that a scenario defines. They win over the shipped ones.
func (d *decoder) readProducts(tree *document.Node) {
	d.products.defined = keys(tree.Get("products"))
	for _, e := range d.Named(tree.Get("products")) {
		d.products.known[e.Key.Text] = product.Read(d.Reader.Reader, d.registry, e.Key.Text, e.Value)
	}
}

// product returns the product of a name, or nil.
func (d *decoder) product(name string) *product.Product {
	p, known := d.products.known[name]
	if !known {
		p = product.Find(d.registry, name)
		d.products.known[name] = p
	}
	return p
}

// kindNamed returns the kind that a name means, which may be that of a product; nil if there is none.
func (d *decoder) kindNamed(name string) *experiments.System {
	if p := d.product(name); p != nil {
		return p.Kind
	}
	return d.registry.System(name)
}

// readKind is kindNamed for the value of the key kind. It reports an unknown name.
func (d *decoder) readKind(n *document.Node) *experiments.System {
	if n == nil {
		return nil
	}
	if kind := d.kindNamed(n.Text); kind != nil {
		return kind
	}
	var kinds []string
	for _, kind := range d.registry.Systems {
		kinds = append(kinds, kind.Kind)
	}
	names := slices.Concat(kinds, product.Names(d.registry), d.products.defined)
	isMisspeltName := slices.ContainsFunc(names, func(name string) bool { return mistake.Plain(name) == mistake.Plain(n.Text) })
	if meant := product.SuggestedFor(d.registry, n.Text); meant != "" && !isMisspeltName {
		d.ReportError(n, mistake.Unknownf(n.Text, "unknown value %q", n.Text).Suggesting(meant))
		return nil
	}
	d.OneOf(n, names...)
	return nil
}

// withProduct returns the map of a system with the keys of its product in the place of its settings.
func (d *decoder) withProduct(s *experiments.Scenario, placed *experiments.Placed, own *document.Node, table []param.Param) *document.Node {
	p, path := d.product(own.Get("kind").Text), "systems."+placed.Name
	if p == nil {
		return own
	}
	d.useProduct(placed.Name, p)
	d.Entries(p.AsMap(own.Get("settings")))
	settings := p.WithSites(p.Written(own.Get("settings")), d.Sites)
	for _, w := range settings {
		if w.Setting != nil && w.Value.Kind == document.List {
			d.Report(w.Value, "a list under "+w.Setting.Name+" may hold only values, or lists of values", "write them without names, in the order of the real configuration")
		}
	}
	isSetting := func(key string) bool { return !inTable(table, key) && p.Named(key) != nil }
	for _, e := range keeping(own, isSetting).Entries {
		d.Errorf(e.Key, "%s is a setting of %s: write settings: %s", e.Key.Text, p.Title, document.NewMap(e))
	}
	own = keeping(own, func(key string) bool { return key != "settings" && !isSetting(key) })
	places := d.placesOf(p, own, table)
	x := p.Expand(d.Reader.Reader, own, settings, places)
	kind := *p.Kind
	kind.Differences, placed.Kind, placed.Product = x.Differences, &kind, p.Name
	placed.ProductTitle, placed.Unmodelled = p.Title, x.Unmodelled
	full := d.applyPreset(s, own, x.Keys, table, path)
	if x.Unmodelled != nil { // what single settings do in the model is then beside the point
		return full
	}
	for _, text := range append(unmodelled(p, settings), x.Warnings...) {
		d.warn(s, path, text)
	}
	for i, w := range settings {
		if winner, overridden := w.Winner(settings); overridden && !w.Repeats(winner) {
			d.conditionals = append(d.conditionals, conditional{path + ".settings." + w.Name(), s.Name, w.Value, func() string {
				return "the setting " + winner.Name() + " overrides it"
			}})
			continue
		}
		if w.Setting == nil || w.IsDefault() || slices.ContainsFunc(settings, w.Repeats) {
			continue
		}
		without := p.Expand(new(document.Reader), own, slices.Delete(slices.Clone(settings), i, i+1), places)
		changes, idle := document.Differences(d.applyPreset(nil, own, without.Keys, table, path), full), d.presetIdle
		d.conditionals = append(d.conditionals, conditional{path + ".settings." + w.Name(), s.Name, w.Value, func() string {
			switch meant := document.Differences(without.Keys, x.Keys); {
			case len(changes) == 0 && len(meant) > 0 && at(own, meant[0].Path) != nil:
				return "the key " + meant[0].Path + " overrides it"
			case !x.SaysTheSame(without):
				return ""
			}
			return whyIdle(path, changes, idle)
		}})
	}
	return full
}

// useProduct notes that a system is a product. The other products of its kind count for its stored
// defaults too, because --set can turn the stored system into one of them.
func (d *decoder) useProduct(system string, p *product.Product) {
	if d.products.used = words.Once(d.products.used, p); slices.Contains(d.products.ofSystem[system], p) {
		return
	}
	for _, name := range append(product.Names(&experiments.Registry{Systems: []*experiments.System{p.Kind}}), p.Name) {
		if sibling := d.product(name); sibling != nil {
			d.products.ofSystem[system] = words.Once(d.products.ofSystem[system], sibling)
		}
	}
}

// placesOf returns where the machines of a system of a product will be. Errors are reported later.
func (d *decoder) placesOf(p *product.Product, own *document.Node, table []param.Param) product.Places {
	options := p.Kind.New()
	places := product.Places{Placement: options.Places(), Sites: d.Sites}
	d.fine(func(d *decoder) {
		d.ReadMap(d.applyPreset(nil, own, p.Expand(d.Reader.Reader, own, nil, places).Keys, table, ""), options.Params(), "")
	})
	if placing, ok := options.(experiments.Placing); ok {
		placing.Place(d.Sites, d.Zones)
	}
	if options.Places().Replicas == nil {
		options.Places().Replicas = d.Sites
	}
	return places
}

// warn notes a warning once, however many variants and points have it.
func (d *decoder) warn(s *experiments.Scenario, path, text string) {
	if d.products.warned[path+text] {
		return
	}
	d.products.warned[path+text] = true
	d.products.warnings = append(d.products.warnings, caveat.About(caveat.ProductSetting, path, inVariant(path, s.Name)+": "+text))
}

// ofProduct tells whether a path leads to a key that a product decides, in that system or in
// one that is like it.
func (d *decoder) ofProduct(path string) bool {
	steps := strings.SplitN(path, ".", 3)
	return steps[0] == "systems" && len(steps) == 3 && slices.ContainsFunc(append(d.descendants(steps[1]), steps[1]), func(system string) bool {
		return slices.ContainsFunc(d.products.ofSystem[system], func(p *product.Product) bool { return p.Concerns(steps[2]) })
	})
}

// definitions returns those of the products that a file uses, or nil.
func (all *products) definitions() *document.Node {
	var entries []document.Entry
	for _, p := range all.used {
		entries = append(entries, document.NewEntry(p.Name, p.Tree))
	}
	if entries == nil {
		return nil
	}
	return document.NewMap(entries...)
}

// withProducts writes definitions of products into a scenario. Recorded files stay the last part.
func withProducts(tree, part *document.Node) *document.Node {
	if part == nil {
		return tree
	}
	whole := keeping(tree, func(key string) bool { return key != "products" && key != "files" })
	whole.Entries = append(whole.Entries, document.NewEntry("products", part))
	whole.Entries = append(whole.Entries, keeping(tree, func(key string) bool { return key == "files" }).Entries...)
	return whole
}
