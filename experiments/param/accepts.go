package param

import (
	"slices"

	"nines/experiments/document"
)

// dryRunner reports the errors that reading a value would cause, without storing the value.
type dryRunner interface {
	dryRun(r *Reader, n *document.Node)
}

// parser is a dryRunner. Unlike a closure, it costs no allocation each time a table is built.
type parser[T any] func(*Reader, *document.Node) T

func (parse parser[T]) dryRun(r *Reader, n *document.Node) { parse(r, n) }

// describe returns the keys of a table and the keys one level below them, from which the
// suggestion for an unknown key is chosen.
func (r *Reader) describe(table []Param) (keys []document.Key) {
	add := func(v Value, path ...string) {
		keys = append(keys, document.Key{Path: path, Accepts: func(n *document.Node) bool { return r.accepts(v, n) }})
	}
	for _, p := range table {
		if p.yieldsIn(table) {
			continue
		}
		add(p.Value, p.Name)
		for _, inner := range p.Value.Inner {
			if p.Value.Named {
				add(inner.Value, p.Name, "NAME", inner.Name)
			} else {
				add(inner.Value, p.Name, inner.Name)
			}
		}
	}
	return keys
}

// accepts reports whether a node could be read as this value. It returns true if only a real read
// could tell, as for a Custom value or the contents of a map.
func (r *Reader) accepts(v Value, n *document.Node) bool {
	isOwnWord := n.Text != "" && n.Text == v.Instead
	isGroup := v.Inner != nil && !v.Named
	switch {
	case n.Kind == document.Null || isOwnWord:
		return true
	case v.dry != nil:
		scratch := &Reader{Reader: new(document.Reader), Sites: r.Sites, Zones: r.Zones, Systems: r.Systems,
			Distribution: r.Distribution, Delay: r.Delay, File: r.File}
		v.dry.dryRun(scratch, n)
		return scratch.Reports() == 0
	case isGroup && n.Kind == document.Text:
		return slices.ContainsFunc(v.Inner, func(p Param) bool { return p.Name == v.Shorthand && r.accepts(p.Value, n) })
	}
	return true
}
