package charset

import (
	"bufio"
	"fmt"
	"io"
	"slices"
	"strings"
	"unicode/utf8"

	"golang.org/x/text/encoding"
	"golang.org/x/text/encoding/charmap"
	"golang.org/x/text/encoding/simplifiedchinese"
	"golang.org/x/text/encoding/unicode"
	"golang.org/x/text/transform"
)

// Stream decodes a table that may be too large to hold. It decides for each line, because the
// first character beyond ASCII may come after gigabytes.
type Stream struct {
	io.Reader        // bytes in which line ends are those of ASCII; pass each line to Line
	Warning   string // set once an expected word was found in two encodings

	isWide    bool
	clues     []clue
	spellings map[string]string // the bytes in which each word was last found
	known     characters
}

// clue is an expected word in one encoding.
type clue struct {
	word string
	encoded
}

// NewStream begins to read. A line that holds an expected word is read in the encoding of that
// word, which may also be Windows-1250, Windows-1251 or Mac OS Roman.
func NewStream(r *bufio.Reader, expected []string) *Stream {
	start, _ := r.Peek(4) // a shorter text is not wide
	if w := wideOf(string(start)); w.size > 0 {
		return &Stream{Reader: transform.NewReader(r, w), isWide: true}
	}
	s := &Stream{Reader: r, spellings: map[string]string{}, known: characters{}}
	for _, e := range []encoding.Encoding{unicode.UTF8, simplifiedchinese.GB18030, charmap.Windows1252, charmap.Windows1250, charmap.Windows1251, charmap.Macintosh, charmap.CodePage850} {
		for _, word := range expected {
			if written, err := e.NewEncoder().String(word); err == nil && utf8.RuneCountInString(word) < len(word) {
				s.clues = append(s.clues, clue{word, encoded{written, e}})
			}
		}
	}
	return s
}

// Line returns a line in UTF-8.
func (s *Stream) Line(line string) string {
	valid := s.isWide || utf8.ValidString(line)
	i := slices.IndexFunc(s.clues, func(c clue) bool {
		// Some words of GBK are valid UTF-8 too, but a few bytes prove nothing.
		return strings.Contains(line, c.bytes) && (!valid || len(c.bytes) >= 4 || utf8.ValidString(c.bytes))
	})
	switch {
	case i >= 0:
		return s.follow(s.clues[i], line)
	case valid:
		return line
	}
	e, _ := guess(line)
	if text := s.known.decode(line, e); strings.Count(text, "|") == strings.Count(line, "|") {
		return text
	}
	return s.known.decode(line, charmap.Windows1252) // GBK has swallowed what may be a separator
}

// follow decodes a line in the encoding of a clue that it holds.
func (s *Stream) follow(c clue, line string) string {
	if before, found := s.spellings[c.word]; found && before != c.bytes && s.Warning == "" {
		s.Warning = fmt.Sprintf("%.40q seems to be written in two encodings, and both spellings are matched; if that is wrong, save the file as UTF-8", c.word)
	}
	if s.spellings[c.word] = c.bytes; c.encoding == unicode.UTF8 {
		return line
	}
	return s.known.decode(line, c.encoding)
}
