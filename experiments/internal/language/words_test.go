package language_test

import (
	"slices"
	"testing"

	"nines/experiments"
	"nines/experiments/internal/language"
	"nines/experiments/systems"
	"nines/nodes"
)

func events() []*nodes.Event {
	all := append(slices.Clone(experiments.CallerEvents), nodes.TooManyConnections)
	for _, kind := range systems.Builtin().Systems {
		all = append(all, kind.Events...)
	}
	return all
}

func TestEventsAreTranslated(t *testing.T) {
	var names []string
	for _, e := range events() {
		if names = append(names, e.Name); zh.Event(e.Name) == e.Name {
			t.Errorf("[event] lacks:\n< %s", e.Name)
		}
	}
	for _, e := range language.Entries() {
		if e.Section == "event" && !slices.Contains(names, e.English) {
			t.Errorf("no kind tells of %s", e.English)
		}
	}
	if got := [3]string{zh.Event("mistake"), zh.Event("leader"), language.English.Event("mistake")}; got != [3]string{"误判", "leader", "mistake"} {
		t.Errorf("got %q", got)
	}
}
