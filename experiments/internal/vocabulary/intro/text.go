package intro

import (
	"regexp"
	"strings"
)

// codeSpan matches the only markup that documentation strings have: a key or value in backticks.
var codeSpan = regexp.MustCompile("`[^`]+`")

// CutAt returns text up to the first of the separators, without a final period. It ignores
// separators between backticks, such as the colon in `ack: one`.
func CutAt(text string, separators ...string) string {
	masked := codeSpan.ReplaceAllStringFunc(text, func(span string) string { return strings.Repeat("`", len(span)) })
	end := len(text)
	for _, separator := range separators {
		if i := strings.Index(masked, separator); i >= 0 {
			end = min(end, i)
		}
	}
	return strings.TrimSuffix(text[:end], ".")
}

var markupEscaper = strings.NewReplacer(`\`, `\\`, "*", `\*`, "_", `\_`, "<", `\<`, "~", `\~`, "|", `\|`, "`", "\\`", "$", `\$`)

// Markdown converts a documentation string to one line of Markdown. Text in backticks becomes a
// code span, and all other markup characters are escaped.
func Markdown(text string) string { return markdown(text, "|") }

// MarkdownCell is like Markdown, but for a table cell, which a pipe would end even within a code span.
func MarkdownCell(text string) string { return markdown(text, `\|`) }

func markdown(text, pipeInCode string) string {
	text = strings.Join(strings.Fields(text), " ")
	var b strings.Builder
	done := 0
	for _, span := range codeSpan.FindAllStringIndex(text, -1) {
		b.WriteString(markupEscaper.Replace(text[done:span[0]]))
		b.WriteString(strings.ReplaceAll(text[span[0]:span[1]], "|", pipeInCode))
		done = span[1]
	}
	return b.String() + markupEscaper.Replace(text[done:])
}
