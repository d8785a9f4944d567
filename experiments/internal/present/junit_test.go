package present

import (
	"encoding/xml"
	"slices"
	"testing"

	"nines/experiments/internal/answer"
	"nines/experiments/internal/failure/spof"
	"nines/experiments/report"
	"nines/experiments/year"
)

type suiteCounts struct {
	Name     string `xml:"name,attr"`
	Tests    int    `xml:"tests,attr"`
	Failures int    `xml:"failures,attr"`
	Skipped  int    `xml:"skipped,attr"`
}

func wantSuites(t *testing.T, d *report.Document, want ...suiteCounts) {
	t.Helper()
	var got struct {
		Suites []suiteCounts `xml:"testsuite"`
	}
	if err := xml.Unmarshal(d.JUnit(), &got); err != nil || !slices.Equal(got.Suites, want) {
		t.Errorf("got %v, %v; want %v", got.Suites, err, want)
	}
}

func TestYearAsJUnit(t *testing.T) {
	const markup = `"><failure/>&]]>`
	risks := []year.Risk{{Name: markup}}
	y := answer.AllYears{Scenario: "s.yaml", Variants: []answer.OneYear{
		{Variant: markup, Result: &year.Result{Goal: 0.99, Risks: risks, Met: true, Rules: []year.Rule{{Text: markup, Missed: true}}}},
		{Variant: "open", Result: &year.Result{Goal: 0.99, Risks: risks, Rules: []year.Rule{{Text: "lost(db) = 0", Met: true}}}},
		{Variant: "no-goal", Result: new(year.Result)},
	}}
	wantSuites(t, JUnit(&y), suiteCounts{"s." + markup, 2, 1, 0}, suiteCounts{"s.open", 2, 0, 1}, suiteCounts{"s.no-goal", 1, 0, 0})

	for i := range y.Variants {
		y.Variants[i].Interrupt()
	}
	wantSuites(t, JUnit(&y), suiteCounts{"s." + markup, 3, 1, 2}, suiteCounts{"s.open", 3, 0, 3}, suiteCounts{"s.no-goal", 1, 0, 1})
}

func TestInterruptedSpofAsJUnit(t *testing.T) {
	w := answer.Weaknesses{Scenario: "s.yaml", Result: &spof.Result{Status: spof.None}, Interrupted: true}
	wantSuites(t, JUnit(&w), suiteCounts{"s", 2, 0, 1})
}
