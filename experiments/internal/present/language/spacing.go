package language

import (
	"strings"
	"unicode"
	"unicode/utf8"
)

// dropChineseSpaces removes the spaces that Chinese text does not use. Translations have spaces around
// placeholders, which are needed only if the value begins or ends with a Latin letter or a digit.
func dropChineseSpaces(text string) string {
	var b strings.Builder
	for i, r := range text {
		before, _ := utf8.DecodeLastRuneInString(text[:i])
		after, _ := utf8.DecodeRuneInString(text[min(i+1, len(text)):])
		if r != ' ' || !joinsWithoutSpace(before, after) {
			b.WriteRune(r)
		}
	}
	return b.String()
}

// joinsWithoutSpace reports whether two characters are written with no space between them.
func joinsWithoutSpace(before, after rune) bool {
	bothWide := isWide(before) && isWide(after)
	return bothWide || isWidePunctuation(before) || isWidePunctuation(after)
}

// isWide reports whether r is a Chinese character or full-width punctuation.
func isWide(r rune) bool { return unicode.Is(unicode.Han, r) || isWidePunctuation(r) }

// isWidePunctuation reports whether r is full-width punctuation, whose glyph includes its own spacing.
func isWidePunctuation(r rune) bool { return strings.ContainsRune("，。、：；？！（）", r) }
