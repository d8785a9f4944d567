package document

import (
	"regexp"
	"strconv"
	"strings"

	"nines/experiments/internal/platform/forbidden"
)

// plainText is what a text without quotes looks like: it begins like a word or
// a number, and single blanks part what follows. That is stricter than YAML, so
// that no reader of YAML, old or new, takes the text for anything else.
var plainText = regexp.MustCompile(`^[-+]*[\pL\pN]( ?[-\pL\pN_./%+*=<>(),])*$`)

// quote returns a text as a scalar on one line, with quotes if it needs them.
func quote(text string) string {
	switch strings.ToLower(text) {
	case "null", "yes", "no", "on", "off":
		return strconv.Quote(text)
	}
	isWord := text != "" && text[0] != '-' && strings.TrimLeft(text, "abcdefghijklmnopqrstuvwxyz0123456789-") == "" // most are, and the pattern is slow
	if isWord || plainText.MatchString(text) && isBalanced(text) {
		return text
	}
	return strconv.Quote(text) // YAML knows all escapes of Go
}

// quoteFlow is quote for a text within {…} or […], where a comma ends a plain
// text. Parse is more lenient with commas in parentheses, but others who read
// what Print printed are not.
func quoteFlow(text string) string {
	if strings.Contains(text, ",") {
		return strconv.Quote(text)
	}
	return quote(text)
}

// isBalanced reports whether each parenthesis has its partner.
func isBalanced(text string) bool {
	open := 0
	for _, r := range text {
		switch r {
		case '(':
			open++
		case ')':
			open--
		}
		if open < 0 {
			return false
		}
	}
	return open == 0
}

// isBlockText reports whether a text is best printed below a |: it has several
// lines, none of which begins or ends in a way that a block text would lose.
func isBlockText(text string) bool {
	body := strings.TrimSuffix(text, "\n")
	return strings.Contains(text, "\n") && strings.Trim(body, " \n") == body && body != "" &&
		!strings.Contains(body, " \n") && !strings.ContainsFunc(text, func(r rune) bool { return r == '\t' || forbidden.Rune(r) })
}
