package lab

import (
	"slices"
	"strings"
	"testing"

	"nines/experiments"
	"nines/experiments/internal/course"
	"nines/experiments/internal/lab/steer"
)

func TestEveryChallengeCanShowWhatItGrades(t *testing.T) {
	for _, name := range course.Lessons {
		raw, _ := registry.Open(experiments.Lessons, name)
		variant := challengeIn(t, string(raw)).Variant
		o, err := NewSession(registry).Open(Source{Name: name, Text: string(raw), Shown: []string{variant}})
		if err != nil || !slices.Equal(o.Shown, []string{variant}) || o.Labels.Variants[variant].English == "" {
			t.Errorf("%s grades %q, but shows %q: %v", name, variant, o.Shown, err)
		}
	}
}

func TestAnEditedVariantOfAChallengeIsCalledTheSolution(t *testing.T) {
	raw, _ := registry.Open(experiments.Lessons, "base")
	edited := strings.Replace(string(raw), "hints: off", "hints: coordinator", 1)
	for text, want := range map[string]string{string(raw): "No repair", edited: "Your solution"} {
		o, err := NewSession(registry).Open(Source{Name: "base", Text: text, Opened: string(raw)})
		if err != nil || o.Labels.Variants["nothing"].English != want {
			t.Errorf("the labels are %v, want %q: %v", o.Labels.Variants, want, err)
		}
	}
}

// The challenge of flaky names no variant, so it grades none of the two.
func TestTheScenarioWithoutVariantsFollowsTheFields(t *testing.T) {
	s, source := NewSession(registry), Source{Name: "mine", Text: flaky, Shown: []string{bare}}
	o, err := s.Open(source)
	if err != nil || !slices.Equal(o.Usual, []string{"plain", "other"}) {
		t.Fatal(o.Usual, err)
	}
	edit, err := s.Act(steer.Action{Do: "set", Path: "load.users.retry", Value: "7", Control: true})
	if err != nil {
		t.Fatal(err)
	}
	source.Text = edit.Text
	_, err = s.Open(source)
	if err != nil {
		t.Fatal(err)
	}
	if got := course.At(s.shown[0].Resolved, "load.users.retry").String(); s.shown[0].Name != bare || got != "7" {
		t.Errorf("%s is on screen with the retries %s", s.shown[0].Name, got)
	}
	outcome, err := Conclude(source, registry, func(Interim) {})
	source.Shown = nil
	usual, other := Conclude(source, registry, func(Interim) {})
	if err != nil || other != nil || outcome.Digest != usual.Digest {
		t.Errorf("the study has the digest %v instead of %v: %v, %v", outcome.Digest, usual.Digest, err, other)
	}
}
