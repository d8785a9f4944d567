package yamledit

import (
	"slices"
	"strings"

	"nines/experiments/document"
)

// AsWritten returns an edited tree with the author's synonyms, so that an action changes no more
// of the text than it must. respelled is what decode.Respell has made of written.
func AsWritten(edited, respelled, written *document.Node) *document.Node {
	if edited.String() == respelled.String() {
		return written
	}
	if edited.Kind != document.Map || written.Kind != document.Map || len(written.Entries) != len(respelled.Entries) {
		return edited
	}
	entries := slices.Clone(edited.Entries)
	for i, e := range entries {
		k := slices.IndexFunc(respelled.Entries, func(old document.Entry) bool { return old.Key.Text == e.Key.Text })
		if k < 0 {
			continue
		}
		own, before := written.Entries[k], respelled.Entries[k].Value
		mean, isExponential := strings.CutPrefix(e.Value.Text, "exponential(")
		switch takesMean := own.Key.Text != e.Key.Text && strings.Contains(before.Text, "("); {
		case !takesMean || e.Value.Text == before.Text:
			entries[i] = document.Entry{Key: own.Key, Value: AsWritten(e.Value, before, own.Value)}
		case isExponential && own.Value.Text != before.Text: // any other value needs the key's own name
			entries[i] = document.NewEntry(own.Key.Text, document.NewText(strings.TrimSuffix(mean, ")")))
		}
	}
	return document.NewMap(entries...)
}
