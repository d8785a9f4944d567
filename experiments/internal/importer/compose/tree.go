package compose

import (
	"cmp"
	"fmt"
	"maps"
	"slices"

	"go.yaml.in/yaml/v4"

	"nines/experiments/internal/importer/yamltree"
)

type kind int

const (
	null kind = iota
	scalar
	list
	mapping
	removed // by !reset
)

// nodeBytes is about what a node takes in memory without its text.
const nodeBytes = 128

type position struct {
	file string
	line int
}

func (p position) String() string { return fmt.Sprintf("%s:%d", p.file, max(p.line, 1)) }

// node is a value of a file, with its variables and merge keys resolved. Nil is an absent one.
type node struct {
	at       position
	kind     kind
	text     string
	written  string // the text before interpolation, which holds no value of a variable
	items    []*node
	fields   map[string]*node
	replaces bool // it takes the place of an earlier value, and is not merged with it
}

func (n *node) is(k kind) bool { return n != nil && n.kind == k }

func (n *node) absent() bool { return n == nil || n.kind == null || n.kind == removed }

func (n *node) get(keys ...string) *node {
	for _, key := range keys {
		if n == nil {
			return nil
		}
		n = n.fields[key]
	}
	if n.absent() {
		return nil
	}
	return n
}

// keys returns those of a mapping in order.
func (n *node) keys() []string {
	if n == nil {
		return nil
	}
	return slices.DeleteFunc(slices.Sorted(maps.Keys(n.fields)), func(key string) bool { return n.fields[key].is(removed) })
}

// newText returns a scalar at the position of n.
func (n *node) newText(text string) *node { return &node{at: n.at, kind: scalar, text: text} }

// newMapping returns a mapping that stands for n.
func (n *node) newMapping(fields map[string]*node) *node {
	return &node{at: n.at, kind: mapping, fields: fields, replaces: n.replaces}
}

// parse returns the documents of a file that are not empty.
func (l *loader) parse(f File, vars variables) (documents []*node) {
	if len(f.Text) > yamltree.BytesMax {
		l.fail(position{file: f.Path}, "a Compose file may have at most %d MiB", yamltree.BytesMax>>20)
	}
	if !l.spend(position{file: f.Path}, len(f.Text)) {
		return nil
	}
	for root, problem := range yamltree.Documents(f.Text) {
		if problem != nil {
			l.fail(position{f.Path, problem.Line}, "%s", problem.Text)
			return nil
		}
		for _, top := range root.Content {
			n := l.convert(top, f.Path, vars)
			if l.legacy = l.legacy || isLegacy(top); l.legacy && n.is(mapping) && n.get("services") == nil {
				n = n.newMapping(map[string]*node{"services": n})
			}
			if l.expect(n, mapping) {
				documents = append(documents, n)
			}
		}
	}
	return documents
}

func (l *loader) convert(from *yaml.Node, file string, vars variables) *node {
	n := &node{at: position{file, from.Line}, replaces: from.Tag == "!override"}
	switch {
	case !l.spend(n.at, nodeBytes):
	case from.Tag == "!reset":
		n.kind = removed
	case from.Kind == yaml.MappingNode:
		n.kind, n.fields = mapping, l.convertFields(from, file, vars)
	case from.Kind == yaml.SequenceNode:
		n.kind = list
		for _, child := range from.Content {
			if item := l.convert(child, file, vars); !item.absent() {
				n.items = append(n.items, item)
			}
		}
	case from.ShortTag() != "!!null":
		text, valid := l.interpolate(n.at, from.Value, vars)
		if !valid {
			l.fail(n.at, "this is no valid variable: write ${NAME} or ${NAME:-default}, and $$ for a dollar sign")
		}
		n.kind, n.text, n.written = scalar, text, from.Value
	}
	return n
}

// convertFields lets a mapping's own keys beat those of its merge key, and of those the first.
func (l *loader) convertFields(from *yaml.Node, file string, vars variables) map[string]*node {
	fields := map[string]*node{}
	var inherited []*node
	for pair := range slices.Chunk(from.Content, 2) {
		key, value := pair[0], l.convert(pair[1], file, vars)
		switch at := (position{file, key.Line}); {
		case key.Kind != yaml.ScalarNode: // {{ x }} is a map whose key is a map
			l.fail(at, "this is a template and no Compose file yet: render it, and import the result")
		case key.Value == "<<" && value.is(list):
			inherited = append(inherited, value.items...)
		case key.Value == "<<":
			inherited = append(inherited, value)
		case fields[key.Value] != nil:
			l.fail(at, "this key appears twice: remove one, or check the indentation")
		default:
			fields[key.Value] = value
		}
	}
	for _, base := range inherited {
		l.expect(base, mapping)
		for key, value := range base.fields {
			fields[key] = cmp.Or(fields[key], value)
		}
	}
	return fields
}

// merge lays over on base, and changes neither. Mappings merge by key, and lists are joined.
func (l *loader) merge(base, over *node) *node {
	if over == nil || over.is(null) && base != nil {
		return base
	}
	if over.replaces || !base.is(over.kind) || !l.spend(over.at, nodeBytes*(len(base.fields)+len(base.items))) {
		return over
	}
	merged := *over
	merged.items, merged.fields = slices.Concat(base.items, over.items), maps.Clone(base.fields)
	for _, key := range slices.Sorted(maps.Keys(over.fields)) {
		merged.fields[key] = l.merge(base.fields[key], over.fields[key])
	}
	return &merged
}
