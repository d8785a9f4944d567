package edn

import (
	"fmt"
	"strconv"
	"strings"
	"unicode"
	"unicode/utf16"
	"unicode/utf8"
)

// depthMax bounds the values in each other, and with them the stack.
const depthMax = 200

// Reader reads values from a text. The first error sticks, and ends the text.
type Reader struct {
	text    string
	at      int
	first   int // number of the first line
	line    int // and of the one in which counted lies
	counted int
	depth   int
	err     error
}

// NewReader reads a text from an offset on. Errors count its lines from line.
func NewReader(text string, offset, line int) *Reader {
	return &Reader{text: text, at: offset, first: line, line: line}
}

// Rest returns what has not been read.
func (r *Reader) Rest() string { return r.text[r.at:] }

// Read returns the next value.
func (r *Reader) Read() (Value, error) {
	v := r.value()
	return v, r.err
}

// Each calls visit with every value and its line. A vector or list at the top
// stands for its elements, so a long one is never in memory as a whole.
func (r *Reader) Each(visit func(v Value, line int) error) error {
	one := func() {
		r.line, r.counted = r.line+strings.Count(r.text[r.counted:r.at], "\n"), r.at
		if v := r.value(); r.err == nil {
			r.err = visit(v, r.line)
		}
	}
	for r.more() {
		if c := r.text[r.at]; c == '[' || c == '(' {
			r.inside(one)
		} else {
			one()
		}
	}
	return r.err
}

func (r *Reader) fail(at int, why string) {
	if r.err == nil {
		before := r.text[:at]
		column := 1 + utf8.RuneCountInString(before[strings.LastIndexByte(before, '\n')+1:])
		r.err = fmt.Errorf("line %d, column %d: %s", r.first+strings.Count(before, "\n"), column, why)
	}
}

func isBlank(c rune) bool { return c == ',' || unicode.IsSpace(c) }

func endsWord(c rune) bool { return isBlank(c) || strings.ContainsRune(`()[]{}";\`, c) }

// until reads up to a character, or to the end.
func (r *Reader) until(ends func(rune) bool) string {
	text := r.Rest()
	if end := strings.IndexFunc(text, ends); end >= 0 {
		text = text[:end]
	}
	r.at += len(text)
	return text
}

func (r *Reader) take(prefix string) bool {
	found := strings.HasPrefix(r.Rest(), prefix)
	if found {
		r.at += len(prefix)
	}
	return found
}

// more skips blanks, comments, discarded values and metadata, and reports
// whether something follows.
func (r *Reader) more() bool {
	for r.err == nil {
		r.until(func(c rune) bool { return !isBlank(c) })
		switch {
		case r.take(";"):
			r.until(func(c rune) bool { return c == '\n' || c == '\r' })
		case r.take("#_"), r.take("^"):
			r.value()
		default:
			return r.at < len(r.text)
		}
	}
	return false
}

func (r *Reader) value() Value {
	if r.depth++; r.depth > depthMax {
		r.fail(r.at, fmt.Sprintf("values are nested more than %d levels deep", depthMax))
	}
	defer func() { r.depth-- }()
	if !r.more() {
		r.fail(r.at, "a value is missing at the end")
		return Value{}
	}
	start := r.at
	switch c := r.text[start]; c {
	case '[', '(':
		return r.collection(Sequence)
	case '{':
		return r.collection(Map)
	case ']', ')', '}':
		r.fail(start, "unexpected "+string(c))
	case '"':
		return Value{Kind: String, Text: r.unescape(start+1, r.quoted())}
	case '#':
		return r.dispatch()
	case '\\': // a character, which may be a bracket
		_, size := utf8.DecodeRuneInString(r.text[start+1:])
		if r.at += 1 + size; size == 0 {
			r.fail(start, `a character is missing after \`)
		}
	}
	return r.atom(start)
}

func (r *Reader) atom(start int) Value {
	r.until(endsWord)
	return Value{Kind: Atom, Text: r.text[start:r.at]}
}

// inside reads a pair of brackets, and calls element for each value between them.
func (r *Reader) inside(element func()) {
	start := r.at
	i := strings.IndexByte("([{", r.text[start])
	closing := ")]}"[i : i+1]
	for r.at++; r.more(); element() {
		if r.take(closing) {
			return
		}
	}
	r.fail(start, fmt.Sprintf("this %c does not end with %s; is the file truncated?", r.text[start], closing))
}

func (r *Reader) collection(kind Kind) Value {
	v, start := Value{Kind: kind}, r.at
	r.inside(func() { v.Parts = append(v.Parts, r.value()) })
	if kind == Map && len(v.Parts)%2 == 1 {
		r.fail(start, "this map has a key without a value")
	}
	return v
}

// dispatch reads what begins with #.
func (r *Reader) dispatch() Value {
	start := r.at
	r.at++
	switch c, _ := utf8.DecodeRuneInString(r.Rest()); {
	case c == '{':
		return r.collection(Set)
	case c == ':':
		return r.namespaced()
	case unicode.IsLetter(c):
		tag := r.until(endsWord)
		return Value{Kind: Tagged, Text: tag, Parts: []Value{r.value()}}
	case c == '"':
		r.quoted()
	case c == '#', c == '\'':
		return r.atom(start)
	case c == '<': // an object, as Clojure printed it before #object
		r.until(func(c rune) bool { return c == '>' || c == '\n' })
		if !r.take(">") {
			r.fail(start, "this #< does not end with >")
		}
	default:
		r.fail(start, "# begins no value here; a comment begins with ;")
	}
	return Value{Kind: Atom, Text: r.text[start:r.at]}
}

// namespaced reads :db{:node 1}, which is {:db/node 1}.
func (r *Reader) namespaced() Value {
	start := r.at - 1
	space := r.until(endsWord)
	v := r.value()
	if v.Kind != Map || len(space) > namespaceBytesMax {
		r.fail(start, "a namespace and a map must follow #:")
		return Value{}
	}
	for i := 0; i < len(v.Parts); i += 2 {
		switch key := &v.Parts[i]; {
		case key.Kind != Atom || !strings.HasPrefix(key.Text, ":"):
		case strings.HasPrefix(key.Text, ":_/"):
			key.Text = ":" + key.Text[3:]
		case !strings.Contains(key.Text, "/"):
			key.Text = space + "/" + key.Text[1:]
		}
	}
	return v
}

// namespaceBytesMax bounds what is copied into each key of a map.
const namespaceBytesMax = 200

// quoted returns what stands between quotes, as it is written.
func (r *Reader) quoted() string {
	start := r.at
	for i := start + 1; i < len(r.text); i++ {
		switch r.text[i] {
		case '\\':
			i++
		case '"':
			r.at = i + 1
			return r.text[start+1 : i]
		}
	}
	r.fail(start, "the quotes do not close")
	return ""
}

// unescape returns the content of a string that stands at an offset.
func (r *Reader) unescape(offset int, text string) string {
	content, wrong := Unescape(text, "")
	if wrong >= 0 {
		r.fail(offset+wrong, `unknown escape; a backslash is written \\`)
	}
	return content
}

// Unescape returns the content of a string, and the offset of an unknown escape or -1. The
// characters in literal may follow a backslash too, as / may in JSON. Half a surrogate pair
// gets three bytes like its neighbours in Unicode, so that different ones stay different.
func Unescape(text, literal string) (content string, wrong int) {
	var b strings.Builder
	for i := 0; i < len(text); i++ {
		if text[i] != '\\' {
			b.WriteByte(text[i])
		} else if e := strings.IndexByte(`tnrfb\"`+literal, text[i+1]); e >= 0 {
			b.WriteByte(("\t\n\r\f\b\\\"" + literal)[e])
			i++
		} else if c := codeUnit(text[i:]); c >= 0 {
			if pair := utf16.DecodeRune(c, codeUnit(text[i+6:])); pair != unicode.ReplacementChar {
				c, i = pair, i+6
			}
			if utf16.IsSurrogate(c) {
				b.Write([]byte{0xed, 0x80 | byte(c>>6)&0x3f, 0x80 | byte(c)&0x3f})
			} else {
				b.WriteRune(c)
			}
			i += 5
		} else {
			return b.String(), i
		}
	}
	return b.String(), -1
}

// codeUnit reads \u and four digits, or returns -1.
func codeUnit(text string) rune {
	if len(text) >= 6 && text[:2] == `\u` {
		if n, err := strconv.ParseUint(text[2:6], 16, 16); err == nil {
			return rune(n)
		}
	}
	return -1
}
