package systems_test

import (
	"slices"
	"strings"
	"testing"

	"nines/experiments"
	"nines/experiments/systems"
)

// A conclusion says each measure in words, with all that the measure was asked for: else
// the 99th percentile reads like the mean, and writes like all requests. It begins with a
// word, and not with a name, which would get a capital letter.
func TestClausesSayEverything(t *testing.T) {
	for _, m := range systems.Builtin().AllMeasures() {
		if m.Unit == experiments.Judgement {
			if said := (experiments.Expression{Measure: m}).Clause("violated"); !strings.Contains(said, "violated") {
				t.Errorf("%s does not say its verdict: %q", m.Name, said)
			}
			continue
		}
		if !strings.Contains(m.Clause, "VALUE") {
			t.Errorf("%s has no clause with its value: %q", m.Name, m.Clause)
		}
		clause := strings.NewReplacer("AN-EVENT", "EVENT", "EVENTS", "EVENT", "UNITS", "EVENT").Replace(m.Clause)
		words := strings.FieldsFunc(clause, func(r rune) bool { return strings.ContainsRune(` ,"(`, r) })
		ofEvents := slices.Contains(words, "EVENT") // which says the system or the load, too
		for _, a := range m.Args {
			name := strings.ToUpper(a.Name)
			unsaid := a.Name == "tau" || a.Name == "k" || a.Name == "step" || ofEvents && (a.Name == "system" || a.Name == "load")
			if !unsaid && !slices.Contains(words, name) {
				t.Errorf("%s does not say its %s: %q", m.Name, a.Name, m.Clause)
			}
			if a.Type != experiments.ArgEvent && strings.HasPrefix(m.Clause, name) {
				t.Errorf("%s begins with a name: %q", m.Name, m.Clause)
			}
		}
		if strings.Contains(m.Clause, "was VALUE WHEN") {
			t.Errorf("%s reads like a time after a fault: %q", m.Name, m.Clause)
		}
	}
}
