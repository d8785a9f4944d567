package present

import (
	"cmp"
	"fmt"
	"strings"

	"nines/experiments/internal/verdicts/spof"
	"nines/experiments/report"
	"nines/experiments/run"
	"nines/experiments/year"
)

// The answers of year, sweep --year and spof become expectations here, which report prints as JUnit.
// Unless the command was interrupted, some case fails exactly if the exit code is 1. Otherwise some
// case is undecided exactly if the code is 3.

// Expectations returns the verdicts on the goal and the rules of each variant.
func (y *AllYears) Expectations() *report.Document {
	d := &report.Document{Scenario: y.Scenario, Seed: y.Seed, RankedCaveats: y.RankedCaveats}
	for _, one := range y.All() {
		addSuite(d, one.Variant, one.testCases()...)
	}
	return d
}

// Expectations returns the verdicts on the goal and the rules at each point. A refused point is undecided.
func (c *Curves) Expectations() *report.Document {
	d := &report.Document{Scenario: c.Scenario, Seed: c.Seed, RankedCaveats: c.RankedCaveats}
	for _, y := range c.Points {
		name := strings.ReplaceAll(y.fullName(), ".", "-") // in JUnit, dots part packages
		if y.Result == nil {
			addSuite(d, name, report.Expectation{Text: "the configuration can be estimated", Status: run.Undecided.String(), Found: "refused", Why: y.Refused})
		} else {
			addSuite(d, name, y.testCases()...)
		}
	}
	return d
}

// Expectations returns the verdict on each variant.
func (w *Weaknesses) Expectations() *report.Document {
	d := &report.Document{Scenario: w.Scenario, Seed: w.Seed, RankedCaveats: w.RankedCaveats}
	for _, r := range w.All() {
		text, status := "no single point of failure", r.Status
		if w.Strict {
			text, status = text+", regions included", r.StrictStatus()
		}
		cases := []report.Expectation{{Text: text, Status: caseStatus(status == spof.None, status == spof.Found), Found: weakness(r)}}
		if w.Interrupted {
			cases = append(cases, completionCase(w.Interrupted))
		}
		addSuite(d, r.Variant, cases...)
	}
	return d
}

func addSuite(d *report.Document, name string, cases ...report.Expectation) {
	d.Variants = append(d.Variants, report.Variant{Name: name})
	for _, x := range cases {
		x.Variant = name
		d.Expectations = append(d.Expectations, x)
	}
}

// testCases returns at least one case, so that a year without a goal does not look like a report that got lost.
func (y OneYear) testCases() (cases []report.Expectation) {
	if y.Goal > 0 {
		found := append([]string{y.shares() + "."}, culpritSentences([]OneYear{y})...)
		cases = append(cases, report.Expectation{
			Text: fmt.Sprintf("the goal of %.10g%%", 100*y.Goal), Status: caseStatus(y.Met, y.Missed),
			Found: strings.Join(found, " "), Why: cmp.Or(y.Advice, y.Judged().Unknown.What),
		})
	}
	for _, r := range y.Rules {
		cases = append(cases, report.Expectation{Text: r.Text, Status: caseStatus(r.Met, r.Missed), Found: ruleEvidence(r), Why: r.Why})
	}
	if cases == nil && y.withheld() != "" {
		cases = append(cases, report.Expectation{Text: "no call is missing", Status: run.Undecided.String(), Found: y.shares() + ".", Why: y.withheld()})
	}
	if y.Interrupted {
		for i := range cases {
			cases[i].Why = interruptedNote
		}
	}
	if y.Interrupted || cases == nil {
		cases = append(cases, completionCase(y.Interrupted))
	}
	return cases
}

func ruleEvidence(r year.Rule) string {
	switch {
	case r.Share != nil:
		return availability(*r.Share, limitOrNone(r.Limit)...)
	case r.Mean != nil:
		return goalWord(1, r.Met, r.Missed) + " by the yearly mean"
	}
	return fmt.Sprintf("violated in %d of %d trials", r.Broken, r.Episodes)
}

// completionCase keeps a partial answer from passing: the variants that were not reached have no suite.
func completionCase(interrupted bool) report.Expectation {
	x := report.Expectation{Text: "the answer is complete", Status: run.Met.String()}
	if interrupted {
		x.Status, x.Found, x.Why = run.Undecided.String(), "interrupted", interruptedNote
	}
	return x
}

func caseStatus(met, missed bool) string {
	switch {
	case missed:
		return run.Failed.String()
	case met:
		return run.Met.String()
	}
	return run.Undecided.String()
}
