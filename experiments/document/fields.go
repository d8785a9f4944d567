package document

import (
	"slices"
	"strings"

	"nines/experiments/internal/scenarios/mistake"
	"nines/sim/words"
)

// Fields reads a map whose keys a program knows. Asking for a key declares
// it, so that Done can tell which keys nobody asked for:
//
//	f := r.Map(n)
//	at := r.Duration(f.Need("at"))
//	length := r.Duration(f.Get("for"))
//	f.Done()
type Fields struct {
	reader *Reader
	node   *Node // nil if there is no map to read
	known  []string

	lacking    []lack
	describers []func() []Key // see Describe
}

// Map begins to read a map. A missing node has no keys and lacks none, for
// its absence is reported, or excused, where it was looked up; a key with
// nothing after it is an empty map.
func (r *Reader) Map(n *Node) *Fields {
	f := &Fields{reader: r}
	if n == nil {
		return f
	}
	if n.Kind == Map || n.Kind == Null {
		f.node = n
	} else {
		r.Errorf(n, "expected a map such as {key: value}, found %s", n.Kind)
	}
	return f
}

// Get returns the value of an optional key, or nil.
func (f *Fields) Get(key string) *Node {
	f.declare(key)
	return f.node.Get(key)
}

// Need returns the value of a key that must be there; if it is not, it reports
// that and returns nil.
func (f *Fields) Need(key string) *Node {
	value := f.Get(key)
	if value == nil && f.node != nil {
		f.lacks(mistake.Lacks(key, ""), key)
	}
	return value
}

// Choose returns the one of several keys that is there, with its value: the
// key that tells what kind of thing the map describes. None and more than one
// are reported; then the key is "". Once it is clear which, Done offers none of
// the others.
func (f *Fields) Choose(keys ...string) (string, *Node) {
	chosen := ""
	for _, key := range keys {
		switch {
		case f.node.Get(key) == nil:
		case chosen == "":
			chosen = key
		default:
			clash := f.node.Entries[f.node.find(key)].Key
			f.reader.Errorf(clash, "%q and %q exclude each other", chosen, key)
			f.declare(keys...)
			return "", nil
		}
	}
	if chosen != "" {
		f.declare(chosen)
		return chosen, f.node.Get(chosen)
	}
	f.declare(keys...)
	if f.node != nil {
		hint := "one of: " + strings.Join(keys, ", ")
		f.lacks(mistake.Error{Kind: mistake.MissingKey, Message: "missing a key that selects the type of this entry", Hint: hint}, keys...)
	}
	return "", nil
}

// Done reports all keys that were not asked for, and suggests the one that was
// probably meant.
func (f *Fields) Done() {
	if f.node == nil {
		return
	}
	for _, entry := range f.node.Entries {
		if !slices.Contains(f.known, entry.Key.Text) {
			f.unknown(entry)
			for _, name := range entry.Value.keys() {
				f.reader.unread[name] = true
			}
		}
	}
}

// declare notes keys as known.
func (f *Fields) declare(keys ...string) {
	for _, key := range keys {
		if !slices.Contains(f.known, key) {
			f.known = append(f.known, key)
		}
	}
}

// lack is the error that a map has none of some keys.
type lack struct {
	keys []string
	err  *Error
}

// lacks reports such an error. Done takes it back if an unknown key explains it.
func (f *Fields) lacks(e mistake.Error, keys ...string) {
	f.reader.ReportError(f.node, e)
	f.lacking = append(f.lacking, lack{keys, f.reader.index[errorIdentity{f.node.Pos, e.Message}]})
}

// unknown reports a key that nobody asked for, instead of the missing key that it stands for.
func (f *Fields) unknown(entry Entry) {
	r, key := f.reader, entry.Key
	known, nested := f.known, [][]string(nil)
	if len(r.found) <= 5*errorsMax { // later errors are not shown; see suggestible
		known, nested = f.candidates(entry)
	}
	if nested != nil {
		r.ReportError(key, misplaced(entry, nested))
		return
	}
	meant, advice := mistake.Likely(key.Text, known)
	if near := words.Nearest(key.Text, known); near != "" && f.node.Get(meant) != nil { // a slip is more likely than a second word for a key
		known, meant = []string{near}, near
	}
	wrong := unknown("key", key.Text, known)
	wrong.Kind = mistake.UnknownKey
	if wrong.Lists { // list all keys, including those that reject the value
		wrong = wrong.Listing(f.known)
	}
	i := slices.IndexFunc(f.lacking, func(l lack) bool { return l.explainedBy(key.Text) || slices.Contains(l.keys, meant) })
	if i < 0 && meant == "" && advice == "" && len(f.lacking) == 1 && len(f.lacking[0].keys) <= 4 { // more would not fit into a sentence
		i, meant = 0, f.lacking[0].keys[0]
		wrong.Message += `, and "` + strings.Join(f.lacking[0].keys, `" or "`) + `" is missing`
	}
	if i >= 0 {
		r.found = slices.DeleteFunc(r.found, func(e *Error) bool { return e == f.lacking[i].err })
		f.lacking = slices.Delete(f.lacking, i, i+1)
	}
	r.misspelt(key, meant, wrong)
}

func (l lack) explainedBy(key string) bool {
	meant, hint := mistake.Likely(key, l.keys)
	return meant != "" || hint != "" && len(l.keys) > 1
}

// Abandon is Done for a map whose other keys are not known, because the key that says what it is
// is missing. It reports only a key that was probably meant as that one.
func (f *Fields) Abandon() {
	for i := 0; len(f.lacking) > 0 && i < len(f.node.Entries); i++ {
		if key := f.node.Entries[i].Key; !slices.Contains(f.known, key.Text) && f.lacking[0].explainedBy(key.Text) {
			f.known = f.lacking[0].keys
			f.unknown(f.node.Entries[i])
		}
	}
}
