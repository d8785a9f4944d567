package year

import (
	"nines/experiments"
	"nines/experiments/internal/failure/estimate"
	"nines/experiments/internal/failure/plan"
	"nines/experiments/internal/judge"
	"nines/experiments/internal/verdicts/caveat"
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

// canPass tells whether a goal or a rule may be called met.
func (s *Study) canPass() bool { return s.judges() && judge.NoAllClear(s.stage.Scenario) == "" }

// withholdMet takes back each "met", and the advice on how to get there. A larger budget is
// still advised where it would probably show a miss.
func (r *Result) withholdMet(s *experiments.Scenario) {
	why := judge.WhyNoAllClear(s)
	looksMet := r.Goal > 0 && !r.Missed && r.Judged().BadMinutes.Value <= r.Budget
	if r.Met, r.NoAllClear = false, judge.NoAllClear(s); looksMet {
		r.WorkToDecide, r.Advice, r.Doubt = 0, why, nil
	}
	for i := range r.Rules {
		if rule := &r.Rules[i]; !rule.Missed && rule.Broken == 0 {
			rule.Met, rule.Why, rule.Final = false, why, true
		}
	}
	if r.Fulfilled != nil {
		r.Fulfilled.withholdMet(s)
	}
}

// pursued returns a goal without its verdict if that would be withheld, so that no work goes into its proof.
func (s *Study) pursued(goal plan.Goal, e *estimate.Estimate) plan.Goal {
	if !s.canPass() && e.Minutes+e.Untried < goal.Allowed {
		goal.Allowed = 0
	}
	return goal
}
