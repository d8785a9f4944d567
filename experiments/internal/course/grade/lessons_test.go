package grade_test

import (
	"os"
	"strings"
	"testing"

	"nines/experiments"
	"nines/experiments/decode"
	"nines/experiments/document"
	"nines/experiments/internal/course"
	"nines/experiments/internal/course/grade"
	"nines/experiments/run"
	"nines/experiments/systems"
	"nines/sim/tier"
)

var registry = systems.Builtin()

func lesson(t *testing.T, name string) *experiments.File {
	t.Helper()
	raw, _ := registry.Open(experiments.Lessons, name)
	f, err := decode.File(name, raw, nil, registry)
	if err != nil {
		t.Fatal(err)
	}
	return f
}

// attempts returns the solutions and the tricks for a shipped challenge. Each has values by path.
func attempts(t *testing.T, name string) (solutions, tricks []document.Entry) {
	all := attemptsBySort(t, name)
	return all.Get("solutions").Entries, all.Get("tricks").Entries
}

func attemptsBySort(t *testing.T, name string) *document.Node {
	t.Helper()
	raw, err := os.ReadFile("testdata/" + name + ".yaml")
	if err != nil {
		t.Fatal(err)
	}
	doc, err := document.Parse(name, raw)
	if err != nil {
		t.Fatal(err)
	}
	return doc.Root
}

func attempt(f *experiments.File, seed uint64, changes ...document.Entry) grade.Grade {
	return grade.Judge(f, "mine.yaml", changed(f, changes), registry, run.Options{Seed: seed})
}

func changed(f *experiments.File, changes []document.Entry) []byte {
	tree := f.Written
	for _, change := range changes {
		tree = course.With(tree, change.Key.Text, change.Value)
	}
	return document.Print(tree)
}

func eachChallenge(t *testing.T, test func(t *testing.T, f *experiments.File)) {
	for _, name := range course.Lessons {
		if f := lesson(t, name); course.ChallengeOf(f) != nil {
			t.Run(name, func(t *testing.T) { test(t, f) })
		}
	}
}

func TestEveryLessonHasAQuestionAndAChallenge(t *testing.T) {
	places := make(map[int64]bool)
	for _, name := range course.Lessons {
		f := lesson(t, name)
		if q := course.QuestionOf(f); q == nil || q.Unbacked || q.Because == "" {
			t.Errorf("%s has no question whose answer is explained, and checked by its expectations", name)
		} else {
			places[q.Answer] = true
		}
		if course.ChallengeOf(f) == nil {
			t.Errorf("%s has no challenge", name)
		} else if solutions, tricks := attempts(t, name); len(solutions) == 0 || len(tricks) == 0 {
			t.Errorf("testdata/%s.yaml needs a solution and a trick", name)
		}
	}
	if len(places) < 4 {
		t.Errorf("the right answers are at only %d places", len(places))
	}
}

func TestChallengesFailAsShippedAndCanBeSolved(t *testing.T) {
	tier.Middle(t)
	eachChallenge(t, func(t *testing.T, f *experiments.File) {
		solutions, _ := attempts(t, f.Name)
		seeds := uint64(5)
		if os.Getenv("NINES_LONG") == "" {
			if seeds = 1; f.Name != "split-brain" {
				t.Skip("needs NINES_LONG")
			}
		}
		for seed := uint64(1); seed <= seeds; seed++ {
			if g := attempt(f, seed); g.Status != grade.Failed {
				t.Errorf("as shipped, seed %d: %+v", seed, g)
			}
			for _, s := range solutions {
				if g := attempt(f, seed, s.Value.Entries...); g.Status != grade.Passed {
					t.Errorf("%s, seed %d: %+v", s.Key.Text, seed, g)
				}
			}
		}
	})
}

// The seeds that grade here are none of those that Confirm has tried.
func TestSolutionsWithoutAWarningPassWith19Of20Seeds(t *testing.T) {
	if os.Getenv("NINES_LONG") == "" {
		t.Skip("needs NINES_LONG")
	}
	eachChallenge(t, func(t *testing.T, f *experiments.File) {
		for _, sort := range attemptsBySort(t, f.Name).Entries {
			if sort.Key.Text == "tricks" {
				continue
			}
			for _, s := range sort.Value.Entries {
				t.Run(s.Key.Text, func(t *testing.T) {
					tried, passed := int64(0), 0
					warnings, err := grade.Confirm(f, "mine.yaml", changed(f, s.Value.Entries), registry, 0, func(done, _ int64) { tried = done + 1 })
					for seed := uint64(1); seed <= 20; seed++ {
						if attempt(f, seed, s.Value.Entries...).Status == grade.Passed {
							passed++
						}
					}
					t.Logf("passes with %d of 20 seeds; %d were tried before: %q", passed, tried, warnings)
					if err != nil || warnings == nil && passed < 19 || warnings != nil && sort.Key.Text == "solutions" {
						t.Error("it is not judged fairly", err)
					}
				})
			}
		}
	})
}

func TestTricksDoNotPass(t *testing.T) {
	if os.Getenv("NINES_LONG") == "" {
		t.Skip("needs NINES_LONG")
	}
	eachChallenge(t, func(t *testing.T, f *experiments.File) {
		_, tricks := attempts(t, f.Name)
		for _, trick := range tricks {
			g := attempt(f, 1, trick.Value.Entries...)
			t.Log(trick.Key.Text, g.Status, g.Reasons)
			if g.Status == grade.Passed {
				t.Errorf("%s: %+v", trick.Key.Text, g)
			}
		}
	})
}

func TestASolutionWithMoreTimeNoFaultOrLessLoadIsRefused(t *testing.T) {
	tier.Middle(t)
	eachChallenge(t, func(t *testing.T, f *experiments.File) {
		solutions, _ := attempts(t, f.Name)
		changes := []document.Entry{document.NewEntry("measure.drain", document.NewText("77s"))}
		if faults := f.Variants[0].Faults; len(faults) > 0 {
			changes = append(changes, document.NewEntry("faults."+faults[0].Name, nil))
		}
		if loads := f.Variants[0].Loads; len(loads) > 0 {
			changes = append(changes, document.NewEntry("load."+loads[0].Name+".open", document.NewText("1/s")))
		}
		for _, change := range changes {
			g := attempt(f, 1, append(solutions[0].Value.Entries, change)...)
			if g.Status != grade.Refused || len(g.Reasons) != 1 || !strings.Contains(g.Reasons[0], change.Key.Text+" may not be") {
				t.Errorf("%s: %+v", change.Key.Text, g)
			}
		}
	})
}
