package present

import (
	"strings"

	"nines/experiments"
	"nines/experiments/figures"
	"nines/experiments/internal/answer"
	"nines/experiments/trace"
	"nines/plots"
)

// This file tells and draws the run of a counterexample.
// In a trace.Violation, Witness has the operations that show the violation, and Story its
// timeline.

// Record adds to a witness the timeline and the diagram of the run. seen is nil if the run ended with an error.
func Record(w *answer.Witness, recorded *trace.Trace, seen *experiments.Observation) {
	var broken []trace.Violation
	if seen != nil {
		broken = trace.Violations(seen)
	}
	for _, s := range recorded.Story(broken...) {
		w.Story = append(w.Story, answer.Moment{At: int64(s.At), Text: s.Text})
	}
	// Chain draws a space-time diagram of the events that led to the violation.
	w.Diagram = new(recorded.Chain(violation(w, seen, broken)))
	w.Diagram.Title = "This run " + huntView{w}.outcome()
	w.Diagram.Provenance = plots.Provenance{Seed: uint64(w.Found.Seed), Scenario: answer.FoundFile}
	if why, _, _ := strings.Cut(w.Found.Why, "\n"); why != "" {
		w.Diagram.Summary = withFirstCaveat("What went wrong: "+why+".", w.RankedCaveats)
	}
}

// violation returns the violation that the diagram should show. An invariant on a count may name no
// operations to draw. Another violation in the same run is then used, if there is one.
func violation(w *answer.Witness, seen *experiments.Observation, broken []trace.Violation) trace.Violation {
	own := trace.Violation{Rule: w.Found.Rule, Reason: w.Found.Why}
	if seen == nil {
		return own
	}
	for _, x := range seen.Scenario.Expectations {
		if x.Text == own.Rule {
			q := x.Expression.Evaluate(seen)
			own.Witness, own.Story = q.Witness, q.Story
		}
	}
	for _, v := range append([]trace.Violation{own}, broken...) {
		if len(v.Witness)+len(v.Story) > 0 {
			return v
		}
	}
	return own
}

func (w huntView) outcome() string {
	switch {
	case strings.HasPrefix(w.Found.Rule, "invariants("): // the measure's name is the noun
		return "violated " + w.Found.Rule
	case w.Found.Rule != "":
		return "violated the invariant " + w.Found.Rule
	case w.Found.Why != "":
		return "ended with an error"
	}
	return "violated no invariant"
}

// figure returns the space-time diagram of the counterexample.
func (w huntView) figure() figures.Drawn { return figures.Drawn{Name: "witness", Figure: *w.Diagram} }
