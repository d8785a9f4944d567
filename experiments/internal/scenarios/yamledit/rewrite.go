package yamledit

import (
	"cmp"
	"errors"
	"slices"
	"strings"

	"nines/experiments/document"
)

// editsMax ends a series of edits that undo each other.
const editsMax = 200

var errUnusual = errors.New("the scenario is written in a way that cannot be changed automatically: edit its text")

// Rewrite returns a text that parses as want, except for the order of keys. line is where the
// first change ends, from 1; it is 0 if nothing differs.
func Rewrite(text string, want *document.Node) (changed string, line int64, err error) {
	doc, err := document.Parse("", []byte(text))
	if err != nil {
		return "", 0, err
	}
	for _, next := range []func(source, *document.Node, *document.Node) splice{source.edit, source.reprint} {
		if changed, line, ok := converge(text, doc.Root, want, next); ok {
			return changed, line, nil
		}
	}
	return "", 0, errUnusual
}

// converge edits a text until it reads as want.
func converge(text string, have, want *document.Node, next func(source, *document.Node, *document.Node) splice) (changed string, line int64, ok bool) {
	for edits := 0; !Equal(have, want); edits++ {
		s := newSource(text)
		e := next(s, have, want)
		if edits == editsMax || e.from > e.to || e.to > len(text) {
			return "", 0, false
		}
		head := text[:e.from] + strings.ReplaceAll(e.text, "\n", s.newline)
		if text = head + text[e.to:]; line == 0 {
			line = int64(len(newSource(head).starts))
		}
		doc, err := document.Parse("", []byte(text))
		if err != nil || Equal(doc.Root, have) {
			return "", 0, false
		}
		have = doc.Root
	}
	return text, line, true
}

// Equal tells whether two trees say the same, in whatever order their keys are.
func Equal(a, b *document.Node) bool {
	if a == nil || b == nil {
		return a == b
	}
	differs := func(e document.Entry) bool { return !Equal(e.Value, b.Get(e.Key.Text)) }
	return a.Kind == b.Kind && a.Text == b.Text && len(a.Entries) == len(b.Entries) &&
		slices.EqualFunc(a.Items, b.Items, Equal) && !slices.ContainsFunc(a.Entries, differs)
}

// At returns what some keys lead to, or nil.
func At(n *document.Node, keys ...string) *document.Node {
	for _, key := range keys {
		n = n.Get(key)
	}
	return n
}

// Entries returns those of a map, which may be missing.
func Entries(n *document.Node) []document.Entry {
	if n == nil {
		return nil
	}
	return n.Entries
}

// Spelled prints a value as it may be typed, so a text has no quotes. It is empty for nil.
func Spelled(n *document.Node) string {
	if n = cmp.Or(n, document.NewText("")); n.Kind == document.Text {
		return n.Text
	}
	return n.String()
}

// MapTexts returns a copy of a tree, without positions, in which each text is changed. Keys stay. It is nil for nil.
func MapTexts(n *document.Node, change func(string) string) *document.Node {
	if n == nil {
		return nil
	}
	if n.Kind == document.Text {
		return document.NewText(change(n.Text))
	}
	copied := &document.Node{Kind: n.Kind, Text: n.Text}
	for _, item := range n.Items {
		copied.Items = append(copied.Items, MapTexts(item, change))
	}
	for _, e := range n.Entries {
		copied.Entries = append(copied.Entries, document.NewEntry(e.Key.Text, MapTexts(e.Value, change)))
	}
	return copied
}

// With returns a tree in which some keys lead to a value; nil removes the last of them. Maps on
// the way are made where there are none. A new key comes last, but before the key files,
// because recorded files must end a document.
func With(n *document.Node, keys []string, value *document.Node) *document.Node {
	if len(keys) == 0 {
		return value
	}
	entries := slices.Clone(Entries(n))
	entry := document.NewEntry(keys[0], With(n.Get(keys[0]), keys[1:], value))
	switch i, last := index(entries, keys[0]), len(entries)-1; {
	case entry.Value == nil && i >= 0:
		entries = slices.Delete(entries, i, i+1)
	case entry.Value == nil:
	case i >= 0:
		entries[i].Value = entry.Value
	case last > 0 && entries[last].Key.Text == "files":
		entries = slices.Insert(entries, last, entry)
	default:
		entries = append(entries, entry)
	}
	return document.NewMap(entries...)
}

func index(entries []document.Entry, key string) int {
	return slices.IndexFunc(entries, func(e document.Entry) bool { return e.Key.Text == key })
}

// reprint prints the first part of the document anew that differs.
func (s source) reprint(have, want *document.Node) splice {
	for _, e := range have.Entries {
		if value := want.Get(e.Key.Text); value != nil && !Equal(e.Value, value) {
			return s.replace(e.Key, value, true)
		}
	}
	return s.value(have, want, false, true)
}
