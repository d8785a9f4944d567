package laws_test

import (
	"slices"
	"strings"
	"testing"

	"nines/experiments"
	"nines/experiments/document"
	"nines/experiments/scenariotest"
	"nines/experiments/systems"
	"nines/sim/tier"
)

func TestWarningsOfKeysSetInVain(t *testing.T) {
	const (
		text  = "sites: {A: 1}\nsystems: {store: {kind: echo}}\nload: {users: {calls: store, open: 1/s}}\nmeasure: {to: 1s}\n"
		vain  = "systems.store.gap: it has no effect, because twice is false"
		other = "systems.store.gap of variant \"b\": it has no effect, because twice is false"
	)
	for _, c := range []struct{ settings, want string }{
		{"systems.store.gap=20ms", vain},
		{"systems.store.gap=0s", vain},
		{"systems.store.gap=10ms", ""},
		{"systems.store.gap=0.01s", ""},
		{"systems.store={gap: 20ms, twice: true}", ""},
		{"systems.store.gap=20ms; study.variants={a: {}, b: {systems.store.twice: true}}", ""},
		{"systems.store.gap=20ms; study.axes={systems.store.twice: [false, true]}", ""},
		{"study.axes={systems.store.gap: [20ms, 30ms]}", vain},
		{"study.variants={a: {systems.store: {gap: 20ms, twice: true}}, b: {systems.store.gap: 20ms}}", other},
	} {
		f := scenariotest.Decode(t, echoRegistry(""), text, strings.Split(c.settings, "; ")...)
		if got := strings.Join(f.Warnings, "\n"); got != c.want {
			t.Errorf("%s: want %q, got %q", c.settings, c.want, got)
		}
	}
}

// A results folder keeps its scenario with all defaults written out.
func TestLessonsSetNoKeyInVain(t *testing.T) {
	tier.Middle(t)
	registry := systems.Builtin()
	for _, name := range registry.Shipped(experiments.Lessons) {
		raw, _ := registry.Open(experiments.Lessons, name)
		f := scenariotest.Decode(t, registry, string(raw))
		if slices.ContainsFunc(f.Warnings, func(w string) bool { return strings.Contains(w, "no effect") }) {
			t.Errorf("%s: %q", name, f.Warnings)
		}
		if kept := scenariotest.Decode(t, registry, string(document.Print(f.Tree))); !slices.Equal(kept.Warnings, f.Warnings) {
			t.Errorf("%s: the warnings are %q, but with all defaults %q", name, f.Warnings, kept.Warnings)
		}
	}
}
