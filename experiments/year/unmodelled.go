package year

import (
	"nines/experiments/internal/verdicts/caveat"
	"nines/experiments/internal/verdicts/judge"
)

// judges tells whether the model stands for the design, so that the study may give verdicts.
func (s *Study) judges() bool { return judge.Unmodelled(s.stage.Scenario) == nil }

// Unmodelled tells whether a setting selects an architecture that the model lacks. The goal and
// all rules are then undecided, whatever the numbers are.
func (r *Result) Unmodelled() bool { return r.Caveats.Only(caveat.OtherArchitecture) != nil }

// withhold takes back all verdicts.
func (r *Result) withhold(why string) {
	r.Met, r.Missed, r.WorkToDecide, r.Advice, r.Doubt = false, false, 0, why, nil
	for i := range r.Rules {
		rule := &r.Rules[i]
		rule.Met, rule.Missed, rule.Why, rule.Final = false, false, why, true
	}
	if r.Fulfilled != nil {
		r.Fulfilled.withhold(why)
		r.Fulfilled.Caveats = r.Caveats.Only(caveat.OtherArchitecture)
	}
}
