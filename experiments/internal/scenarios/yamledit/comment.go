package yamledit

import (
	"strings"

	"nines/experiments/document"
)

// lineBreaks are all that end a comment, in YAML 1.1 or 1.2.
var lineBreaks = strings.NewReplacer("\r\n", "\n", "\r", "\n", "\u0085", "\n", "\u2028", "\n", "\u2029", "\n")

// Comment returns any text as whole lines of YAML comments, which begin with a mark such as "#".
// A character that a scenario may not have, even in a comment, becomes a question mark.
func Comment(mark, text string) string {
	text = document.Printable(lineBreaks.Replace(text))
	text = strings.NewReplacer("\ufffd", "?", "\ufffe", "?", "\uffff", "?").Replace(text)
	return mark + " " + strings.ReplaceAll(text, "\n", "\n"+mark+" ") + "\n"
}
