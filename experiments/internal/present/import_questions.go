package present

import (
	"fmt"
	"slices"
	"strings"

	"nines/experiments/internal/importer"
	"nines/experiments/internal/importer/input"
	"nines/experiments/internal/scenarios/yamledit"
	"nines/sim/words"
)

// questionColumns is the width of a question in its file.
const questionColumns = 96

// QuestionsText returns the contents of the questions file. command is the import command that applies the
// answers. Prose lines start with ##, so the file remains valid YAML if the user uncomments every line.
func (m *Imported) QuestionsText(command string) string {
	var b strings.Builder
	b.WriteString("## Questions that the imported files leave open, most important first. Each answer is a guess:\n")
	b.WriteString("## correct it, remove the # before it, and import again. This file is never overwritten.\n")
	b.WriteString("## Each import starts afresh, so add a --with for any other corrections file that you have.\n")
	b.WriteString(yamledit.Comment("##", "  "+command))
	if open := len(m.blocking()); open > 0 {
		fmt.Fprintf(&b, "## nines cannot report that the design passes until %s answered.\n", words.Agree(open, "question 1 is", fmt.Sprintf("questions 1 to %d are", open)))
	}
	wrap := func(text string) string { return new(Page).Wrap(text, questionColumns) }
	for i, q := range m.Questions {
		question := fmt.Sprintf("%d. %s", i+1, q.Text)
		text := wrap(question + " " + q.Advice)
		if q.Command != "" {
			text = wrap(question) + "\n" + q.Command + "\n" + wrap(q.Advice)
		}
		b.WriteString("\n")
		for line := range strings.Lines(text) {
			b.WriteString(yamledit.Comment("##", strings.TrimSpace(line)))
		}
		b.WriteString(yamledit.Comment("#", strings.Join(q.Answer, "\n")))
	}
	return b.String()
}

// blocking returns the questions about calls between services that the import may have missed.
// No design can pass until they are answered.
func (m *Imported) blocking() []importer.Question {
	return slices.DeleteFunc(slices.Clone(m.Questions), func(q importer.Question) bool { return !q.Blocks })
}

// questionsShown is the most questions that the report lists. The questions file has all of them.
const questionsShown = 5

// Doubts returns the caveats that precede any result: which input was selected, and the questions about possibly
// missing calls. The first element of each list is its heading.
func (m *Imported) Doubts() (lists [][]input.Choice) {
	if m.Choices != nil {
		lists = append(lists, m.Choices)
	}
	if open := m.blocking(); len(open) > 0 {
		list := []input.Choice{{Text: "The design cannot pass a review until you answer " + words.Count(len(open), "open question") + "."}}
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

// DoubtLines returns the items of Doubts as plain lines.
func (m *Imported) DoubtLines() (lines []string) {
	for _, doubt := range slices.Concat(m.Doubts()...) {
		lines = append(lines, strings.TrimSpace(doubt.Text+" "+doubt.Command))
	}
	return lines
}

func (m *Imported) tellChoicesAndQuestions(p *Page) {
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
