package document

import (
	"errors"
	"fmt"
	"strings"
	"unicode/utf8"

	"go.yaml.in/yaml/v4"
)

// unread says why a text may not begin with a character, or "". YAML has a use
// for these that documents do without, or keeps them for later.
func unread(first rune) string {
	switch first {
	case '!':
		return "tags (!name) are not read here: quote a text that begins with !"
	case '%':
		return "directives (%) are not read here: remove a line such as %YAML, or quote a text that begins with %"
	case '@', '`':
		return "no text may begin with @ or `: quote it"
	}
	return ""
}

// syntaxError says in a beginner's words what the library means, whose own
// words describe the parser's state rather than the text.
func syntaxError(src *source, failure error) *Error {
	e, ok := errors.AsType[*yaml.LoadError](failure)
	if !ok {
		return &Error{File: src.name, Message: failure.Error()}
	}
	at, begin := src.at(e.Mark.Line, e.Mark.Column), src.at(e.ContextMark.Line, e.ContextMark.Column)
	_, here := at.around()
	_, opened := begin.around()
	if err := mistyped(at, begin, e.Message); err != nil {
		return err
	}
	switch {
	case strings.HasPrefix(e.Message, "unknown anchor"):
		return newError(at, "this alias has no anchor above it", "quote a text that begins with *")
	case strings.HasSuffix(e.ContextMsg, "an alias") || strings.HasSuffix(e.ContextMsg, "an anchor"):
		return newError(begin, "an anchor (&name) or an alias (*name) needs a name of ASCII letters and digits", "quote a text that begins with & or *")
	case unread(here) != "":
		return newError(at, unread(here), "")
	case unread(opened) != "":
		return newError(begin, unread(opened), "")
	}
	switch e.Message {
	case "found unexpected end of stream", "found unexpected document indicator":
		return newError(begin, fmt.Sprintf("this %c is not closed", opened), "")
	case "did not find expected ',' or ']'", "did not find expected ',' or '}'":
		if here == 0 {
			return newError(begin, fmt.Sprintf(`this "%c" is not closed`, opened), "")
		}
		closing := map[rune]rune{'[': ']', '{': '}'}[opened]
		return newError(at, fmt.Sprintf(`expected "," or "%c" here`, closing),
			fmt.Sprintf(`the "%c" in line %d is still open`, opened, begin.Line))
	case "mapping values are not allowed in this context":
		return misplacedColon(at)
	case "could not find expected ':'":
		return notAnEntry(begin)
	case "did not find expected key", "did not find expected '-' indicator", "did not find expected <document start>":
		return newError(at, "this does not belong here: check the indentation, and quotes and commas before it", "")
	case "did not find expected node content":
		if here == 0 { // the text ends, which the library counts as a new line
			at = src.at(at.Line-1, utf8.RuneCountInString(src.line(at.Line-1))+1)
		}
		return newError(at, "expected a value here", "")
	case "found character that cannot start any token":
		return newError(at, fmt.Sprintf(`no text may begin with "%c" here: quote it`, here), "")
	}
	if opened == '"' {
		return newError(at, e.Message, `write \\ for a backslash`)
	}
	return newError(at, e.Message, "")
}

// misplacedColon explains a colon in the middle of a text.
func misplacedColon(at Position) *Error {
	if before, _ := at.split(); strings.Contains(string(before), ": ") {
		return newError(at, "a key: value pair is not allowed here", `a text that holds ": " needs quotes`)
	}
	// The text began on the line above. If both are indented alike, that line is
	// no entry.
	indent := indentation(at.source.line(at.Line))
	if indent == indentation(at.source.line(at.Line-1)) {
		return notAnEntry(at.source.at(at.Line-1, indent+1))
	}
	return newError(at, "a key: value pair is not allowed here", "is this line indented too far?")
}

// indentation returns how many blanks a line begins with, or -1 if it holds
// nothing else.
func indentation(line string) int {
	return strings.IndexFunc(line, func(r rune) bool { return r != ' ' })
}

func notAnEntry(at Position) *Error {
	return newError(at, "expected key: value here", `a space must follow the ":"`)
}
