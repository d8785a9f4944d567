package page_test

import (
	"strings"
	"testing"

	"nines/experiments/figures"
	"nines/experiments/page"
	"nines/experiments/run"
	"nines/experiments/scenariotest"
	"nines/experiments/systems"
)

const oneService = `
systems: {web: {kind: service, service: 1ms}}
load: {users: {calls: web, open: 50/s}}
measure: {to: 2s}
study: {replications: 2}
expect: [yield(users) >= 90%]`

func pageOfOneService(t *testing.T, settings ...string) string {
	t.Helper()
	result, err := run.Execute(scenariotest.Decode(t, systems.Builtin(), oneService, settings...), run.Options{Seed: 1})
	if err != nil {
		t.Fatal(err)
	}
	drawn, _ := figures.Draw(result)
	p, err := page.From(page.Source{Result: result, Figures: drawn})
	if err != nil {
		t.Fatal(err)
	}
	if x := result.Variants[0].Expectations[0]; x.Status != run.Met {
		t.Errorf("after the page was made, the result has %+v", x)
	}
	return write(t, p)
}

func wantCounts(t *testing.T, text string, counts map[string]int) {
	t.Helper()
	for part, want := range counts {
		if got := strings.Count(text, part); got != want {
			t.Errorf("the page has %q %d times, want %d", part, got, want)
		}
	}
}

func TestEachArchitectureIsDrawnOnce(t *testing.T) {
	text := pageOfOneService(t, "study.variants={one: {}, two: {systems.web.machines: 2}, slow: {systems.web.service: 2ms}}")
	_, section, _ := strings.Cut(text, `id="architecture"`)
	section, _, _ = strings.Cut(section, "</section>")
	wantCounts(t, section, map[string]int{"<figure": 2, "<h3>one · slow</h3>": 1, "<h3>two</h3>": 1, "Who calls whom": 1})

	text = pageOfOneService(t, "study.variants={one: {}, slow: {systems.web.service: 2ms}}")
	wantCounts(t, text, map[string]int{"Who calls whom": 1, "All variants have these systems": 1})
}

func TestAnUntestedGoalGetsNoTick(t *testing.T) {
	const weak = "1 met but hardly tested of 1 expectation"
	wantCounts(t, pageOfOneService(t), map[string]int{"1 met of 1 expectation": 1, "✓": 2})
	wantCounts(t, pageOfOneService(t, "expect=[yield(users) >= 99.99%]"), map[string]int{weak: 1, "✓": 0, "There are too few requests.": 1})

	text := pageOfOneService(t, "faults={wear: {crash: web, mtbf: 1y, mttr: 1h}, bug: {kill: web, mtbf: 1y, mttr: 1m}}")
	wantCounts(t, text, map[string]int{weak: 1, "✓": 0, "A fault never occurred.": 1})
	if !strings.Contains(text, "timing of &#34;wear&#34; and &#34;bug&#34; differs") {
		t.Error("the caption does not name both faults in one sentence")
	}
}
