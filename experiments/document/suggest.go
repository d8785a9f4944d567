package document

import "nines/experiments/internal/scenarios/mistake"

// Missing reports a name that nothing bears, with the name that was probably
// meant or else all there are. what says what was looked for: "system".
func (r *Reader) Missing(n *Node, what, name string, known []string) {
	r.ReportError(n, mistake.Unknown(what, name, r.suggestible(known)))
}

// suggestible returns the names among which a suggestion is looked for. Few errors are shown,
// so thousands of wrong names are not each compared with thousands of right ones.
func (r *Reader) suggestible(names []string) []string {
	if len(r.found) > 5*errorsMax {
		return names[:min(len(names), 50)]
	}
	return names
}

// Missing returns what Reader.Missing reports.
func Missing(what, name string, known []string) (message, hint string) {
	e := mistake.Unknown(what, name, known)
	return e.Message, e.Hint
}

// MissingText is Missing in one line, for errors within a text.
func MissingText(what, name string, known []string) string {
	return mistake.Unknown(what, name, known).Error()
}

// unknown returns the error about a word that is none of names.
func unknown(what, word string, names []string) mistake.Error {
	e := mistake.Unknownf(word, "unknown %s %s", what, quoted(word)).Among(names)
	if len(names) == 0 {
		e.Hint = "none is known here"
	}
	return e
}
