package spans

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"slices"
)

// syntaxError reports malformed JSON. It does not quote the input, which may contain secrets.
type syntaxError struct{ error }

var errTruncated = syntaxError{errors.New("the JSON is cut off")}

// nonFinite holds the number literals that Python writes although they are not valid JSON.
var nonFinite = map[string]bool{"NaN": true, "Infinity": true, "-Infinity": true}

// scanner reads JSON in one pass. A json.Decoder scans each span twice, and with it reading took
// more than twice the time of plain decoding. After an error, all methods return at once.
type scanner struct {
	in             io.Reader
	readErr        error // why no more input comes
	buffer         []byte
	at             int    // the read position in buffer
	before         int64  // bytes before the buffer
	lineBreaks     int    // line ends so far
	begin          int64  // the input offset at which the current line starts
	line           int    // of the last byte that was taken, from 1
	depth          int    // the number of open lists and objects
	documentPrefix string // how the document starts, such as {"traceId", if that marks a JSON Lines format; or ""
	err            error
}

// ensureBuffered reads until size unread bytes are buffered, and reports whether they are. It may move the buffered
// bytes, which invalidates slices of the buffer.
func (s *scanner) ensureBuffered(size int) bool {
	for len(s.buffer)-s.at < size && s.readErr == nil {
		rest := s.buffer[:copy(s.buffer, s.buffer[s.at:])]
		s.buffer, s.before, s.at = slices.Grow(rest, 16<<10), s.before+int64(s.at), 0
		n, err := s.in.Read(s.buffer[len(s.buffer):cap(s.buffer)])
		if s.buffer, s.readErr = s.buffer[:len(s.buffer)+n], err; s.before > BytesMax {
			s.readErr = fmt.Errorf("%w: more than %d GiB", ErrLimit, BytesMax>>30)
		} else if size > ValueBytesMax {
			s.readErr = fmt.Errorf("%w: one value has more than %d MiB", ErrLimit, ValueBytesMax>>20)
		}
	}
	return len(s.buffer)-s.at >= size
}

// hasPrefix reports whether the unread input starts with text.
func (s *scanner) hasPrefix(text string) bool {
	return s.ensureBuffered(len(text)) && string(s.buffer[s.at:s.at+len(text)]) == text
}

func (s *scanner) column() int64 { return s.before + int64(s.at) - s.begin + 1 }

// peek skips space, and returns the next byte, or 0.
func (s *scanner) peek() byte {
	if s.at < len(s.buffer) && s.buffer[s.at] > ' ' && s.err == nil {
		return s.buffer[s.at]
	}
	for s.err == nil && (s.at < len(s.buffer) || s.ensureBuffered(1)) {
		switch c := s.buffer[s.at]; c {
		case ' ', '\t', '\r':
			s.at++
		case '\n':
			s.at, s.lineBreaks, s.begin = s.at+1, s.lineBreaks+1, s.before+int64(s.at)+1
			// A line that was cut off where a value is due must not take the next line for that value.
			// The exact key "resource" occurs inside an OTLP document, unlike "resourceSpans", which starts one.
			startsNextDocument := s.depth > 0 && s.documentPrefix != "" && s.hasPrefix(s.documentPrefix) && !s.hasPrefix(`{"resource"`)
			if startsNextDocument {
				s.err = errTruncated
			}
		default:
			return c
		}
	}
	return 0
}

// take moves past the next byte if it is the given one.
func (s *scanner) take(c byte) bool {
	if s.peek() != c {
		return false
	}
	s.at, s.line = s.at+1, s.lineBreaks+1
	return true
}

func (s *scanner) expect(c byte) {
	if !s.take(c) {
		s.fail()
	}
}

// fail records a syntax error at the read position, unless there already is an error. At the end of a line or of
// the input, or at the start of a new document, it reports truncated JSON.
func (s *scanner) fail() {
	switch {
	case s.err != nil:
	case !s.ensureBuffered(1), s.hasPrefix("\n"), s.hasPrefix("\r"), s.depth > 0 && s.atDocument():
		s.err = errTruncated
	default:
		s.line, s.err = s.lineBreaks+1, syntaxError{fmt.Errorf("the JSON is damaged at byte %d of the line", s.column())}
	}
}

func (s *scanner) atDocument() bool { return s.column() == 1 && (s.hasPrefix("{") || s.hasPrefix("[")) }

// skipToNextDocument drops all input up to a line that may begin a document.
func (s *scanner) skipToNextDocument() {
	for s.err, s.depth = nil, 0; (s.peek() != 0 || s.ensureBuffered(1)) && !s.atDocument(); {
		size := bytes.IndexByte(s.buffer[s.at:], '\n')
		if size < 0 {
			size = len(s.buffer) - s.at
		}
		s.at, s.line = s.at+size, s.lineBreaks+1
	}
}

// members reads a list or an object, and lets a function read each member.
func (s *scanner) members(open, shut byte, member func()) {
	s.expect(open)
	if s.depth++; s.depth > DepthMax && s.err == nil {
		s.err = fmt.Errorf("%w: lists and objects are nested more than %d deep", ErrLimit, DepthMax)
	}
	if !s.take(shut) {
		for more := s.err == nil; more; more = s.take(',') {
			member()
		}
		s.expect(shut)
	}
	s.depth--
}

// key reads an object key and its colon, and returns the key's entry in meanings, or the zero value.
func key[T comparable](s *scanner, meanings map[string]T) T {
	if s.peek() != '"' {
		s.fail()
	}
	meaning := meanings[string(s.scalar())]
	s.expect(':')
	return meaning
}

// scalar consumes any JSON value. It returns strings, numbers and booleans alike as text, because exporters
// disagree on the types, and nil for anything else. The text is valid until the next read.
func (s *scanner) scalar() []byte {
	switch s.peek() {
	case '"':
		return s.quoted()
	case '[':
		s.members('[', ']', func() { s.scalar() })
	case '{':
		s.members('{', '}', func() { key[bool](s, nil); s.scalar() })
	default:
		return s.literal()
	}
	return nil
}

// quoted reads a JSON string and returns its contents. A string without escapes is returned without copying.
func (s *scanner) quoted() []byte {
	size, hasEscapes := 1, false
	for s.line = s.lineBreaks + 1; s.ensureBuffered(size + 1); {
		rest := s.buffer[s.at:]
		for size < len(rest) && rest[size] != '"' && rest[size] != '\\' && rest[size] >= ' ' {
			size++
		}
		if size == len(rest) {
			continue
		}
		if rest[size] == '\\' {
			if size, hasEscapes = size+1, true; s.ensureBuffered(size+1) && s.buffer[s.at+size] >= ' ' {
				size++
			}
			continue
		}
		if rest[size] != '"' {
			break
		}
		if !hasEscapes {
			s.at += size + 1
			return rest[1:size]
		}
		var text string
		if json.Unmarshal(rest[:size+1], &text) != nil {
			break
		}
		s.at += size + 1
		return []byte(text)
	}
	s.at += size
	s.fail()
	return nil
}

// literal reads a number, a boolean or null, and returns its text, or nil for null.
func (s *scanner) literal() []byte {
	size, isWhole := 0, true
	for ; s.err == nil && (s.at+size < len(s.buffer) || s.ensureBuffered(size+1)); size++ {
		if c := s.buffer[s.at+size]; c <= ' ' || c == ',' || c == '}' || c == ']' || c == '{' || c == '[' || c == '"' {
			break
		} else if c < '0' || c > '9' {
			isWhole = false
		}
	}
	text := s.buffer[s.at : s.at+size]
	if size == 0 || !isWhole && !json.Valid(text) && !nonFinite[string(text)] {
		s.fail()
		return nil
	}
	if s.at, s.line = s.at+size, s.lineBreaks+1; text[0] == 'n' {
		return nil
	}
	return bytes.TrimSuffix(text, []byte(".0")) // some tools write all numbers as fractions
}
