package document

import (
	"slices"
	"strings"
	"unicode/utf8"
)

const (
	// pageWidth is how wide a line may be for a collection to stand in it.
	pageWidth = 80
	// indentStep is how far each level is indented.
	indentStep = "  "
)

// Print returns the canonical text of a tree: the same tree gives the same
// bytes, and Parse reads an equal tree back. Entries keep their order. A
// collection stands on one line if it fits there, texts of several lines stand
// below a |, and quotes appear only where YAML could misread a text.
//
// Indentation takes room: what was read from 4 MiB may be too large for Parse
// once it is printed.
func Print(n *Node) []byte {
	var b strings.Builder
	switch {
	case len(n.Entries)+len(n.Items) > 0:
		writeLines(&b, n, "")
	case n.Kind == Text:
		b.WriteString(quote(n.Text) + "\n")
	default:
		b.WriteString(n.String() + "\n")
	}
	return []byte(b.String())
}

// writeLines writes a collection with a line or more for each element, the
// first one where the builder stands.
func writeLines(b *strings.Builder, n *Node, indent string) {
	for i, entry := range n.Entries {
		if i > 0 {
			b.WriteString(indent)
		}
		key := quote(entry.Key.Text) + ":"
		b.WriteString(key)
		writeValue(b, entry.Value, indent, key)
	}
	for i, item := range n.Items {
		if i > 0 {
			b.WriteString(indent)
		}
		b.WriteByte('-')
		writeValue(b, item, indent, "-")
	}
}

// writeValue writes what follows a key or a dash: the rest of its line, and
// the lines below it.
func writeValue(b *strings.Builder, n *Node, indent, before string) {
	if n.Kind == Text {
		writeText(b, n.Text, indent+indentStep)
		return
	}
	line := " " + n.String() + "\n"
	isLong := utf8.RuneCountInString(indent+before+line) > pageWidth+1 || strings.Contains(line, `\n`) ||
		slices.ContainsFunc(n.Entries, func(e Entry) bool { return isBinary(e.Value.Text) })
	switch {
	case len(n.Entries)+len(n.Items) == 0 || !isLong:
		b.WriteString(line)
		return
	case before == "-":
		b.WriteByte(' ')
	default:
		b.WriteString("\n" + indent + indentStep)
	}
	writeLines(b, n, indent+indentStep)
}

// writeText writes a text behind a key or a dash; one of several lines stands
// below a |, or |- where the last line has no end.
func writeText(b *strings.Builder, text, indent string) {
	body, ended := strings.CutSuffix(text, "\n")
	switch {
	case !isBlockText(text):
		b.WriteString(" " + quote(text) + "\n")
		return
	case ended:
		b.WriteString(" |\n")
	default:
		b.WriteString(" |-\n")
	}
	for line := range strings.SplitSeq(body, "\n") {
		if line != "" {
			b.WriteString(indent + line)
		}
		b.WriteByte('\n')
	}
}

// String prints a node on one line, as it may stand in a flow collection or
// behind the = of a setting.
func (n *Node) String() string {
	var parts []string
	for _, item := range n.Items {
		parts = append(parts, item.String())
	}
	for _, entry := range n.Entries {
		parts = append(parts, quoteFlow(entry.Key.Text)+": "+entry.Value.String())
	}
	switch n.Kind {
	case Text:
		return quoteFlow(n.Text)
	case List:
		return "[" + strings.Join(parts, ", ") + "]"
	case Map:
		return "{" + strings.Join(parts, ", ") + "}"
	}
	return "~"
}

// String prints the entry as a setting; ParseSetting reads it back.
func (e Entry) String() string { return e.Key.Text + "=" + e.Value.String() }
