package untrusted

import (
	"path/filepath"
	"regexp"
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

// alphabeticName matches names in Cyrillic, Greek, Hebrew and Arabic, which GBK hardly gives by chance.
var alphabeticName = regexp.MustCompile(`[Ѐ-Я][а-џ]{2}|[Ά-Ω][ά-ώ]{2}|[\x{5d0}-\x{5ea}\x{621}-\x{64a}]{3}`)

// Name decodes the name of a file. Some names in GBK are valid UTF-8 too; a neighbour that is not
// shows what they are.
func Name(name, neighbour string) string {
	if !utf8.ValidString(name) {
		neighbour = ""
	} else if isJumble(name) {
		neighbour = "\xd6\xd0\xce\xc4" // 中文 in GBK
	} else if alphabeticName.MatchString(name) {
		return name
	}
	text, guess := charset.Decode("/" + name + "/" + neighbour) // so it cannot begin like UTF-16
	if guess == "" || strings.Contains(name+neighbour, "\x00") {
		return name
	}
	return strings.Split(text, "/")[1]
}

// isJumble finds GBK that is valid UTF-8 by chance: all its characters have two bytes, and two
// that follow each other are of different scripts. 谢平 would be a Cyrillic and a Latin letter.
func isJumble(name string) (is bool) {
	var before *unicode.RangeTable
	for i, c := range name {
		if c < utf8.RuneSelf {
			before = nil
			continue
		}
		if utf8.RuneLen(c) != 2 || name[i+1] <= 0xa0 {
			return false
		}
		script := scriptOf(c)
		is = is || before != nil && script != nil && script != before
		before = script
	}
	return is
}

// scriptOf returns the script of a character of two bytes, or nil if all scripts share it.
func scriptOf(c rune) *unicode.RangeTable {
	for _, script := range []*unicode.RangeTable{unicode.Latin, unicode.Greek, unicode.Coptic, unicode.Cyrillic, unicode.Armenian, unicode.Hebrew, unicode.Arabic} {
		if unicode.Is(script, c) {
			return script
		}
	}
	return nil
}
