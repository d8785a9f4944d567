package present

import (
	"cmp"
	"fmt"
	"strings"

	"nines/experiments/internal/answer"
	"nines/experiments/internal/failure/spof"
	"nines/experiments/internal/present/language"
	"nines/experiments/report"
	"nines/experiments/run"
	"nines/experiments/year"
)

// This file converts the results of year, review, sweep --year and spof to expectations, which package
// report prints as JUnit test cases.
// Unless the command was interrupted, some case fails exactly if the exit code is 1. Otherwise some
// case is undecided exactly if the code is 3.

// JUnit returns the verdicts of an answer of year, review, sweep --year or spof. The others have none.
func JUnit(a answer.Answer) *report.Document {
	switch a := a.(type) {
	case *answer.AllYears:
		return yearCases(a)
	case *answer.Review:
		return reviewCases(a)
	case *answer.Curves:
		return curvesCases(a)
	case *answer.Weaknesses:
		return spofCases(a)
	}
	return new(report.Document)
}

// reviewCases returns those of nines year. An unfinished review adds an undecided case, so that it does not
// look complete.
func reviewCases(r *answer.Review) *report.Document {
	d := yearCases(r.AsYears())
	for _, one := range r.All() {
		if one.Unfinished && !one.Interrupted { // an interrupted yearly estimate already has that case
			x := completionCase(true)
			x.Variant = one.Variant
			d.Expectations = append(d.Expectations, x)
		}
	}
	return d
}

// yearCases returns the verdicts on the goal and the invariants of each variant.
func yearCases(y *answer.AllYears) *report.Document {
	d := &report.Document{Scenario: y.Scenario, Seed: y.Seed, RankedCaveats: y.RankedCaveats}
	for _, one := range y.All() {
		addSuite(d, one.Variant, testCases(one)...)
	}
	return d
}

// curvesCases returns the verdicts on the goal and the invariants of each configuration.
// A configuration that was refused is undecided. With Strict, so is one that has only bounds.
func curvesCases(c *answer.Curves) *report.Document {
	d := &report.Document{Scenario: c.Scenario, Seed: c.Seed, RankedCaveats: c.RankedCaveats}
	for _, y := range c.Points {
		name := strings.ReplaceAll(y.FullName(), ".", "-") // in JUnit, dots separate package names
		if y.Result == nil {
			// CI systems track a test case by its name, so this one keeps the wording of 1.0.0.
			addSuite(d, name, report.Expectation{Text: "the point has a year", Status: run.Undecided.String(), Found: "refused", Why: y.Refused})
			continue
		}
		cases := testCases(y.OneYear)
		if c.Strict {
			estimate := report.Expectation{Text: "the configuration has an estimate", Status: caseStatus(!y.NoEstimate, false), Found: availabilitySentence(y.OneYear) + "."}
			if y.NoEstimate && y.Imprecise != nil {
				estimate.Why = language.Join(imprecisionSentences([]answer.YearPoint{y})...)
			}
			cases = append(cases, estimate)
		}
		addSuite(d, name, cases...)
	}
	return d
}

// spofCases returns the verdict on each variant.
func spofCases(w *answer.Weaknesses) *report.Document {
	d := &report.Document{Scenario: w.Scenario, Seed: w.Seed, RankedCaveats: w.RankedCaveats}
	for _, r := range w.All() {
		text, status := "no single point of failure", r.Status
		if w.Strict { // --strict: the failure of a whole region counts too
			text, status = text+", regions included", r.StrictStatus()
		}
		cases := []report.Expectation{{Text: text, Status: caseStatus(status == spof.None, status == spof.Found), Found: language.Join(english.spofSentences(r)...)}}
		if w.Interrupted {
			cases = append(cases, completionCase(w.Interrupted))
		}
		addSuite(d, r.Variant, cases...)
	}
	return d
}

// addSuite adds a JUnit test suite, which the document represents as a variant.
func addSuite(d *report.Document, name string, cases ...report.Expectation) {
	d.Variants = append(d.Variants, report.Variant{Name: name})
	for _, x := range cases {
		x.Variant = name
		d.Expectations = append(d.Expectations, x)
	}
}

// testCases returns a case for the goal and for each invariant. There is always at least one,
// because an empty suite would look like a lost report.
func testCases(y answer.OneYear) (cases []report.Expectation) {
	if y.Goal > 0 {
		// Why says what would decide the goal, or else what could not be simulated.
		cases = append(cases, report.Expectation{
			Text: fmt.Sprintf("the goal of %.10g%%", 100*y.Goal), Status: caseStatus(y.Met, y.Missed),
			Found: goalFinding(y), Why: cmp.Or(y.Advice, y.Judged().Unknown.What),
		})
	}
	for _, r := range y.Rules {
		cases = append(cases, report.Expectation{Text: r.Text, Status: caseStatus(r.Met, r.Missed), Found: ruleEvidence(r), Why: r.Why})
	}
	// An imported scenario that may lack calls between services must not pass.
	if cases == nil && english.missingCalls(y) != "" {
		cases = append(cases, report.Expectation{Text: "no call is missing", Status: run.Undecided.String(), Found: availabilitySentence(y) + ".", Why: english.missingCalls(y)})
	}
	if y.Interrupted {
		for i := range cases {
			cases[i].Why = english.interrupted()
		}
	}
	if y.Interrupted || cases == nil {
		cases = append(cases, completionCase(y.Interrupted))
	}
	return cases
}

// ruleEvidence returns the finding behind a verdict: an availability, a yearly mean, or the number
// of trials with a violation.
func ruleEvidence(r year.Rule) string {
	switch {
	case r.Share != nil:
		return answer.FormatAvailability(*r.Share, answer.RoundingLimits(r.Limit)...)
	case r.Mean != nil:
		return english.verdictWord(r.Met, r.Missed) + " by the yearly mean"
	}
	return fmt.Sprintf("violated in %d of %d trials", r.Broken, r.Episodes)
}

// completionCase keeps an interrupted command from passing. The variants that it did not reach have
// no suite, so nothing else would show that they are missing.
func completionCase(interrupted bool) report.Expectation {
	x := report.Expectation{Text: "the answer is complete", Status: run.Met.String()}
	if interrupted {
		x.Status, x.Found, x.Why = run.Undecided.String(), "interrupted", english.interrupted()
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
