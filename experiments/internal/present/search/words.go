package search

import (
	"slices"
	"strings"
	"unicode"
)

// split returns the words of a text in lower case.
func split(text string) (words []string) {
	runes := []rune(strings.ToLower(text))
	for len(runes) > 0 {
		n := 1
		for n < len(runes) && isLetter(runes[n]) == isLetter(runes[0]) && isHan(runes[n]) == isHan(runes[0]) {
			n++
		}
		if isHan(runes[0]) && n > 1 {
			for i := range n - 1 {
				words = append(words, string(runes[i:i+2]))
			}
		} else if isLetter(runes[0]) {
			words = append(words, string(runes[:n]))
		}
		runes = runes[n:]
	}
	return words
}

func isLetter(r rune) bool { return unicode.IsLetter(r) || unicode.IsDigit(r) }

func isHan(r rune) bool { return r > unicode.MaxLatin1 && unicode.Is(unicode.Han, r) }

// fillers are the words of a question that do not say what it is about.
var fillers = strings.Fields("a an and are do does exist how i in is it not of on or the to vs what why with")

// stems returns the words of a text that matter, without their endings.
func stems(text string) []string {
	words := slices.DeleteFunc(split(text), func(word string) bool { return slices.Contains(fillers, word) })
	for i, word := range words {
		words[i] = stem(word)
	}
	return words
}

// endings are replaced one after the other.
var endings = [][2]string{
	{"ies", "y"}, {"ied", "y"}, {"s", ""}, {"bility", "ble"}, {"ency", "ent"}, {"ence", "ent"},
	{"ing", ""}, {"ed", ""}, {"tion", "t"}, {"er", ""}, {"e", ""},
}

// stem returns what the forms of an English word have in common.
func stem(word string) string {
	word = strings.ReplaceAll(word, "iz", "is")
	for _, e := range endings {
		if rest, ok := strings.CutSuffix(word, e[0]); ok && len(rest+e[1]) >= 4 {
			word = rest + e[1]
		}
	}
	if n := len(word); n > 4 && word[n-1] == word[n-2] && word[n-1] <= 'z' && word[n-1] >= 'a' {
		return word[:n-1] // shedding
	}
	return word
}

// phrase joins words so that strings.Contains finds only whole ones.
func phrase(words ...string) string { return " " + strings.Join(words, "  ") + " " }
