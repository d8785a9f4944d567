package document

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"nines/experiments/internal/scenarios/mistake"
	"nines/sim/words"
)

// Key describes a key that a map may have, so that Done can suggest one that fits the value of an
// unknown key.
type Key struct {
	Path    []string         // from the map to the key: {"ack"}, or {"detector", "timeout"} for a nested key
	Accepts func(*Node) bool // reports whether the key could have this value, without side effects
}

// Describe tells Done more about the keys of the map. The function is called only if a key is
// unknown. A key that is not described is assumed to accept any value.
func (f *Fields) Describe(keys func() []Key) { f.describers = append(f.describers, keys) }

// candidates returns the known keys among which to look for the one that an unknown entry means.
// If none of them is a good match, it also returns the paths of nested keys that are.
//
// The order of preference is: a similar key that accepts the value; a nested key of the same name
// that accepts the value; a similar key whose value is probably a second mistake.
func (f *Fields) candidates(e Entry) (known []string, nested [][]string) {
	var rejecting []string
	for _, describe := range f.describers {
		for _, key := range describe() {
			name, isNested := key.Path[len(key.Path)-1], len(key.Path) > 1
			switch {
			case !isNested && !key.Accepts(e.Value):
				rejecting = append(rejecting, name)
			case isNested && name == e.Key.Text && key.Accepts(e.Value):
				nested = append(nested, key.Path)
			}
		}
	}
	known, matched := withoutMisfits(e.Key.Text, f.known, rejecting)
	switch {
	case matched:
		return known, nil
	case nested != nil:
		return known, nested
	case mayLackUnit(e.Value):
		return f.known, nil
	}
	if near := words.Nearest(e.Key.Text, f.known); near != "" { // a typo, as in "thread: many"
		return []string{near}, nil
	}
	return known, nil
}

// withoutMisfits removes the best match for a word from known until that match is not among the
// rejecting keys. It reports whether a suggestion or a hint is left. The other rejecting keys stay,
// because mistake.Likely recognizes the type of a map by its keys.
func withoutMisfits(word string, known, rejecting []string) (rest []string, matched bool) {
	rest = slices.Clone(known)
	for {
		meant, hint := mistake.Likely(word, rest)
		i := slices.Index(rest, meant)
		if i < 0 || !slices.Contains(rejecting, meant) {
			return rest, meant != "" || hint != ""
		}
		rest = slices.Delete(rest, i, i+1)
	}
}

// mayLackUnit reports whether a value is a plain number, as in "latency: 20", which says little
// about the key that was meant.
func mayLackUnit(value *Node) bool {
	_, err := strconv.ParseFloat(value.Text, 64)
	return err == nil
}

// misplaced returns the error for an entry that belongs in a nested map, at one of these paths.
func misplaced(e Entry, paths [][]string) mistake.Error {
	slices.SortStableFunc(paths, func(a, b []string) int { return len(a) - len(b) })
	var dotted []string
	for _, path := range paths {
		dotted = words.Once(dotted, strings.Join(path, "."))
	}
	example := e.Value
	for _, key := range slices.Backward(paths[0][1:]) {
		example = NewMap(NewEntry(key, example))
	}
	hint := fmt.Sprintf("it is a nested key: write %s: %s", paths[0][0], example)
	if len(dotted) > 1 {
		hint += "; other matches: " + mistake.Enumerate(dotted[1:])
	}
	return mistake.Error{
		Kind: mistake.UnknownKey, Name: e.Key.Text, Hint: hint,
		Message: fmt.Sprintf("unknown key %s; did you mean %q?", quoted(e.Key.Text), dotted[0]),
	}
}
