package param

import (
	"cmp"
	"slices"
	"strconv"

	"nines/experiments/document"
)

// Group is a map of parameters. A plain value in its place is that of the
// parameter that shorthand names; empty: only a map will do.
func Group(into Grouped, shorthand string) Value {
	return Value{
		Says: "map", Inner: into.Params(), Shorthand: shorthand,
		read: func(r *Reader, n *document.Node, path string) { r.group(n, into.Params(), shorthand, path) },
		node: func() *document.Node { return document.NewMap(Print(into.Params())...) },
		zero: func() bool { return len(Print(into.Params())) == 0 },
		uses: func() []string { return Uses(into.Params()) },
	}
}

// OrGroup is a plain value, or else a map of parameters in which shorthand names that value. Unlike
// that of a Group, the plain value stays as it is written when the defaults are written out.
func OrGroup(plain Value, into Grouped, shorthand string) Value {
	v := plain
	v.Says += ", or a map"
	v.Inner, v.Shorthand, v.dry = into.Params(), shorthand, nil
	v.read = func(r *Reader, n *document.Node, path string) {
		if n.Kind == document.Map {
			r.ReadMap(n, into.Params(), path)
		} else {
			plain.read(r, n, path)
		}
	}
	return v
}

// pointer is a struct of parameters by its address.
type pointer[T any] interface {
	*T
	Grouped
}

// Maybe is a value that may be missing, and then is nil: for what has another
// default in each protocol, so that no value of its own can mean "not given".
func Maybe[T any](into **T, of func(*T) Value) Value {
	v := of(new(T))
	v.read = func(r *Reader, n *document.Node, path string) {
		*into = new(T)
		of(*into).read(r, n, path)
	}
	v.node = func() *document.Node { return of(*into).node() }
	v.zero = func() bool { return *into == nil }
	if v.uses != nil {
		v.uses = func() []string {
			if *into == nil {
				return nil
			}
			return of(*into).uses()
		}
	}
	return v
}

// MaybeGroup is a Group that may be missing.
func MaybeGroup[T any, P pointer[T]](into **T, shorthand string) Value {
	return Value{
		Says: "map", Inner: described[T, P](), shared: true, Shorthand: shorthand,
		read: func(r *Reader, n *document.Node, path string) {
			*into = new(T)
			r.group(n, P(*into).Params(), shorthand, path)
		},
		node: func() *document.Node { return document.NewMap(Print(P(*into).Params())...) },
		zero: func() bool { return *into == nil },
		uses: func() []string {
			if *into == nil {
				return nil
			}
			return Uses(P(*into).Params())
		},
	}
}

// Named is a map of parameters that goes with a name.
type Named[T any] struct {
	Name    string
	Options T
}

// Systems is a map by the names of systems, each with a map of parameters:
// whom a system uses, and how. A map that names its system under "to" has a name of its own.
func Systems[T any, P pointer[T]](into *[]Named[T]) Value {
	return Value{
		Says: "map of maps, by system", Named: true, Listed: true, Inner: described[T, P](), shared: true,
		read: func(r *Reader, n *document.Node, path string) {
			*into = make([]Named[T], 0, len(n.Entries)) // each stays in its place, to which its Idle is bound
			if n.Kind == document.Text || n.Kind == document.List {
				r.Errorf(n, "expected a map of the systems to call, such as {db: {}} or {db: {timeout: 300ms}}, found %s", n.Kind)
				return
			}
			for _, entry := range r.Named(n) {
				*into = append(*into, Named[T]{Name: entry.Key.Text})
				one := &(*into)[len(*into)-1]
				if entry.Value.Get("to") == nil {
					r.system(entry.Key, one.Name)
				}
				r.group(entry.Value, P(&one.Options).Params(), "", path+"."+one.Name)
			}
		},
		node: func() *document.Node {
			var entries []document.Entry
			for i := range *into {
				one := &(*into)[i]
				entries = append(entries, document.NewEntry(one.Name, document.NewMap(Print(P(&one.Options).Params())...)))
			}
			return document.NewMap(entries...)
		},
		zero: func() bool { return *into == nil },
		uses: func() (names []string) {
			var fallbacks []string
			for i := range *into {
				table := P(&(*into)[i].Options).Params()
				if !slices.ContainsFunc(Only(table, "to"), Param.Given) {
					names = append(names, (*into)[i].Name)
				}
				names = append(names, Uses(table)...)
				for _, f := range Fallbacks(table) {
					fallbacks = append(fallbacks, f.To)
				}
			}
			return append(names, fallbacks...)
		},
		fallbacks: func() []Fallback { return fallbacksOf[T, P](*into) },
	}
}

// OrCounts is a choice of words, or else a number of machines, or such numbers by name:
// {A: 1, B: 2}. A plain number has the empty name. The owner checks the names.
func OrCounts(words Value, into *[]Named[int64]) Value {
	v := words
	v.dry = nil
	v.Says += ", a number, or a map such as {B: 1}"
	v.read = func(r *Reader, n *document.Node, path string) {
		*into = nil
		for _, entry := range n.Entries {
			*into = append(*into, Named[int64]{entry.Key.Text, r.Int(entry.Value, 1, MachinesMax)})
		}
		if _, err := strconv.Atoi(n.Text); err == nil {
			*into = []Named[int64]{{Options: r.Int(n, 1, MachinesMax)}}
		}
		if *into == nil {
			words.read(r, n, path)
		}
	}
	v.node = func() *document.Node {
		var entries []document.Entry
		for _, one := range *into {
			entries = append(entries, document.NewEntry(one.Name, document.NewText(strconv.FormatInt(one.Options, 10))))
		}
		if entries == nil {
			return words.node()
		}
		return cmp.Or(document.NewMap(entries...).Get(""), document.NewMap(entries...))
	}
	v.zero = func() bool { return *into == nil && words.zero() }
	return v
}

// Site is a place with machines.
type Site struct {
	Name     string
	Machines int64
}

// MachinesMax is how many machines a scenario may have.
const MachinesMax = 10_000

// Places are machines by site, {A: 2, B: 1}, or a number of them that is spread
// over all sites in turn.
func Places(into *[]Site) Value {
	return Value{
		Says: "machines: 3, or by site, such as {A: 2, B: 1}", places: true,
		dry:  parser[[]Site]((*Reader).places),
		read: func(r *Reader, n *document.Node, _ string) { *into = r.places(n) },
		node: func() *document.Node {
			var entries []document.Entry
			for _, site := range *into {
				entries = append(entries, document.NewEntry(site.Name, document.NewText(strconv.FormatInt(site.Machines, 10))))
			}
			return document.NewMap(entries...)
		},
		zero: func() bool { return *into == nil },
	}
}

// Ints is a map of whole numbers, by names of the author's own.
func Ints(into *[]Named[int64], least, most int64) Value {
	return Value{
		Says: "map of whole numbers, such as {x: 10}",
		read: func(r *Reader, n *document.Node, _ string) {
			*into = nil
			for _, entry := range r.Entries(n) {
				*into = append(*into, Named[int64]{entry.Key.Text, r.Int(entry.Value, least, most)})
			}
		},
		node: func() *document.Node {
			var entries []document.Entry
			for _, one := range *into {
				entries = append(entries, document.NewEntry(one.Name, document.NewText(strconv.FormatInt(one.Options, 10))))
			}
			return document.NewMap(entries...)
		},
		zero: func() bool { return *into == nil },
	}
}

// Place is the site of a system that always has one machine.
func Place(into *[]Site) Value {
	v := Places(into)
	v.Says, v.places = "{B: 1} puts it at site B", false
	return v
}

func (r *Reader) places(n *document.Node) []Site {
	places := []Site{}
	if n.Kind == document.Text {
		if count := r.Int(n, 0, MachinesMax); len(r.Sites) > 0 {
			places = Spread(count, r.Sites, r.Zones)
		}
		return places
	}
	for _, entry := range r.Named(n) {
		places = append(places, r.placesAt(entry)...)
	}
	return places
}

// Site reads the name of a site, and reports one that no site bears.
func (r *Reader) Site(n *document.Node) string {
	name := r.String(n)
	var known []string
	for _, site := range r.Sites {
		if site.Name == name {
			return name
		}
		if site.Name != "" {
			known = append(known, site.Name)
		}
	}
	if len(r.Sites) > 0 && n != nil {
		r.Missing(n, "site", name, known)
	}
	return name
}

// spread deals machines to sites, one after the other.
func spread(machines int64, sites []Site) []Site {
	if len(sites) == 0 { // whoever needs a machine then reports that it has none
		return []Site{}
	}
	each, rest := machines/int64(len(sites)), machines%int64(len(sites))
	places := make([]Site, len(sites))
	for i, site := range sites {
		places[i] = Site{site.Name, each}
		if int64(i) < rest {
			places[i].Machines++
		}
	}
	return places
}

// Node is what stands there, unread: for what can only be read when more is
// known.
// The choices are words that it may be.
func Node(into **document.Node, says string, choices ...string) Value {
	v := Custom(says, func(n *document.Node) { *into = n })
	v.Choices = choices
	return v
}

// Custom is a value that its owner reads, such as a part of a scenario. It is
// never printed.
func Custom(says string, read func(n *document.Node)) Value {
	return Value{
		Says: says, read: func(_ *Reader, n *document.Node, _ string) { read(n) }, custom: true,
		zero: func() bool { return true }, node: func() *document.Node { return nil },
	}
}
