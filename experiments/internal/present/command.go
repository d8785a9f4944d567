package present

import (
	"regexp"
	"runtime"
	"strings"
)

// Program is what the reader types to start nines.
type Program string

// Command prints a command for the shell of this system.
func (p Program) Command(args ...string) string {
	command := string(p)
	for _, arg := range args {
		command += " " + Argument(arg)
	}
	return command
}

// Argument quotes a word for the shell of this system: cmd.exe on Windows, and sh elsewhere.
func Argument(word string) string {
	if runtime.GOOS == "windows" {
		return cmdQuote(word)
	}
	return ShellQuote(word)
}

// Examples adapts commands that are written for sh to the shell of this system.
func Examples(lines string) string {
	if runtime.GOOS == "windows" {
		return cmdExamples(lines)
	}
	return lines
}

var plainWord = regexp.MustCompile(`^[-a-zA-Z0-9_./=:,+@%^]+$`)

// ShellQuote quotes a word where a POSIX shell would take it apart.
func ShellQuote(word string) string {
	if plainWord.MatchString(word) {
		return word
	}
	return "'" + strings.ReplaceAll(word, "'", `'\''`) + "'"
}

var (
	plainCmdWord = regexp.MustCompile(`^[-a-zA-Z0-9_./\\=:,+@%]+$`)
	singleQuoted = regexp.MustCompile(`\B'[^'\n]*'`)
)

// cmdQuote quotes a word for two readers: cmd.exe, which knows no escape within quotes, and then
// the program, for which backslashes before a quote are escapes. So a quote in the word stands
// outside of quotes, and is escaped for both.
func cmdQuote(word string) string {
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

func cmdExamples(lines string) string {
	lines = singleQuoted.ReplaceAllStringFunc(lines, func(word string) string { return cmdQuote(strings.Trim(word, "'")) })
	return strings.ReplaceAll(lines, " \\\n", " ^\n")
}
