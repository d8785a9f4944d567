package cli

import (
	"os"
	"path/filepath"
	"slices"
	"strings"

	"nines/experiments/internal/platform/atomicfile"
	"nines/experiments/internal/platform/untrusted"
	"nines/experiments/internal/present"
	"nines/sim/charset"
)

// questionsEnding replaces that of the scenario in the name of its questions.
const questionsEnding = ".questions.yaml"

func (m *importing) questionsFile() string {
	return strings.TrimSuffix(m.output, filepath.Ext(m.output)) + questionsEnding
}

// writeQuestions puts the open questions beside the scenario. A file of that name is kept, because it
// may have the user's answers. A failure is only a warning: the scenario is written, and the report has the questions too.
func (m *importing) writeQuestions(answer *present.Imported, paths []string) {
	if info, err := os.Stat(m.output); err != nil || !info.Mode().IsRegular() || strings.HasPrefix(m.output, "/dev/std") {
		return
	}
	name := m.questionsFile()
	if _, err := os.Lstat(name); err == nil {
		answer.QuestionsFile, answer.QuestionsKept = name, true
		return
	}
	if len(answer.Questions) == 0 {
		return
	}
	again := append([]string{"import"}, paths...)
	for _, corrections := range m.with {
		again = append(again, "--with", corrections)
	}
	again = append(again, "--with", name, "-o", m.output, "--force")
	for _, profile := range m.profiles {
		again = append(again, "--profile", profile)
	}
	if m.environment != "" {
		again = append(again, "--environment", m.environment)
	}
	command := commandLine(again...)
	if slices.Contains(paths, stdin) {
		command = "(the same input) | " + command
	}
	if err := atomicfile.Write(name, []byte(answer.QuestionsText(command))); err != nil {
		m.printWarnings("the questions were not written: " + inWords(err))
		return
	}
	answer.QuestionsFile = name
}

// questionsLine names the file of questions, and says so if this import did not read it.
func (m *importing) questionsLine(answer *present.Imported) string {
	name := untrusted.Path(answer.QuestionsFile)
	switch {
	case !answer.QuestionsKept:
		return name + " (fill in the unknowns, then pass it with --with)"
	case !includesFile(m.with, answer.QuestionsFile):
		return name + " (kept; pass it with --with to apply its answers)"
	}
	return name + " (kept)"
}

// isOnlyComments tells a file of questions without any answer, which is no error.
func isOnlyComments(raw []byte) bool {
	text, _ := charset.Decode(string(raw)) // a wrong guess changes only comments
	for line := range strings.Lines(text) {
		if line = strings.TrimSpace(strings.TrimPrefix(line, "\uFEFF")); line != "" && line != "---" && line != "..." && line[0] != '#' {
			return false
		}
	}
	return strings.Contains(text, "#")
}
