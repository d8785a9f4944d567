package decode

import (
	"slices"

	"nines/experiments/document"
	"nines/experiments/internal/scenarios/mistake"
)

// unnamed returns the errors of parts that have no names for their entries, or nil. They are told
// alone, because all that refers to such a name is wrong, too.
func unnamed(tree *document.Node) error {
	var r document.Reader
	for _, part := range [][2]string{
		{"sites", "{A: 2, B: 1}"}, {"systems", "{web: {kind: service}}"}, {"load", "{users: {calls: web, rate: 100/s}}"},
		{"faults", "{down: {crash: web, at: 10s}}"}, {"study.variants", "{few: {}, many: {systems.web.machines: 5}}"},
	} {
		n, hint := at(tree, part[0]), "each entry has a name that you choose, as in "+part[1]
		isPlain := func(e document.Entry) bool { return e.Value.Kind == document.Text }
		switch {
		case n == nil || n.Kind == document.Null:
		case n.Kind != document.Map:
			r.Report(n, "expected a map such as {key: value}, found "+n.Kind.String(), hint)
		case part[0] != "sites" && len(n.Entries) > 1 && isPlain(n.Entries[0]) && slices.ContainsFunc(n.Entries[1:], isPlain):
			r.Report(n, "expected names, each with a map", hint)
		}
	}
	return r.Err()
}

// isAboutWrong tells whether an error, or the value at which it is, names a system that is wrong
// and has been reported. The value may be nil.
func (d *decoder) isAboutWrong(err error, value *document.Node) bool {
	return slices.Contains(d.wrong, mistake.Of(err).Name) || value != nil && slices.Contains(d.wrong, value.Text)
}
