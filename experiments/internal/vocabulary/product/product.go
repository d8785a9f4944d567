package product

import (
	"io/fs"
	"path"
	"slices"
	"strings"

	"nines/experiments"
	"nines/experiments/document"
	"nines/experiments/internal/verdicts/caveat"
)

// Product is a real product as a set of keys for a kind of system.
type Product struct {
	Name string // as in a scenario
	Kind *experiments.System

	Title, Version string
	About          string // what it stands for
	Measured       string // what was held against the real product
	Example        string // the map of a system
	Settings       []Setting
	Differences    []experiments.Difference
	Architectures  []Architecture

	Text string         // the shipped definition, whose comments give the sources; empty if a scenario holds the product
	Tree *document.Node // what a stored scenario keeps

	sections   []string // of real files, which may stand before the name of a setting
	scopes     scopes   // of the settings whose own do not decide
	cases      []clause // the first one always applies
	conditions []clause // one for each of Differences
}

// clause is what holds under a condition. All of its parts may be nil.
type clause struct{ when, keys, warn, refuse, text *document.Node }

const folder = "products"

// Names returns the names of the shipped products that no kind hides.
func Names(reg *experiments.Registry) (names []string) {
	for _, kind := range reg.Systems {
		if kind.Files == nil {
			continue
		}
		files, _ := fs.Glob(kind.Files, folder+"/*.yaml") // the pattern is well formed
		for _, file := range files {
			if name := strings.TrimSuffix(path.Base(file), ".yaml"); reg.System(name) == nil {
				names = append(names, name)
			}
		}
	}
	slices.Sort(names)
	return slices.Compact(names)
}

// All returns the products that Names lists.
func All(reg *experiments.Registry) (all []*Product) {
	for _, name := range Names(reg) {
		all = append(all, Find(reg, name))
	}
	return all
}

// Find returns a shipped product. It returns nil if there is none, or if a kind has that name.
// It panics if the file is wrong, because that is a part of the program.
func Find(reg *experiments.Registry, name string) *Product {
	if reg.System(name) != nil {
		return nil
	}
	file := Open(reg, name)
	if file.Kind == nil {
		return nil
	}
	kind, text := file.Kind, file.definition()
	root := file.parse(text)
	r := new(document.Reader)
	tree := document.NewMap(slices.Concat([]document.Entry{document.NewEntry("kind", &document.Node{Kind: document.Text, Text: kind.Kind, Pos: root.Pos})}, root.Entries)...)
	p := Read(r, reg, name, tree)
	if p == nil {
		panic("product: " + r.Err().Error())
	}
	p.Text = text
	return p
}

// Read reads the definition of a product. It returns nil if it has reported an error.
func Read(r *document.Reader, reg *experiments.Registry, name string, n *document.Node) *Product {
	before, f := r.Reports(), r.Map(n)
	p := &Product{
		Name: name, Title: r.String(f.Need("title")), Version: r.String(f.Get("version")), About: r.String(f.Get("about")),
		Measured: r.String(f.Get("measured")), Example: r.String(f.Get("example")), Tree: n, cases: []clause{{keys: f.Get("keys")}},
	}
	p.sections = Texts(r, f.Get("sections"))
	p.scopes = readScopes(r, f.Get("specific"), f.Get("general"))
	for _, item := range r.List(f.Get("architectures")) {
		p.Architectures = append(p.Architectures, readArchitecture(r, item))
	}
	var kinds []string
	for _, kind := range reg.Systems {
		kinds = append(kinds, kind.Kind)
	}
	kind := r.OneOf(f.Need("kind"), kinds...)
	p.Kind = Open(reg, name).Kind
	if p.Kind == nil || p.Kind.Kind != kind {
		p.Kind = reg.System(kind)
	}
	for _, e := range r.Entries(f.Get("settings")) {
		p.Settings = append(p.Settings, readSetting(r, e))
	}
	for _, item := range r.List(f.Get("cases")) {
		c := r.Map(item)
		p.cases = append(p.cases, clause{when: c.Need("when"), keys: c.Get("keys"), warn: c.Get("warn"), refuse: c.Get("refuse")})
		c.Done()
	}
	for _, item := range r.List(f.Get("differences")) {
		d := r.Map(item)
		c := clause{when: d.Get("when"), text: d.Need("text")}
		p.conditions = append(p.conditions, c)
		p.Differences = append(p.Differences, experiments.Difference{
			Product: p.Title, Text: r.String(c.text), When: r.String(c.when), ID: r.String(d.Get("id")),
			Direction: r.OneOf(d.Get("direction"), string(caveat.Optimistic), string(caveat.Pessimistic)),
		})
		d.Done()
	}
	if f.Done(); r.Reports() == before {
		p.check(r, reg)
	}
	if r.Reports() != before {
		return nil
	}
	return p
}

// Concerns tells whether the product can give, or looks at, the key at a dotted path. A stored
// scenario leaves its default out, because a written key would override the settings.
func (p *Product) Concerns(key string) bool {
	return slices.ContainsFunc(slices.Concat(p.cases, p.conditions), func(c clause) bool {
		return c.keys != nil && reaches(c.keys, key) || c.when != nil && strings.Contains(c.when.Text, "("+key+")")
	})
}

func reaches(keys *document.Node, path string) bool {
	step, rest, _ := strings.Cut(path, ".")
	return path == "" || keys.Kind != document.Map || slices.ContainsFunc(keys.Entries, func(e document.Entry) bool {
		return (e.Key.Text == "*" || strings.TrimSuffix(e.Key.Text, "?") == step) && reaches(e.Value, rest)
	})
}
