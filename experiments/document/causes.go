package document

import (
	"slices"
	"strconv"
	"strings"

	"nines/experiments/internal/scenarios/mistake"
	"nines/sim/words"
)

// correction is a key that was reported as unknown, and the key that was probably meant.
type correction struct {
	key   *Node
	meant string
	err   *Error
}

// misspelt reports a key, and notes what was meant, if that is known.
func (r *Reader) misspelt(key *Node, meant string, e mistake.Error) {
	identity := errorIdentity{key.Pos, e.Message}
	isNew := r.index[identity] == nil
	if r.ReportError(key, e); isNew && meant != "" {
		r.corrections = append(r.corrections, correction{key, meant, r.index[identity]})
	}
}

// of returns a key with the correction, which may be that of a step in a dotted path.
func (c correction) of(key *Node) string {
	steps := strings.Split(key.Text, ".")
	offset := c.key.Pos.Column - key.Pos.Column
	if i := slices.Index(steps, c.key.Text); i >= 0 && c.key.Pos.Line == key.Pos.Line && offset >= 0 && offset <= len(key.Text) {
		steps[i] = c.meant
	}
	return strings.Join(steps, ".")
}

// Causes is Err without the errors that only follow from others. A misspelt key can upset all that
// depends on it. So again reads the tree once more with such keys corrected, and what it no longer
// reports is left out.
func (r *Reader) Causes(tree *Node, again func(corrected *Node) *Reader) error {
	found := slices.Clone(r.found)
	if len(found) > 1 && len(r.corrections) > 0 && len(r.corrections) <= errorsMax {
		stays := make(map[location]bool)
		for _, e := range again(r.corrected(tree)).found {
			stays[e.location()] = true
		}
		for _, c := range r.corrections {
			stays[c.err.location()] = true
		}
		found = slices.DeleteFunc(found, func(e *Error) bool { return !stays[e.location()] })
	}
	found = slices.DeleteFunc(found, func(e *Error) bool { // the name may be in a part that was not read
		return e.isUnknownName() && r.unread[e.cause.Name]
	})
	found = withoutEchoes(found)
	if len(found) == 0 {
		found = r.found
	}
	return asError(distinct(found))
}

// location is where an error is. Settings differ only by their text.
type location struct{ place, source string }

func (e *Error) location() location { return location{e.place(), e.Source} }

// corrected returns a tree with the keys that were probably meant.
func (r *Reader) corrected(n *Node) *Node {
	fixed := n.fork()
	fixed.Items = slices.Clone(n.Items)
	for i, item := range n.Items {
		fixed.Items[i] = r.corrected(item)
	}
	for i, e := range n.Entries {
		fixed.Entries[i].Value = r.corrected(e.Value)
		for _, c := range r.corrections {
			if meant := c.of(e.Key); meant != e.Key.Text && fixed.find(meant) < 0 {
				fixed.Entries[i].Key = &Node{Kind: Text, Text: meant, Pos: e.Key.Pos}
			}
		}
	}
	return fixed
}

func (e *Error) isUnknownName() bool { return e.cause.Kind == mistake.UnknownName }

// suggestsPath tells whether what was probably meant is a dotted path.
func (e *Error) suggestsPath() bool { return strings.Contains(e.cause.Meant, ".") }

// withoutEchoes leaves out the errors that suggest a path through a name that is reported as missing.
// That path has the mistake, and what such an error points at is right.
func withoutEchoes(found []*Error) []*Error {
	missing := make(map[string]bool)
	for _, e := range found {
		if e.isUnknownName() && !e.suggestsPath() {
			missing[e.cause.Name] = true
		}
	}
	return slices.DeleteFunc(found, func(e *Error) bool {
		return e.suggestsPath() && slices.ContainsFunc(strings.Split(e.cause.Meant, "."), func(step string) bool { return missing[step] })
	})
}

// distinct keeps the first error at each position, and the first about each missing name. That one
// says in which other lines the name is.
func distinct(found []*Error) (kept []*Error) {
	taken, first, lines := make(map[location]bool), make(map[[2]string]*Error), make(map[*Error][]int)
	for _, e := range found {
		if taken[e.location()] && e.Line > 0 && e.cause.Kind != mistake.MissingKey {
			continue
		}
		taken[e.location()] = true
		if e.isUnknownName() {
			name := [2]string{e.File, e.cause.Name}
			if earlier := first[name]; earlier != nil {
				lines[earlier] = append(lines[earlier], e.Line)
				continue
			}
			first[name] = e
		}
		kept = append(kept, e)
	}
	for i, e := range kept {
		var others []string
		for _, line := range slices.Compact(slices.Sorted(slices.Values(lines[e]))) {
			if line != e.Line {
				others = append(others, strconv.Itoa(line))
			}
		}
		if others != nil {
			kept[i] = new(*e)
			kept[i].Hint = strings.TrimPrefix(e.Hint+"; the name is also in "+words.Agree(len(others), "line ", "lines ")+words.Some(others, 8), "; ")
		}
	}
	return kept
}

// Refused tells whether something has been reported at a node.
func (r *Reader) Refused(n *Node) bool { return n != nil && n.Pos.Line > 0 && r.refused[n.Pos] }
