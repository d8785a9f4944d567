package search

import (
	"slices"
	"strings"
	"unicode"
)

// split returns the words of a text in lower case. Chinese has no spaces, so each pair of adjacent
// characters counts as a word.
func split(text string) (words []string) {
	runes := []rune(strings.ToLower(text))
	for len(runes) > 0 {
		n := 1
		for n < len(runes) && sameClass(runes[n], runes[0]) {
			n++
		}
		if isHan(runes[0]) && n > 1 {
			for i := range n - 1 {
				words = append(words, string(runes[i:i+2]))
			}
		} else if isAlphanumeric(runes[0]) {
			words = append(words, string(runes[:n]))
		}
		runes = runes[n:]
	}
	return words
}

// sameClass reports whether two runes are both Chinese characters, both other letters or digits, or both separators.
func sameClass(a, b rune) bool { return isAlphanumeric(a) == isAlphanumeric(b) && isHan(a) == isHan(b) }

func isAlphanumeric(r rune) bool { return unicode.IsLetter(r) || unicode.IsDigit(r) }

func isHan(r rune) bool { return r > unicode.MaxLatin1 && unicode.Is(unicode.Han, r) }

// fillers are stop words, which are neither indexed nor searched for.
var fillers = strings.Fields("a an and are do does exist how i in is it not of on or the to vs what why with")

// stems returns the stem of each word of a text, except for stop words.
func stems(text string) []string {
	words := slices.DeleteFunc(split(text), func(word string) bool { return slices.Contains(fillers, word) })
	for i, word := range words {
		words[i] = stem(word)
	}
	return words
}

// endings are suffixes with their replacements. stem applies all that match, in this order.
var endings = [][2]string{
	{"ies", "y"}, {"ied", "y"}, {"s", ""}, {"bility", "ble"}, {"ency", "ent"}, {"ence", "ent"},
	{"ing", ""}, {"ed", ""}, {"tion", "t"}, {"er", ""}, {"e", ""},
}

// stemMin is the length below which a word is not shortened, so that "ring" does not become "r".
const stemMin = 4

// stem returns what the forms of an English word have in common.
func stem(word string) string {
	word = strings.ReplaceAll(word, "iz", "is") // serializable, serialisable
	for _, e := range endings {
		if rest, ok := strings.CutSuffix(word, e[0]); ok && len(rest+e[1]) >= stemMin {
			word = rest + e[1]
		}
	}
	if n := len(word); n > stemMin && isDoubleLetter(word[n-2], word[n-1]) {
		return word[:n-1] // shedding, shedd, shed
	}
	return word
}

func isDoubleLetter(a, b byte) bool { return a == b && 'a' <= a && a <= 'z' }

// phrase surrounds each word with its own spaces, so that strings.Contains and strings.Count match
// only whole words, and adjacent matches do not overlap.
func phrase(words ...string) string { return " " + strings.Join(words, "  ") + " " }
