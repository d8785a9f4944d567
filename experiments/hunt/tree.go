package hunt

import (
	"fmt"
	"time"

	"nines/experiments/document"
	"nines/experiments/internal/scenarios/yamledit"
	"nines/sim"
)

// with returns a map with another value at a key; nil takes the key out.
func with(n *document.Node, key string, value *document.Node) *document.Node {
	return yamledit.With(n, []string{key}, value)
}

// only returns a map with no other keys than these, in their order.
func only(n *document.Node, keys ...string) (kept *document.Node) {
	for _, key := range keys {
		kept = with(kept, key, n.Get(key))
	}
	return kept
}

// without returns a map without these keys.
func without(n *document.Node, keys ...string) *document.Node {
	for _, key := range keys {
		n = with(n, key, nil)
	}
	return n
}

// paths returns the path to each value in a map, a whole before its parts.
func paths(n *document.Node) (all [][]string) {
	for _, e := range yamledit.Entries(n) {
		all = append(all, []string{e.Key.Text})
		for _, rest := range paths(e.Value) {
			all = append(all, append([]string{e.Key.Text}, rest...))
		}
	}
	return all
}

func text(value any) *document.Node { return document.NewText(fmt.Sprint(value)) }

func duration(d time.Duration) *document.Node { return text(sim.FormatDuration(d)) }

// texts returns a list; nil if it would be empty.
func texts[T any](values []T) *document.Node {
	if len(values) == 0 {
		return nil
	}
	list := document.NewList()
	for _, v := range values {
		list.Items = append(list.Items, text(v))
	}
	return list
}

// written returns a decoded tree without the defaults that were put into it.
func written(n *document.Node) *document.Node {
	for _, e := range yamledit.Entries(n) {
		value := written(e.Value)
		if value.Kind == document.Text && value.Pos == (document.Position{}) || len(value.Entries) == 0 && e.Key.Pos == (document.Position{}) && value.Kind == document.Map {
			value = nil
		}
		n = with(n, e.Key.Text, value)
	}
	return n
}
