package language_test

import (
	"errors"
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"

	"nines/experiments"
	"nines/experiments/decode"
	"nines/experiments/document"
	"nines/experiments/systems"
	"nines/sim/tier"
)

// said returns the errors of a scenario with their hints, or else its warnings.
func said(t *testing.T, name, text string) (all []string) {
	f, err := decode.File(name, []byte(text), nil, systems.Builtin())
	if err == nil {
		return f.Warnings
	}
	found, ok := errors.AsType[*document.Errors](err)
	if !ok {
		t.Fatal(err)
	}
	for _, e := range found.List {
		all = append(all, e.Message, e.Hint)
	}
	return all
}

// complaints makes the edits of testdata/mistakes.txt, and returns what is said of them.
func complaints(t *testing.T) []string {
	edits, err := os.ReadFile("testdata/mistakes.txt")
	if err != nil {
		t.Fatal(err)
	}
	all := said(t, "empty", "")
	for line := range strings.Lines(string(edits)) {
		edit := strings.Split(strings.NewReplacer(`\n`, "\n", `\t`, "\t", "\r", "", "\n", "").Replace(line)+" ", " | ")
		if len(edit) != 3 {
			continue
		}
		raw, _ := systems.Builtin().Open(experiments.Lessons, edit[0])
		text := strings.ReplaceAll(string(raw), "\r", "")
		start := regexp.MustCompile(`\n(sites|links|systems):`).FindStringIndex(text)[0] // after the prose
		found := said(t, edit[0], text[:start]+strings.Replace(text[start:], edit[1], strings.TrimSuffix(edit[2], " "), 1))
		if len(found) == 0 {
			t.Errorf("nothing is said of %s", line)
		}
		all = append(all, found...)
	}
	return slices.Compact(slices.Sorted(slices.Values(all)))
}

func TestMistakesAreTranslated(t *testing.T) {
	tier.Middle(t)
	for _, text := range complaints(t) {
		if _, whole := zh.Lookup(text); !whole {
			t.Errorf("zh lacks:\n< %s", text)
		}
	}
}
