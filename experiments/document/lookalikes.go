package document

import (
	"fmt"
	"regexp"
	"strings"
	"unicode"
)

// Input methods and word processors put characters in place of ASCII that look like it.
// They are right in prose, so they are only named where something else has gone wrong.

// lookalike says what a character is and what to type instead, or "".
func lookalike(r rune) string {
	ascii, what := "", "full-width"
	switch {
	case r <= unicode.MaxASCII:
	case unicode.IsSpace(r):
		return fmt.Sprintf("%U is a no-break or full-width space: type an ASCII space instead", r)
	case r == '\u200b':
		return fmt.Sprintf("%U is an invisible, zero-width space: delete it", r)
	case r == '：':
		ascii = ": "
	case '！' <= r && r <= '～':
		ascii = string(r - '！' + '!')
	case r >= '、':
		ascii = map[rune]string{'、': ",", '。': ".", '【': "[", '】': "]", '《': "<", '》': ">"}[r]
	default:
		what, ascii = "typographic", map[rune]string{'“': `"`, '”': `"`, '„': `"`, '‘': "'", '’': "'", '–': "-", '—': "-", '−': "-", '≥': ">=", '≤': "<="}[r]
	}
	if ascii == "" {
		return ""
	}
	return fmt.Sprintf(`"%c" is a %s character: type the ASCII %q instead`, r, what, ascii)
}

var inQuotes = regexp.MustCompile(`"[^"]*"`)

// typoHint returns a hint for a text that could not be read, or "".
func typoHint(text string) string {
	text = inQuotes.ReplaceAllString(text, "")
	for _, r := range text {
		if hint := lookalike(r); hint != "" {
			return hint
		}
	}
	if commaInNumber.MatchString(text) && !strings.Contains(text, "where(") {
		return commaHint
	}
	return ""
}

// misleading returns an error at the first lookalike of a line that stands where YAML has
// its marks: up to the start of the value, or within brackets. Otherwise it returns nil.
func misleading(src *source, number int) *Error {
	_, line := src.at(number, 1).split()
	quote, inValue, flow := rune(0), false, false
	for i, r := range line {
		switch {
		case quote != 0:
			if r == quote {
				quote = 0
			}
		case r == '"' || r == '\'':
			quote = r
		case lookalike(r) != "":
			return newError(src.at(number, i+1), lookalike(r), "")
		case r == '{' || r == '[':
			flow = true
		case r == '#' || inValue && !flow && r != ' ' && !unicode.IsDigit(r):
			return nil
		case r == ':':
			inValue = true
		}
	}
	return nil
}

// mistyped explains a syntax error by a character that does not show what it is, or
// returns nil. The error lies at a place, within something that began at another.
func mistyped(at, begin Position, message string) *Error {
	src, lines := at.source, []int{at.Line}
	switch {
	case strings.HasPrefix(message, "mapping values"): // a text has run on from the line above
		above := at.Line - 1
		for above > 1 && strings.TrimSpace(src.line(above)) == "" {
			above--
		}
		lines = []int{above, at.Line}
	case strings.Contains(message, "expected ':'"):
		lines = []int{begin.Line}
	case strings.Contains(message, "expected ','"):
		lines = []int{at.Line, max(begin.Line, at.Line-1), begin.Line}
	}
	if _, here := at.around(); here == '\t' || strings.Contains(message, "tab character") {
		return newError(at, "found a tab: YAML must be indented with spaces", "replace the tab with spaces")
	}
	if strings.HasPrefix(src.line(at.Line), "```") {
		return newError(at, "found a Markdown code fence: remove the lines that begin with ```", "")
	}
	for line := 1; line <= at.Line; line++ { // a wrong indentation may show much later
		if strings.HasPrefix(strings.TrimLeft(src.line(line), " "), "\u3000") && strings.Contains(src.line(line)+" ", ": ") {
			lines = append(lines, line)
		}
	}
	for _, line := range lines {
		if err := misleading(src, line); err != nil {
			return err
		}
	}
	return nil
}
