package untrusted

import (
	"path/filepath"
	"strconv"
	"strings"
	"unicode"
	"unicode/utf8"

	"nines/sim/charset"
)

// Path returns a path as it is printed. Each name in it may have its own encoding. A path with
// what is no text is in quotes and has escapes, so that it can be told from others.
func Path(path string) string {
	names := strings.Split(path, string(filepath.Separator))
	for i, name := range names {
		names[i] = Name(name, "")
	}
	text := strings.Join(names, string(filepath.Separator))
	if !utf8.ValidString(text) || strings.ContainsFunc(text, func(c rune) bool { return !unicode.IsGraphic(c) }) {
		return strconv.QuoteToGraphic(path)
	}
	return text
}

// Name decodes the name of a file. Some names in GBK are valid UTF-8 too; a neighbour that is not
// shows what they are.
func Name(name, neighbour string) string {
	if !utf8.ValidString(name) {
		neighbour = ""
	}
	text, guess := charset.Decode("/" + name + "/" + neighbour) // so it cannot begin like UTF-16
	if guess == "" || strings.Contains(name+neighbour, "\x00") {
		return name
	}
	return strings.Split(text, "/")[1]
}
