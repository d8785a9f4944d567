package schema

import (
	"maps"
	"slices"
	"strings"

	"nines/experiments"
	"nines/experiments/internal/vocabulary/product"
	"nines/experiments/param"
	"nines/sim/words"
)

// kinds returns what the key kind may name.
func (b *builder) kinds() (names []string) {
	for _, kind := range b.registry.Systems {
		names = words.Once(names, kind.Kind)
	}
	return append(names, product.Names(b.registry)...)
}

// system returns the schema of a system, and a map with the keys of all kinds.
func (b *builder) system() (system, union node) {
	for _, name := range b.kinds() {
		var n node
		if p := product.Find(b.registry, name); p != nil {
			n = b.ofKind(p.Kind, p.Title+" "+p.Version+". "+p.About, p.Concerns)
			n.Properties["settings"] = settings(p)
		} else {
			kind := b.registry.System(name)
			n = b.ofKind(kind, kind.Doc, func(string) bool { return false })
		}
		system.AllOf = append(system.AllOf, node{If: having("kind", name), Then: new(b.define("kind-"+name, n))})
		union.AnyOf = append(union.AnyOf, n)
	}
	union = merged(union.AnyOf)
	union.Properties["kind"] = node{Description: "the kind of system, or a real product"}
	union.Properties["settings"] = node{Description: "settings of a product, under their real names"}
	// The kind of a system that is like another is not known here.
	system.If, system.Else = having("kind", b.kinds()...), new(b.define("systems", union))
	return system, *system.Else
}

// ofKind returns the keys of a system. decided tells where a product replaces the kind's default.
func (b *builder) ofKind(kind *experiments.System, doc string, decided func(path string) bool) node {
	own := withoutDefaults(kind.New().Params(), "", decided)
	n := b.table(append(slices.Concat(own, new(experiments.Placed).CommonParams()),
		param.Param{Name: "like", Yields: true, Value: param.Value{Says: "system"}, Doc: "another system, from which this one inherits all values that it does not set"},
		param.Param{Name: "on", Yields: true, Value: param.Value{Says: "system"}, Doc: "a system defined earlier in the file, on whose machines this one runs"},
	), nil)
	n.Properties["kind"] = node{}.described(doc, "")
	return n
}

func withoutDefaults(params []param.Param, path string, decided func(string) bool) []param.Param {
	params = slices.Clone(params)
	for i := range params {
		if p, at := &params[i], path+params[i].Name; decided(at) {
			if p.Value.Named {
				at += ".*"
			}
			p.Default, p.Doc = "", strings.TrimSuffix(p.Doc, ".")+"; the product may set it"
			p.Value.Inner = withoutDefaults(p.Value.Inner, at+".", decided)
		}
	}
	return params
}

// settings rejects nothing: nines only warns of unknown names, and takes words in many spellings.
func settings(p *product.Product) node {
	n := node{Description: "settings of " + p.Title + ", under their real names", Type: []string{"object", "array", "string", "null"}, Properties: keys{}}
	for _, s := range p.Settings {
		for _, name := range append([]string{s.Name}, s.Also...) {
			n.Properties[name] = node{Examples: literals(s.Values...)}.described(s.Meaning(), s.Default)
		}
	}
	return n
}

// merged returns a map that takes each key as any of some maps does.
func merged(all []node) node {
	known := keys{}
	for _, n := range all {
		for name, value := range n.Properties {
			if others := known[name].AnyOf; !slices.ContainsFunc(others, func(o node) bool { return o.Ref == value.Ref }) {
				known[name] = node{AnyOf: append(others, value)}
			}
		}
	}
	return closed(known)
}

// fault returns the schema of a fault, and a map with the keys of all kinds.
func (b *builder) fault() (fault, union node) {
	byKind := keys{}
	for _, kind := range b.registry.Faults {
		target := param.Param{Name: kind.Name, Doc: kind.Doc, Value: param.Value{Says: kind.Target}}
		byKind[kind.Name] = b.table(slices.Concat(b.parts["faults"], kind.New().Params(), []param.Param{target}), nil)
	}
	var all, known []node
	names := slices.Sorted(maps.Keys(byKind))
	for _, name := range names {
		rule := node{If: having(name), Then: new(b.define("fault-"+name, byKind[name]))}
		for _, other := range names { // in a release, errors is a parameter and not the kind
			if _, takes := byKind[other].Properties[name]; takes && other != name {
				rule = node{If: having(other), Else: new(rule)}
			}
		}
		fault.AllOf, all, known = append(fault.AllOf, rule), append(all, byKind[name]), append(known, *having(name))
	}
	union = merged(all)
	fault.If, fault.Else = &node{AnyOf: known}, new(b.define("faults", union))
	return fault, *fault.Else
}
