package document

import (
	"slices"

	"go.yaml.in/yaml/v4"
)

// alias builds the value of an anchor again, so that the limits count it each time.
// The copy stands where the alias does, and its parts where they were written.
func (b *treeBuilder) alias(n *yaml.Node, depth int) *Node {
	at := b.source.at(n.Line, n.Column)
	if b.open[n.Alias] {
		b.failf(n, "a cycle: the alias *%s is inside its own anchor, in line %d", n.Value, n.Alias.Line)
	}
	if len(b.found) > 0 { // it would repeat the errors of its anchor
		return &Node{Kind: Map, Pos: at}
	}
	if b.expanding == nil {
		b.expanding = n
		defer func() { b.expanding = nil }()
	}
	copied := b.node(n.Alias, depth, false)
	copied.Pos = at
	return copied
}

// exceed reports a limit, at the alias if one has led beyond it.
func (b *treeBuilder) exceed(n *yaml.Node, format string, limit int) {
	switch {
	case b.expanding == nil:
		b.failf(n, format, limit)
	case len(b.found) == 0:
		b.failf(b.expanding, format+", once this alias is expanded", limit)
	}
}

// merged returns the entries that a merge key brings (https://yaml.org/type/merge.html).
func (b *treeBuilder) merged(value *yaml.Node, depth int, flow bool) (entries []Entry) {
	maps := []*Node{b.node(value, depth+1, flow)}
	if maps[0].Kind == List {
		maps = maps[0].Items
	}
	for _, m := range maps {
		if m.Kind != Map && len(b.found) == 0 {
			b.failf(value, "a merge key takes maps: write <<: *name, or <<: [*first, *second]")
		}
		entries = append(entries, m.Entries...)
	}
	return entries
}

// mergeAt puts merged entries among a map's own, which win over them, as earlier ones
// do over later ones. Values are replaced as a whole, and each key stands where it came first.
func mergeAt(own []Entry, at int, merged []Entry) (entries []Entry) {
	winners := make(map[string]Entry)
	for _, e := range slices.Backward(slices.Concat(own, merged)) {
		winners[e.Key.Text] = e
	}
	for _, e := range slices.Concat(own[:at], merged, own[at:]) {
		if winner, first := winners[e.Key.Text]; first {
			entries = append(entries, winner)
			delete(winners, e.Key.Text)
		}
	}
	return entries
}
