package document

import (
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"github.com/rivo/uniseg"
)

const (
	// An excerpt shows at most excerptBefore characters to the left of the
	// column in question and excerptMax in all.
	excerptMax    = 96
	excerptBefore = 56
)

// source is one text that nodes were read from, as bytes and as characters.
type source struct {
	name  string
	lines []string
	runes [][]rune
	guess string // the warning of the decoder
}

func newSource(name, text string) *source {
	src := &source{name: name, lines: strings.Split(text, "\n")}
	for _, line := range src.lines {
		src.runes = append(src.runes, []rune(line))
	}
	return src
}

// at returns a position in the source.
func (s *source) at(line, column int) Position {
	return Position{Line: line, Column: column, source: s}
}

// line returns the text of a line, or "" if there is no such line.
func (s *source) line(number int) string {
	if s == nil || number < 1 || number > len(s.lines) {
		return ""
	}
	return s.lines[number-1]
}

// split returns the line on both sides of the position.
func (p Position) split() (before, after []rune) {
	if p.source == nil || p.Line < 1 || p.Line > len(p.source.runes) {
		return nil, nil
	}
	line := p.source.runes[p.Line-1]
	at := max(0, min(p.Column-1, len(line)))
	return line[:at], line[at:]
}

// around returns the character at the position and the nearest one in front of
// it that is no blank; 0 where the line has none.
func (p Position) around() (before, here rune) {
	left, right := p.split()
	for i := len(left) - 1; i >= 0 && before == 0; i-- {
		if left[i] != ' ' && left[i] != '\t' {
			before = left[i]
		}
	}
	if len(right) > 0 {
		here = right[0]
	}
	return before, here
}

// within returns the position of a character, counted from 0, of the text of a
// node. An escape before it hides the true place; then the node's own must do.
func (n *Node) within(count int) Position {
	if n.Pos.source == nil { // a program made it, as it makes the paths of all defaults
		return n.Pos
	}
	at, text := n.Pos, []rune(n.Text)
	_, written := at.split()
	if len(written) > 0 && (written[0] == '"' || written[0] == '\'') {
		written = written[1:]
		at.Column++
	}
	block := len(written) > 0 && (written[0] == '|' || written[0] == '>')
	switch {
	case count < 0 || count > len(text):
		return n.Pos
	case !block && count <= len(written) && slices.Equal(written[:count], text[:count]):
		at.Column += count
		return at
	case count == len(text) || unicode.IsSpace(text[count]):
		return n.Pos
	case block:
		at.Line, at.Column = at.Line+1, 1
	}
	return at.following(text[:count+1], n.Pos)
}

// following returns the position of the last character of a text that begins at p and may go on
// over several lines, which YAML indents and folds.
func (p Position) following(text []rune, otherwise Position) Position {
	text = slices.DeleteFunc(slices.Clone(text), unicode.IsSpace)
	for ; p.source != nil && p.Line <= len(p.source.runes); p.Line, p.Column = p.Line+1, 1 {
		_, written := p.split()
		for i, r := range written {
			switch {
			case unicode.IsSpace(r):
			case r != text[0]:
				return otherwise
			case len(text) == 1:
				p.Column += i
				return p
			default:
				text = text[1:]
			}
		}
	}
	return otherwise
}

// excerpt returns the part of a line around column, and as many blanks as
// bring a caret under that column on a terminal.
func excerpt(line string, column int) (text, indent string) {
	runes := []rune(line)
	at := max(0, min(column-1, len(runes)))
	from, to := 0, len(runes)
	if len(runes) > excerptMax {
		from = max(0, at-excerptBefore)
		to = min(len(runes), from+excerptMax)
	}
	before, after := visible(runes[from:at]), visible(runes[at:to])
	if from > 0 {
		before = "…" + before
	}
	if to < len(runes) {
		after += "…"
	}
	return before + after, strings.Repeat(" ", uniseg.StringWidth(before))
}

// visible replaces what a terminal would act upon rather than show.
func visible(runes []rune) string {
	return strings.Map(func(r rune) rune {
		switch {
		case r == '\t':
			return '→'
		case !unicode.IsGraphic(r):
			return utf8.RuneError
		}
		return r
	}, string(runes))
}
