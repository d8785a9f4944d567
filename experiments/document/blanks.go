package document

import (
	"regexp"
	"strings"
	"unicode"
	"unicode/utf8"
)

// isWideBlank finds what web pages, word processors and input methods put in the place of a blank.
func isWideBlank(r rune) bool { return r > unicode.MaxASCII && unicode.Is(unicode.Zs, r) }

var (
	// blankOrKept matches a blank that is not ASCII, or a longer part in which such blanks stay:
	// quotes, and U+3000 between words. So does an indentation with U+3000, which is as wide as
	// two blanks but may stand for one.
	blankOrKept = regexp.MustCompile(`"(?:[^"\\]|\\.)*"|\B'[^']*'\B|\pL(?:\x{3000}+\pL)+|^\p{Zs}*\x{3000}\p{Zs}*[^\p{Zs}\n#]|[^\P{Zs} ]`)
	opensBlock  = regexp.MustCompile(`(?:^|[-:] ) *(?:&\S+ +)?[|>][-+\d]* *(?:#.*)?\n`)
)

// plainBlanks turns wide blanks into those of YAML, except in quotes and in the text below a
// | or >. Every character keeps its column.
func plainBlanks(text string) string {
	if !strings.ContainsFunc(text, isWideBlank) {
		return text
	}
	var b strings.Builder
	above, block := -1, 0 // the indentation of the line that has opened a block, and of its text
	for line := range strings.Lines(text) {
		rest := strings.TrimLeft(line, " \u00a0")
		indent := utf8.RuneCountInString(line[:len(line)-len(rest)])
		if above >= 0 && block == 0 && indent > above && strings.Trim(line, " \n") != "" {
			if block = indentation(line); block <= above {
				block = indent
			}
		}
		switch {
		case block > 0 && indent >= block:
			line = strings.Repeat(" ", block) + string([]rune(line)[block:])
		case rest == "\n":
			line = rest
		default:
			line, above, block = blankOrKept.ReplaceAllStringFunc(line, plainBlank), -1, 0
			if opensBlock.MatchString(line) {
				above = indent
			}
		}
		b.WriteString(line)
	}
	return b.String()
}

func plainBlank(match string) string {
	if utf8.RuneCountInString(match) == 1 {
		return " "
	}
	return match
}
