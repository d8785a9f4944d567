package present

import (
	"fmt"
	"slices"
	"strings"

	"nines/experiments/internal/importer"
	"nines/experiments/internal/importer/input"
	"nines/sim/words"
)

// questionColumns is the width of a question in its file.
const questionColumns = 96

// QuestionsText returns the file of the open questions. command is the import that reads the answers,
// and corrections the file for them, if the user has one already.
// Prose has two marks, so that the file stays valid if an editor takes one from each line.
func (m *Imported) QuestionsText(command, corrections string) string {
	var b strings.Builder
	b.WriteString("## What the files cannot tell, the most important first. Each answer is a guess:\n")
	b.WriteString("## correct it, remove the # before it, and import again. No import changes this file.\n")
	if corrections != "" {
		fmt.Fprintf(&b, "## Copy the answers to your corrections, %q.\n", corrections)
	}
	fmt.Fprintf(&b, "##   %s\n", strings.ReplaceAll(command, "\n", "\n## "))
	if open := len(m.blocking()); open > 0 {
		fmt.Fprintf(&b, "## There is no all-clear until %s answered.\n", words.Agree(open, "question 1 is", fmt.Sprintf("questions 1 to %d are", open)))
	}
	wrap := func(text string) string { return new(Page).Wrap(text, questionColumns) }
	for i, q := range m.Questions {
		question := fmt.Sprintf("%d. %s", i+1, q.Text)
		text := wrap(question + " " + q.Advice)
		if q.Command != "" {
			text = wrap(question) + "\n" + q.Command + "\n" + wrap(q.Advice)
		}
		for line := range strings.Lines(text) {
			b.WriteString("\n## " + strings.TrimSpace(line))
		}
		fmt.Fprintf(&b, "\n# %s\n", strings.Join(q.Answer, "\n# "))
	}
	return b.String()
}

func (m *Imported) blocking() []importer.Question {
	return slices.DeleteFunc(slices.Clone(m.Questions), func(q importer.Question) bool { return !q.Blocks })
}

// questionsShown is how many the report has. Their file has all.
const questionsShown = 5

// Doubts returns what a reader must know before any answer: which description was read, and which questions
// withhold an all-clear. Each is a heading with its items.
func (m *Imported) Doubts() (lists [][]input.Choice) {
	if m.Choices != nil {
		lists = append(lists, m.Choices)
	}
	if open := m.blocking(); len(open) > 0 {
		list := []input.Choice{{Text: "No all-clear is possible with " + words.Count(len(open), "open question") + "."}}
		for _, q := range open[:min(questionsShown, len(open))] {
			list = append(list, input.Choice{Text: q.Text, Command: q.Command})
		}
		if more := len(open) - questionsShown; more > 0 {
			list = append(list, input.Choice{Text: fmt.Sprintf("and %d more", more)})
		}
		lists = append(lists, list)
	}
	return lists
}

// DoubtLines returns the doubts for a place without layout.
func (m *Imported) DoubtLines() (lines []string) {
	for _, doubt := range slices.Concat(m.Doubts()...) {
		lines = append(lines, strings.TrimSpace(doubt.Text+" "+doubt.Command))
	}
	return lines
}

func (m *Imported) tellDoubts(p *Page) {
	for _, list := range m.Doubts() {
		p.Line("")
		for i, doubt := range list {
			if i == 0 {
				p.Verbatim(p.Wrap(doubt.Text, p.Style.Width))
			} else {
				bullets(p, doubt.Text)
			}
			if doubt.Command != "" { // on one line, to be copied
				p.Verbatim("    " + doubt.Command)
			}
		}
	}
}
