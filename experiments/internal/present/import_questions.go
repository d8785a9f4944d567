package present

import (
	"fmt"
	"slices"
	"strings"

	"nines/experiments/internal/importer"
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
		text := wrap(fmt.Sprintf("%d. %s", i+1, q.Text)) + "\n"
		if q.Command != "" {
			text += q.Command + "\n"
		}
		text += wrap(q.Advice)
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

// OpenQuestions returns the first of those that withhold an all-clear, below a sentence that says so.
func (m *Imported) OpenQuestions() (lines []string) {
	const shown = 5
	open := m.blocking()
	if len(open) == 0 {
		return nil
	}
	lines = []string{"No all-clear is possible with " + words.Count(len(open), "open question") + "."}
	for _, q := range open[:min(shown, len(open))] {
		lines = append(lines, q.Text)
	}
	return lines
}
