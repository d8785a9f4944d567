package remedy

import (
	"nines/experiments/document"
	"nines/experiments/param"
	"slices"
)

// keepingShortForms completes the keys of an entry. A map replaces a plain value as a whole, so
// {max-age: 1m} would otherwise take the size from pool: 30.
func (s *subject) keepingShortForms(keys *document.Node) *document.Node {
	written, takes := s.design.tree().Get("systems").Get(s.system.Name), param.Value{Inner: paramsOf(s.system)}
	for _, key := range s.path {
		written, takes = written.Get(key), valueAt(takes, key)
	}
	return withShortForms(keys, written, takes)
}

func withShortForms(keys, written *document.Node, takes param.Value) *document.Node {
	if keys.Kind != document.Map || written == nil {
		return keys
	}
	var entries []document.Entry
	isShort := written.Kind == document.Text && takes.Shorthand != "" && written.Text != takes.Instead
	if isShort && keys.Get(takes.Shorthand) == nil {
		entries = append(entries, document.NewEntry(takes.Shorthand, written))
	}
	for _, e := range keys.Entries {
		key := e.Key.Text
		entries = append(entries, document.NewEntry(key, withShortForms(e.Value, written.Get(key), valueAt(takes, key))))
	}
	return document.NewMap(entries...)
}

// valueAt returns what a key of a map takes; the zero value if the kind does not know it.
func valueAt(of param.Value, key string) param.Value {
	if of.Named {
		return param.Value{Inner: of.Inner, Shorthand: of.EachShorthand}
	}
	if i := slices.IndexFunc(of.Inner, func(p param.Param) bool { return p.Name == key }); i >= 0 {
		return of.Inner[i].Value
	}
	return param.Value{}
}
