package language_test

import (
	"maps"
	"slices"
	"testing"

	"nines/experiments"
	"nines/experiments/document"
	"nines/experiments/internal/course"
	"nines/experiments/internal/present/language"
	"nines/experiments/systems"
)

func TestLabelsAreTranslated(t *testing.T) {
	used := make(map[string]bool) // by the English of each entry
	for _, e := range language.Entries() {
		if e.Section == language.Aliases {
			used[e.English] = false
		}
	}
	registry := systems.Builtin()
	for _, name := range registry.Shipped(experiments.Lessons) {
		raw, _ := registry.Open(experiments.Lessons, name)
		doc, err := document.Parse(name, raw)
		if err != nil {
			t.Fatal(err)
		}
		labels := course.LabelsOf(doc.Root)
		for _, part := range []map[string]string{labels.Variants, labels.Load, labels.Faults} {
			for _, label := range slices.Sorted(maps.Values(part)) {
				if _, translated := used[label]; !translated {
					t.Errorf("%s: add these two lines to experiments/internal/present/language/zh/labels.txt:\n< %s\n> THE CHINESE", name, label)
				}
				used[label] = true
			}
		}
		for _, own := range namesInFigures(doc.Root) { // some, such as x, need no translation
			used[own] = true
		}
	}
	for _, label := range slices.Sorted(maps.Keys(used)) {
		if !used[label] {
			t.Errorf("no lesson has the label:\n< %s", label)
		}
	}
}

// namesInFigures returns the display names that the figures of a scenario give.
func namesInFigures(tree *document.Node) (names []string) {
	if tree.Get("figures") == nil {
		return nil
	}
	for _, figure := range tree.Get("figures").Items {
		for _, key := range course.Keys(figure.Get("names")) {
			names = append(names, figure.Get("names").Get(key).Text)
		}
	}
	return names
}
