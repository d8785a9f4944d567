package systems_test

import (
	"regexp"
	"slices"
	"testing"

	"nines/experiments"
	"nines/experiments/decode"
	"nines/experiments/systems"
)

// Every shipped scenario is right, has a lesson, and expects something of each
// of its variants.
func TestShippedScenarios(t *testing.T) {
	names := systems.Builtin().Shipped(experiments.Lessons)
	if len(names) == 0 || !slices.IsSorted(names) {
		t.Fatalf("the names are %q", names)
	}
	for _, name := range names {
		raw, _ := systems.Builtin().Open(experiments.Lessons, name)
		f, err := decode.File(name, raw, nil, systems.Builtin())
		if err != nil {
			t.Fatal(err)
		}
		if f.Title == "" || f.Lesson == "" {
			t.Errorf("%s needs a title and a lesson", name)
		}
		for _, v := range f.Variants {
			if len(v.Expectations) == 0 {
				t.Errorf("%s: nothing is expected of variant %q", name, v.Name)
			}
		}
	}
}

func TestACopyWithTheWordingOfAReleaseIsStillTheLesson(t *testing.T) {
	const released = `title: One cut, three ways to keep a value
conclusion: "On a cut's small side, a store that needs a majority (abd) answered {abd: yield(left, during cut)}. ` +
		`A store that needs one machine answered {one: yield(left, during cut)}, but {one: stale(left, during cut)} of its reads were outdated."`
	raw, _ := systems.Builtin().Open(experiments.Lessons, "cap")
	raw = regexp.MustCompile(`^.*\n.*`).ReplaceAllLiteral(raw, []byte(released))
	with := func(settings ...string) *experiments.File {
		f, err := decode.File("cap.yaml", raw, settings, systems.Builtin())
		if err != nil {
			t.Fatal(err)
		}
		return f
	}
	if changed := with("faults.cut.for=5s").Changed; len(changed) != 1 {
		t.Errorf("one setting gives the changes %v", changed)
	}
	if changed := with("faults.cut.for=5s", "title=Mine").Changed; len(changed) != 0 {
		t.Errorf("a scenario with a title of its own is compared with the lesson: %v", changed)
	}
	if with("expect=[yield(left) >= 95%]").Conclusion != nil {
		t.Error("the lesson's conclusion is kept, although no expectation checks it")
	}
}
