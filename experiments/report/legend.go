package report

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"nines/experiments/run"
	"nines/sim/words"
)

// glosses explain the measures whose names a newcomer cannot guess.
var glosses = map[string]string{
	"yield":     "yield: requests that succeed in time",
	"fulfilled": "fulfilled: completed, including asynchronous work",
	"harvest":   "harvest: completeness of responses",
	"sojourn":   "sojourn: time in the system",
}

// legend explains the headings of a table: unfamiliar measures, and which fault or surge
// "before", "during" and "after" refer to. It is empty if they need no explanation.
func (a *answer) legend(shown []column) string {
	var notes, periods []string
	for _, c := range shown {
		if gloss, ok := glosses[c.expression.Measure.Name]; ok {
			notes = words.Once(notes, gloss)
		}
	}
	for _, period := range []string{"before", "during", "after"} {
		if slices.ContainsFunc(shown, func(c column) bool { return strings.HasPrefix(c.expression.Args["when"], period+" ") }) {
			periods = append(periods, period)
		}
	}
	if faults := faultsOf(shown); len(faults) == 1 {
		noun := "fault"
		if slices.Contains(a.result.Variants[0].Scenario.SurgeNames(), faults[0]) {
			noun = "surge"
		}
		notes = append(notes, fmt.Sprintf("measured %s %s %q", strings.Join(periods, "/"), noun, faults[0]))
	}
	return strings.Join(notes, "; ")
}

// sampleSize says what confidence intervals are computed from. There are more samples than
// runs only if a single long run was divided into batches.
func (a *answer) sampleSize(samples int64) string {
	if samples > a.result.Replications {
		return fmt.Sprintf("%d batches", samples)
	}
	return words.Count(samples, "run")
}

// quoted is like short, with the name of the variant in quotes: `"abd" (db.replicas=3)`.
func quoted(v *run.Variant) string {
	name := v.Scenario.Name
	if name == "" {
		return short(v)
	}
	return strconv.Quote(name) + strings.TrimPrefix(short(v), name)
}

// subject is like quoted, with the noun: `variant "abd"`.
func subject(v *run.Variant) string {
	if v.Scenario.Name == "" {
		return short(v)
	}
	return "variant " + quoted(v)
}

// rarelySeen lists the probabilities whose event occurred in very few runs, each with its variants.
func (a *answer) rarelySeen(shown []column) (measures []string) {
	for _, c := range shown {
		var variants []string
		for i := range a.result.Variants {
			v := &a.result.Variants[i]
			if m, ok := v.Metric(c.expression.Text); ok && m.Few() {
				variants = append(variants, quoted(v))
			}
		}
		if variants != nil {
			measures = append(measures, strings.TrimSuffix(c.expression.Text+" of "+words.List(variants, "and"), " of "))
		}
	}
	return measures
}
