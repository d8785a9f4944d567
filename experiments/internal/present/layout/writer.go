package layout

import (
	"bytes"
	"fmt"
)

// writer builds a document from trusted format strings and untrusted arguments, which it escapes.
type writer struct {
	bytes.Buffer
	escape func(string) string
}

// add is like Fprintf with escaped arguments. markup must not contain user input.
func (w *writer) add(markup string, texts ...string) {
	escaped := make([]any, len(texts))
	for i, text := range texts {
		escaped[i] = w.escape(text)
	}
	fmt.Fprintf(w, markup, escaped...)
}

// optional adds nothing if the text is empty.
func (w *writer) optional(markup, text string) {
	if text != "" {
		w.add(markup, text)
	}
}
