package judge

import (
	"nines/experiments"
	"nines/experiments/internal/verdicts/caveat"
)

// Unmodelled names the systems whose settings select an architecture that their model lacks. Runs are
// then about another system, so every verdict on the scenario is undecided unless this is nil.
func Unmodelled(s *experiments.Scenario) (all caveat.List) {
	for _, p := range s.Systems {
		if u := p.Unmodelled; u != nil {
			all = append(all, caveat.About(caveat.OtherArchitecture, p.Name, u.Setting, u.Title))
		}
	}
	return all
}

// NotJudged returns a clause that names the first unmodelled architecture, or "" if there is none.
func NotJudged(s *experiments.Scenario) string {
	for _, p := range s.Systems {
		if p.Unmodelled != nil {
			return "there is no model of " + p.Unmodelled.Title
		}
	}
	return ""
}

// WhyNotJudged is NotJudged as a sentence.
func WhyNotJudged(s *experiments.Scenario) string { return sentence(NotJudged(s)) }
