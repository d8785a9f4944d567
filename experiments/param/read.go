package param

import (
	"slices"

	"nines/experiments/document"
	"nines/sim/dist"
)

// Reader reads parameters out of a document. What it needs to know of the
// scenario are its sites and the names of its systems.
type Reader struct {
	*document.Reader
	Sites   []Site   // over which machines are spread; none: they are wrong, and that was said
	Zones   []Zone   // of these sites
	Systems []string // that a parameter may name

	// Distribution parses one; nil: dist.Parse. It may know files of recorded
	// values.
	Distribution func(text string, want dist.Dimension) (dist.Distribution, error)
	// Delay is Distribution for times that cannot be negative; nil: Distribution.
	Delay func(text string, want dist.Dimension) (dist.Distribution, error)
	// File returns the text of a file that the scenario names; nil: there are none.
	File func(name string) (string, error)
	// Default is told that a key was not written and has its default, or that a
	// plain value stands for it; nil: nobody wants to know.
	Default func(path, key, text string)
	// Conditional is told that a key with an Idle has another value than its default;
	// nil: nobody wants to know.
	Conditional func(path string, value *document.Node, idle func() string)

	systemAt map[string]int // where each name was last seen in Systems
}

// Read reads the keys of a map into the fields of a table; path is where the
// map stands. right tells whether all of them can be relied upon.
func (r *Reader) Read(f *document.Fields, table []Param, path string) (right bool) {
	before := r.Reports()
	f.Describe(func() []document.Key { return r.describe(table) })
	for _, p := range table {
		n := f.Get(p.Name)
		switch {
		case n != nil && p.yieldsIn(table):
			continue
		case n != nil && p.Idle != nil && r.Conditional != nil:
			r.readConditional(p, n, path+"."+p.Name)
			continue
		case n != nil:
		case p.Needed:
			f.Need(p.Name)
			continue
		case p.Default == "":
			continue
		default:
			n = document.NewText(p.Default)
			if r.Default != nil {
				r.Default(path, p.Name, p.Default)
			}
		}
		p.Value.read(r, n, path+"."+p.Name)
	}
	return r.Reports() == before
}

// Set gives parameters the values in a map as it stands in a scenario, such as {factor: 100},
// and the others their defaults. It panics if the map is wrong: it is for those that a program
// has.
func Set(into Grouped, text string) {
	r, n := &Reader{Reader: new(document.Reader)}, document.NewMap()
	if text != "" {
		parsed, err := document.Parse("parameters", []byte(text))
		if err != nil {
			panic("param: " + err.Error())
		}
		n = parsed.Root
	}
	if r.ReadMap(n, into.Params(), ""); r.Err() != nil {
		panic("param: " + r.Err().Error())
	}
}

// ReadMap is Read for a map that has no other keys.
func (r *Reader) ReadMap(n *document.Node, table []Param, path string) {
	f := r.Map(n)
	r.Read(f, table, path)
	f.Done()
}

// group reads a map into a table, or the plain value that stands for one.
func (r *Reader) group(n *document.Node, table []Param, shorthand, path string) {
	if n.Kind == document.Text && shorthand != "" {
		if r.Default != nil {
			r.Default(path, shorthand, n.Text)
		}
		n = document.NewMap(document.Entry{Key: document.NewText(shorthand), Value: n})
	}
	r.ReadMap(n, table, path)
}

// system reports a name that no system bears.
func (r *Reader) system(n *document.Node, name string) {
	if i, ok := r.systemAt[name]; ok && i < len(r.Systems) && r.Systems[i] == name {
		return
	}
	if !slices.Contains(r.Systems, name) {
		r.Missing(n, "system", name, r.Systems)
		return
	}
	r.systemAt = make(map[string]int, len(r.Systems))
	for i, system := range r.Systems {
		r.systemAt[system] = i
	}
}
