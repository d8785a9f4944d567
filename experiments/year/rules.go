package year

import (
	"fmt"

	"nines/experiments"
	"nines/experiments/internal/failure/estimate"
	"nines/experiments/internal/failure/trial"
	"nines/experiments/internal/judge"
	"nines/experiments/internal/vocabulary/contract"
	"nines/experiments/stats"
	"nines/sim/words"
)

// Rule is the verdict on one of Options.Rules. If it is neither met nor missed, it is undecided.
type Rule struct {
	Text   string `json:"text"`
	Met    bool   `json:"met"`
	Missed bool   `json:"missed"`

	// Share is that of the year, of a rule on a share. Of a percentile it is the share within the limit.
	Share *Estimate `json:"share,omitempty"`
	// Mean is that of the year, of a rule on a mean latency (in nanoseconds) or on the goodput.
	Mean *Estimate `json:"mean,omitempty"`
	// Limit is the Share or the Mean at which the verdict changes.
	Limit float64 `json:"limit,omitempty"`

	// Other rules are judged in each episode.
	Episodes int64 `json:"episodes"`
	Broken   int64 `json:"broken"`
	Unknown  int64 `json:"unknown"`

	Why string `json:"why,omitempty"` // it is undecided, and what would decide it
	// Final tells that no budget can show it to be met.
	Final bool `json:"-"`
}

// pooled returns the estimate of rule i; nil unless it is added up over the year.
func (s *Study) pooled(i int) *estimate.Estimate {
	if of := s.evidence.Pooled(i, s.Rules[i].Expression); of != nil {
		return s.evidence.Estimate(of)
	}
	return nil
}

// reported turns the share of the good cases of a pooled rule into its value.
func reported(p trial.Pool, good Estimate) *Estimate {
	at := func(share float64) float64 { return p.Worst + float64(share*(p.Best-p.Worst)) }
	return &Estimate{at(good.Value), min(at(good.Low), at(good.High)), max(at(good.Low), at(good.High))}
}

func (s *Study) verdict(i int, confidence float64) Rule {
	x := s.Rules[i]
	p := s.evidence.Facts.Pools[i]
	if p.Goal == 0 {
		return s.verdictOfTrials(i, s.judged())
	}
	v := s.pooled(i)
	if v == nil {
		return Rule{Text: x.Text, Why: "It has no value without a fault.", Final: true}
	}
	r := s.result(v, p.Goal, confidence)
	s.withholdUnsoaked(r, v)
	rule := Rule{Text: x.Text, Met: r.Met, Missed: r.Missed, Share: reported(p, r.Availability), Episodes: r.Episodes, Why: r.Advice, Final: r.Hopeless()}
	rule.Limit = stats.Round(reported(p, Estimate{Value: p.Goal}).Value)
	if unit := x.Expression.Unit(); unit == experiments.Average || unit == experiments.PerOperation {
		rule.Share, rule.Mean = nil, rule.Share
	}
	if r.Advice != "" && r.Unknown.What != "" {
		rule.Why = r.UnknownRemark() + " " + r.Advice
	}
	return rule
}

// verdictOfTrials is met only if every line of an estimate has its samples, and all of them have kept the rule.
func (s *Study) verdictOfTrials(i int, e *estimate.Estimate) Rule {
	x := s.Rules[i]
	seen, untried, hidden := judge.Evidence{}, "", trial.NoObstacle
	for _, r := range e.Lines {
		if len(r.Samples) < s.evidence.NeededForRules(r) && untried == "" {
			untried = r.String()
		}
		for n := range r.Samples {
			one := r.Samples[n].Rule(i)
			if seen.Add(one.Evidence); one.Unknown > 0 && hidden != trial.SkippedTime {
				hidden = one.Hidden
			}
		}
	}
	rule := Rule{Text: x.Text, Episodes: seen.All(), Broken: seen.Broken, Unknown: seen.Unknown}
	// Invariant: a rule is final only if no further work could change its verdict.
	neverShown := hidden == trial.SkippedTime || hidden == trial.EndedEarly || seen.Inapplicable == seen.All()
	calmSeen := len(e.Lines[0].Samples) >= s.evidence.NeededForRules(e.Lines[0])
	rule.Final = seen.Broken > 0 && calmSeen || untried == "" && neverShown
	always := calmSeen && !e.Lines[0].Any(func(calm *estimate.Sample) bool { return calm.Rule(i).Broken == 0 })
	onceRefutes := contract.IsNever(x) || contract.IsLoss(x.Expression)
	switch {
	case rule.Broken > 0 && (onceRefutes || always && x.Expression.Unit() != experiments.Count):
		rule.Missed = true
	case rule.Broken > 0:
		rule.Why = fmt.Sprintf("It fails in %s of the trials, and this measure cannot be aggregated over a year. Use a goal on availability (yield) or on a percentile.", words.Grouped(rule.Broken))
	case rule.Unknown > 0:
		rule.Why = fmt.Sprintf("It is unknown in %s of the trials, %s", words.Grouped(rule.Unknown), hidden)
	case untried != "":
		rule.Why = fmt.Sprintf("%q has too few trials. A larger --budget gives it more.", untried)
	case seen.Never() == judge.Met:
		rule.Met = true
	default:
		rule.Why = "It has no value in any trial."
	}
	return rule
}
