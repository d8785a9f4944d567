package present

import (
	"regexp"
	"runtime"
	"strings"

	"nines/experiments/internal/platform/shell"
)

// Program is what the reader types to start nines.
type Program string

// Command returns a command line, quoted for the shell of this operating system.
func (p Program) Command(args ...string) string {
	command := string(p)
	for _, arg := range args {
		command += " " + Argument(arg)
	}
	return command
}

// Argument quotes a word for the shell of this system.
func Argument(word string) string { return shell.Quote(word) }

// Examples adapts commands that are written for sh to the shell of this system.
func Examples(lines string) string {
	if runtime.GOOS == "windows" {
		return cmdExamples(lines)
	}
	return lines
}

// singleQuoted matches a quoted word of sh. \B keeps an apostrophe within a word from opening a
// quote.
var singleQuoted = regexp.MustCompile(`\B'[^'\n]*'`)

// cmdExamples converts the quotes and line continuations of sh to those of cmd.exe.
func cmdExamples(lines string) string {
	lines = singleQuoted.ReplaceAllStringFunc(lines, func(word string) string { return shell.QuoteCmd(strings.Trim(word, "'")) })
	return strings.ReplaceAll(lines, " \\\n", " ^\n")
}
