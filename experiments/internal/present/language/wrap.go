package language

import (
	"strings"
	"unicode"
	"unicode/utf8"

	"nines/experiments/report"

	"github.com/jedib0t/go-pretty/v6/text"
)

// Wrap breaks a paragraph into lines no wider than columns. Chinese has no spaces between words, so a
// line may also break next to a Chinese character.
func (l Language) Wrap(paragraph string, columns int) string {
	if l != Chinese || !strings.ContainsFunc(paragraph, isWide) {
		return report.English{}.Wrap(paragraph, columns)
	}
	var lines []string
	line := ""
	for _, piece := range pieces(paragraph) {
		width := text.StringWidthWithoutEscSequences(strings.TrimRight(line+piece, " "))
		if line != "" && width > columns {
			lines = append(lines, strings.TrimRight(line, " "))
			line = ""
		}
		line += piece
	}
	return strings.Join(append(lines, line), "\n")
}

// Rejoin undoes a line break. It inserts a space, except where Chinese text has none.
func Rejoin(line, next string) string {
	last, _ := utf8.DecodeLastRuneInString(line)
	first, _ := utf8.DecodeRuneInString(next)
	if joinsWithoutSpace(last, first) {
		return line + next
	}
	return line + " " + next
}

// pieces splits a paragraph at every position where a line may break.
func pieces(paragraph string) (all []string) {
	start, before := 0, rune(0)
	for i, r := range paragraph {
		if i > 0 && canBreakBetween(before, r) {
			all = append(all, paragraph[start:i])
			start = i
		}
		before = r
	}
	return append(all, paragraph[start:])
}

// canBreakBetween allows a line break after a space or next to a Chinese character. As usual in
// Chinese typesetting, an opening bracket stays with what follows it, and other punctuation with
// what precedes it.
func canBreakBetween(before, after rune) bool {
	if after == ' ' || isOpening(before) {
		return false
	}
	if before == ' ' {
		return true
	}
	nextToChinese := isWide(before) || isWide(after)
	canStartLine := isOpening(after) || !unicode.IsPunct(after)
	return nextToChinese && canStartLine
}

// isOpening reports whether r is an opening bracket or quotation mark.
func isOpening(r rune) bool { return unicode.In(r, unicode.Ps, unicode.Pi) }

// Join makes a paragraph of sentences that are translated already. Some may be empty.
func Join(sentences ...string) (text string) {
	for _, sentence := range sentences {
		if text == "" || sentence == "" {
			text += sentence
		} else {
			text = Rejoin(text, sentence)
		}
	}
	return text
}
