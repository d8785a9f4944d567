package language

import (
	"strings"
	"unicode"
	"unicode/utf8"

	"nines/experiments/report"

	"github.com/jedib0t/go-pretty/v6/text"
)

// Wrap breaks a paragraph into lines of at most so many columns. Chinese has no blanks,
// so a line may also end beside any of its characters.
func (l Language) Wrap(paragraph string, columns int) string {
	if l != Chinese || !strings.ContainsFunc(paragraph, isWide) {
		return report.English{}.Wrap(paragraph, columns)
	}
	var lines []string
	line := ""
	for _, piece := range pieces(paragraph) {
		if line != "" && text.StringWidthWithoutEscSequences(strings.TrimRight(line+piece, " ")) > columns {
			lines, line = append(lines, strings.TrimRight(line, " ")), ""
		}
		line += piece
	}
	return strings.Join(append(lines, line), "\n")
}

// Rejoin joins two lines of a paragraph, with a blank unless Chinese has none there.
func Rejoin(line, next string) string {
	last, _ := utf8.DecodeLastRuneInString(line)
	first, _ := utf8.DecodeRuneInString(next)
	if abut(last, first) {
		return line + next
	}
	return line + " " + next
}

// pieces cuts a text where a line may end: not after an opening bracket, nor before other
// punctuation.
func pieces(paragraph string) (all []string) {
	opens := func(r rune) bool { return unicode.In(r, unicode.Ps, unicode.Pi) }
	start, before := 0, rune(0)
	for i, r := range paragraph {
		isApart := before == ' ' || (isWide(before) || isWide(r)) && (opens(r) || !unicode.IsPunct(r))
		if i > 0 && isApart && r != ' ' && !opens(before) {
			all, start = append(all, paragraph[start:i]), i
		}
		before = r
	}
	return append(all, paragraph[start:])
}
