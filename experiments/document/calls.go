package document

import "strings"

const (
	// marks are the characters that begin or end something in YAML.
	marks = ",:#[]{}"
	// firstHidden stands for the first of the marks while it is hidden, the
	// next character for the second, and so on. Unicode reserves them for use
	// within a program; forbidden.Rune keeps them out of documents.
	firstHidden = '\ufdd0'
)

// hideCalls makes a call such as lognormal(10ms, 0.4) one text for the library,
// which would end it at a comma inside {…} and […], and at a colon anywhere.
// Every character keeps its column. A parenthesis in quotes begins no call.
func hideCalls(text string) string {
	runes := []rune(text)
	quote, begins := rune(0), true // the open quote; whether a text may begin here
	for i := 0; i < len(runes); i++ {
		switch r := runes[i]; {
		case quote == '"' && r == '\\':
			i++
		case r == '\n':
			quote, begins = 0, true
		case quote != 0:
			if r == quote {
				quote = 0
			}
		case begins && (r == '"' || r == '\''):
			quote = r
		case begins && r == '&': // the text begins after its anchor
			for i+1 < len(runes) && !strings.ContainsRune(" \t\n"+marks, runes[i+1]) {
				i++
			}
		case r == '(':
			i, begins = hideCall(runes, i), false
		default:
			begins = strings.ContainsRune("[{,:", r) || begins && (r == ' ' || r == '\t' || r == '-')
		}
	}
	return string(runes)
}

// hideCall hides the marks between the parenthesis at open and its partner,
// and returns the partner's index. Without a partner on its line it belongs to
// prose; then the rest of the line stays as it is.
func hideCall(runes []rune, open int) int {
	depth, end := 0, open
	for ; end < len(runes) && runes[end] != '\n'; end++ {
		switch runes[end] {
		case '(':
			depth++
		case ')':
			depth--
		}
		if depth == 0 {
			for i, r := range runes[open:end] {
				if mark := strings.IndexRune(marks, r); mark >= 0 {
					runes[open+i] = firstHidden + rune(mark)
				}
			}
			return end
		}
	}
	return end - 1
}

// reveal brings back what hideCalls replaced.
func reveal(text string) string {
	return strings.Map(func(r rune) rune {
		if mark := r - firstHidden; 0 <= mark && int(mark) < len(marks) {
			return rune(marks[mark])
		}
		return r
	}, text)
}
