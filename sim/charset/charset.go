package charset

import (
	"fmt"
	"strings"
	"unicode/utf8"

	"golang.org/x/text/encoding"
	"golang.org/x/text/encoding/simplifiedchinese"
	"golang.org/x/text/transform"
)

// Decode returns a whole text in UTF-8, without a byte order mark, and with LF as its line end.
// One encoding holds for all of it, so two words are equal exactly if their bytes were. A text
// that is UTF-8 only in part keeps its bytes. The warning is empty unless the encoding is a
// guess or bytes were kept.
func Decode(raw string) (text, warning string) {
	w := wideOf(raw)
	if w.size > 0 {
		raw, _, _ = transform.String(w, raw) // it refuses nothing
	}
	text = strings.TrimPrefix(raw, "\ufeff")
	for _, end := range []string{"\r\r\n", "\r\n", "\r"} { // Python on Windows writes the first
		text = strings.ReplaceAll(text, end, "\n")
	}
	if utf8.ValidString(text) {
		return text, ""
	}
	e, name := guess(text)
	if w.size > 0 || isPartlyUTF8(text, e) {
		return text, fmt.Sprintf("line %d is damaged or in another encoding than the rest, so its bytes are taken as they are; save the file as UTF-8", firstInvalidLine(text))
	}
	return characters{}.decode(text, e), fmt.Sprintf("line %d is not UTF-8, so the file is read as %s; if that is wrong, save it as UTF-8", firstInvalidLine(text), name)
}

func firstInvalidLine(text string) (number int) {
	for line := range strings.Lines(text) {
		if number++; !utf8.ValidString(line) {
			break
		}
	}
	return number
}

// encoded is a character or a word as an encoding writes it.
type encoded struct {
	bytes    string
	encoding encoding.Encoding
}

// characters remembers what was decoded.
type characters map[encoded]string

// decode converts the characters that convert back to the same bytes, and keeps the others.
func (known characters) decode(text string, e encoding.Encoding) string {
	var b strings.Builder
	b.Grow(len(text))
	for size := 0; text != ""; text = text[size:] {
		if size = 1; text[0] < utf8.RuneSelf {
			b.WriteByte(text[0])
			continue
		}
		if e == simplifiedchinese.GB18030 {
			size = chineseSize(text)
		}
		character, found := known[encoded{text[:size], e}]
		if !found {
			bytes := strings.Clone(text[:size]) // or the map would hold on to the whole line
			character, _ = e.NewDecoder().String(bytes)
			if back, _ := e.NewEncoder().String(character); back != bytes {
				character = bytes
			}
			known[encoded{bytes, e}] = character
		}
		b.WriteString(character)
	}
	return b.String()
}
