package shell

import (
	"regexp"
	"runtime"
	"strings"
)

// Quote quotes a word for the shell of this system: cmd.exe on Windows, and sh elsewhere.
func Quote(word string) string {
	if runtime.GOOS == "windows" {
		return QuoteCmd(word)
	}
	return QuotePOSIX(word)
}

var plainWord = regexp.MustCompile(`^[-a-zA-Z0-9_./=:,+@%^]+$`)

// QuotePOSIX quotes a word where a POSIX shell would take it apart.
func QuotePOSIX(word string) string {
	if plainWord.MatchString(word) {
		return word
	}
	return "'" + strings.ReplaceAll(word, "'", `'\''`) + "'"
}

var plainCmdWord = regexp.MustCompile(`^[-a-zA-Z0-9_./\\=:,+@%]+$`)

// QuoteCmd quotes a word for two readers: cmd.exe, which knows no escape within quotes, and then
// the program, for which backslashes before a quote are escapes. So a quote in the word stands
// outside of quotes, and is escaped for both.
func QuoteCmd(word string) string {
	if plainCmdWord.MatchString(word) {
		return word
	}
	parts := strings.Split(word, `"`)
	for i, part := range parts {
		backslashes := part[len(strings.TrimRight(part, `\`)):]
		parts[i] = `"` + part + backslashes + `"`
	}
	return strings.Join(parts, `\^"`)
}
