package yamledit

import (
	"regexp"
	"sort"
	"strings"
	"unicode"
	"unicode/utf8"

	"nines/experiments/document"
)

// source is a text in which places are offsets of bytes. A tree tells only where its values
// begin; source finds where they end.
type source struct {
	text    string
	starts  []int  // of the lines
	newline string // what ends the first line
}

// span is some bytes of a source.
type span struct{ from, to int }

// lineEnds are those that document.Parse knows.
var lineEnds = regexp.MustCompile("\r\r\n|\r\n|\r|\n")

func newSource(text string) source {
	s := source{text, []int{len(text) - len(strings.TrimPrefix(text, "\ufeff"))}, "\n"}
	for i, end := range lineEnds.FindAllStringIndex(text, -1) {
		if s.starts = append(s.starts, end[1]); i == 0 {
			s.newline = text[end[0]:end[1]]
		}
	}
	return s
}

// byteAt returns 0 beyond the text.
func (s source) byteAt(at int) byte {
	if at < 0 || at >= len(s.text) {
		return 0
	}
	return s.text[at]
}

// offset returns where a node stands, with its anchor.
func (s source) offset(n *document.Node) int {
	at := s.starts[max(0, min(n.Pos.Line, len(s.starts))-1)]
	for range n.Pos.Column - 1 {
		_, size := utf8.DecodeRuneInString(s.text[at:])
		at += size
	}
	return at
}

// begin returns where a value begins, behind its anchor.
func (s source) begin(n *document.Node) int {
	at := s.offset(n)
	if s.byteAt(at) != '&' {
		return at
	}
	return s.skipComments(s.anchorEnd(at))
}

func (s source) anchorEnd(at int) int {
	return at + strings.IndexAny(s.text[at:]+" ", " \t\r\n,[]{}")
}

// line returns the number of the line of a place, from 0.
func (s source) line(at int) int { return max(0, sort.SearchInts(s.starts, at+1)-1) }

func (s source) lineEnd(at int) int {
	if i := strings.IndexAny(s.text[at:], "\r\n"); i >= 0 {
		return at + i
	}
	return len(s.text)
}

func (s source) nextLine(at int) int {
	if next := s.line(at) + 1; next < len(s.starts) {
		return s.starts[next]
	}
	return len(s.text)
}

// indent returns as many blanks as there are characters before a place in its line.
func (s source) indent(at int) string {
	return strings.Repeat(" ", utf8.RuneCountInString(s.text[s.starts[s.line(at)]:at]))
}

// leads tells whether only blanks stand before a place in its line.
func (s source) leads(at int) bool { return s.skipBlanks(s.starts[s.line(at)]) == at }

func (s source) skipBlanks(at int) int {
	return len(s.text) - len(strings.TrimLeftFunc(s.text[at:], func(r rune) bool { return r == '\t' || unicode.Is(unicode.Zs, r) }))
}

// skipComments skips blanks, line ends and comments.
func (s source) skipComments(at int) int {
	for {
		if at = len(s.text) - len(strings.TrimLeft(s.text[at:], " \t\r\n")); s.byteAt(at) != '#' {
			return at
		}
		at = s.lineEnd(at)
	}
}

// blockEnd returns the end of the last line that belongs to a key or a dash of a block. The dashes
// of a list may stand right below its key.
func (s source) blockEnd(at int, isKey bool) int {
	end, depth := s.lineEnd(at), len(s.indent(at))
	for _, start := range s.starts[s.line(at)+1:] {
		first := s.skipBlanks(start)
		switch line := s.text[first:s.lineEnd(first)]; {
		case line == "" || line[0] == '#' && first-start <= depth:
		case first-start > depth, line[0] == '}', line[0] == ']', isKey && first-start == depth && strings.HasPrefix(line+" ", "- "):
			end = first + len(line)
		default:
			return end
		}
	}
	return end
}

// tokenEnd returns the end of a text, an alias, or a collection in brackets.
func (s source) tokenEnd(at int, inFlow bool) int {
	switch s.byteAt(at) {
	case '{', '[':
		_, end := s.flow(at)
		return end
	case '"', '\'':
		return s.quoteEnd(at)
	}
	return s.plainEnd(at, inFlow)
}

func (s source) quoteEnd(open int) int {
	quote := s.text[open]
	for at := open + 1; at < len(s.text); at++ {
		switch c := s.text[at]; {
		case quote == '"' && c == '\\', quote == '\'' && c == quote && s.byteAt(at+1) == quote:
			at++
		case c == quote:
			return at + 1
		}
	}
	return len(s.text)
}

// plainEnd returns the end of a text without quotes, or of its first line. As in document.Parse,
// nothing ends it between parentheses.
func (s source) plainEnd(from int, inFlow bool) int {
	at, depth := from, 0
	for end := s.lineEnd(from); at < end; at++ {
		switch c := s.text[at]; {
		case c == '(':
			depth++
		case c == ')' && depth > 0:
			depth--
		case depth > 0:
		case s.opensComment(at), inFlow && strings.IndexByte(",:[]{}", c) >= 0:
			end = at
			at--
		}
	}
	return from + len(strings.TrimRight(s.text[from:at], " \t"))
}

func (s source) opensComment(at int) bool {
	before, _ := utf8.DecodeLastRuneInString(s.text[:at])
	return s.text[at] == '#' && (at == 0 || unicode.IsSpace(before))
}

func (s source) flowItems(open int) []span {
	items, _ := s.flow(open)
	return items
}

// flow returns the items of the collection that opens at a place, and its end.
func (s source) flow(open int) (items []span, end int) {
	fresh := true
	for at := s.skipComments(open + 1); at < len(s.text); at = s.skipComments(end) {
		switch end = at + 1; s.text[at] {
		case '}', ']':
			return items, end
		case ',':
			fresh = true
			continue
		case '&':
			end = s.anchorEnd(at)
		case ':':
		default:
			end = max(end, s.tokenEnd(at, true))
		}
		if fresh {
			items, fresh = append(items, span{from: at}), false
		}
		items[len(items)-1].to = end
	}
	return items, len(s.text)
}

// comments returns those between two places. It may take a part of a text for one.
func (s source) comments(from, to int) (found []string) {
	for at := from; at < to; at++ {
		if s.opensComment(at) {
			found = append(found, s.text[at:s.lineEnd(at)])
			at = s.lineEnd(at)
		}
	}
	return found
}
