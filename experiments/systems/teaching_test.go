package systems_test

import (
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"

	"nines/experiments"
	"nines/experiments/decode"
	"nines/experiments/internal/testsupport/focus"
	"nines/experiments/report"
	"nines/experiments/run"
	"nines/experiments/scenariotest"
	"nines/experiments/systems"
)

// quantity is a number, with its unit if it has one.
var quantity = regexp.MustCompile(`\d+(?:[.,]\d+)*(?:%| (?:ms|s|MB)\b)?`)

// taught returns the row of a lesson in the manual's table.
func taught(t *testing.T, name string) (question, answer string) {
	t.Helper()
	page, err := os.ReadFile("../../docs/teaching/course.md")
	if err != nil {
		t.Fatal(err)
	}
	for line := range strings.Lines(string(page)) {
		if question, answer, ok := strings.Cut(line, "| `"+name+"` |"); ok {
			return question, answer
		}
	}
	t.Fatalf("docs/teaching/course.md has no row for %s. Add one to the table of a unit:\n| QUESTION | `%[1]s` | ANSWER |", name)
	return "", ""
}

// checkAnswer compares the manual with what nines run says without flags.
func checkAnswer(t *testing.T, name string, r *run.Result) {
	t.Helper()
	_, answer := taught(t, name)
	checkNumbers(t, answer, report.Conclusion(r))
}

func checkNumbers(t *testing.T, cell, source string) {
	t.Helper()
	for _, number := range quantity.FindAllString(cell, -1) {
		if !slices.Contains(quantity.FindAllString(source, -1), number) {
			t.Errorf("docs/teaching/course.md says %s, which is not in: %s", number, source)
		}
	}
}

// Each lesson has a row. The numbers of its question come from the scenario, and those of its
// answer from the run. Without NINES_LONG=1, only TestLessonsComeOut checks answers: those of
// the lessons that it runs in full.
func TestTeachingTable(t *testing.T) {
	registry := systems.Builtin()
	for _, name := range registry.Shipped(experiments.Lessons) {
		t.Run(name, func(t *testing.T) {
			raw, _ := registry.Open(experiments.Lessons, name)
			question, _ := taught(t, name)
			checkNumbers(t, question, string(raw))
			if !scenariotest.Long() {
				return
			}
			f, err := decode.File(name, raw, nil, registry)
			if err != nil {
				t.Fatal(err)
			}
			focus.Scenarios(t, f.Variants...)
			if runs := promised[name].long; runs == 0 || runs == f.Study.Replications {
				return // TestLessonsComeOut makes the same runs, and checks the answer
			}
			r, err := run.Execute(f, run.Options{Seed: 1})
			if err != nil {
				t.Fatal(err)
			}
			checkAnswer(t, name, r)
		})
	}
}
