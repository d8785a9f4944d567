package year

import (
	"cmp"
	"errors"
	"slices"
	"sync/atomic"

	"nines/experiments"
	"nines/experiments/internal/failure/estimate"
	"nines/experiments/internal/failure/ledger"
	"nines/experiments/internal/failure/plan"
	"nines/experiments/stats"
	"nines/sim"
)

// Share is the year of a share that a scenario lists under measure.report. It has no verdict.
type Share struct {
	Measure string `json:"measure"`
	Label   string `json:"label"` // says what it counts

	// Estimate is nil if the share is left out. Its 95% interval includes time that was not
	// simulated, and cases without any fault that are too rare to have been seen.
	Estimate *Estimate `json:"share,omitempty"`
	LeftOut  string    `json:"leftOut,omitempty"` // why
	Unknown  string    `json:"unknown,omitempty"` // what was not simulated, if that makes the interval wide
}

// A share is useful if the part of it that faults raise is known within sharePrecision, or if its
// interval is no wider than shareWidth.
const (
	sharePrecision = 0.2
	shareWidth     = 5e-5
)

// Shares estimates the shares that the scenarios of one Group list under measure.report, apart from
// the availability itself. It returns a list for each scenario.
//
// o are the options of the availability. The shares may take half of its Work on top. They have trials
// of their own, because they may need far longer ones, and so change nothing in its estimate. After
// sim.ErrInterrupted the lists have what was known.
func Shares(scenarios []*experiments.Scenario, o Options) ([][]Share, error) {
	all := make([][]Share, len(scenarios))
	listed, rules := listedShares(scenarios[0], o)
	for i := range all {
		all[i] = slices.Clone(listed)
	}
	if rules == nil {
		return all, nil
	}
	o.Goal, o.Loads, o.Rules, o.Work = 0, nil, rules, (o.Work+1)/2
	w := &sweep{Options: o, points: make([]Point, len(scenarios)), archives: make(map[string]*archive)}
	err := w.runForShares(scenarios)
	if err != nil && !errors.Is(err, sim.ErrInterrupted) {
		return make([][]Share, len(scenarios)), err
	}
	for i, p := range w.points {
		for rule, x := range rules {
			p.fill(&all[i][slices.IndexFunc(listed, func(s Share) bool { return s.Measure == x.Text })], rule)
		}
	}
	return all, err
}

// listedShares returns the shares of a scenario without their estimates, and a rule for each that can have one.
func listedShares(scenario *experiments.Scenario, o Options) (listed []Share, rules []experiments.Expectation) {
	if !slices.ContainsFunc(scenario.Asked, func(e experiments.Expression) bool { return e.Unit() == experiments.Share }) {
		return nil, nil
	}
	s, err := prepare(scenario, o, new(atomic.Int64))
	if err != nil { // it has no availability either
		return nil, nil
	}
	for _, e := range scenario.Asked {
		repeated := slices.ContainsFunc(listed, func(s Share) bool { return s.Measure == e.Text })
		if e.Unit() != experiments.Share || repeated || s.stage.IsAvailability(e) {
			continue
		}
		share := Share{Measure: e.Text, Label: cmp.Or(e.Label(), e.Text)}
		if x, pooled := s.stage.RuleOf(e); pooled {
			rules = append(rules, x)
		} else {
			share.LeftOut = "it cannot be aggregated over a year"
		}
		listed = append(listed, share)
	}
	return listed, rules
}

func (w *sweep) runForShares(scenarios []*experiments.Scenario) error {
	for i, scenario := range scenarios {
		if withoutRates(scenario) != withoutRates(scenarios[0]) {
			return errors.New("year: the scenarios of shares must be those of one group")
		}
		if err := w.note(i, w.open(i, scenario)); err != nil {
			return err
		}
		if s := w.points[i].Study; s != nil {
			s.ofShares = true
		}
	}
	useful := plan.Goal{Precision: sharePrecision, Width: shareWidth * Minutes}
	if err := w.refine(WorkMin, useful, true); err != nil { // the first few trials may agree by chance
		return err
	}
	return w.refine(w.Work, useful, false)
}

// share returns the estimate of rule i; nil if it has no cases. A healthy system may well have a
// rare stale read, so what the time without faults has not shown is part of the interval.
func (s *Study) share(i int) *estimate.Estimate {
	e := s.pooled(i)
	if e != nil {
		calm := e.Lines[0]
		calm.Above, e.Above = estimate.Hypot(calm.Above, calm.Unseen), estimate.Hypot(e.Above, calm.Unseen)
	}
	return e
}

// widestShare is the focus of a study of shares: the one that is farthest from a goal.
func (s *Study) widestShare(goal plan.Goal) (*estimate.Estimate, plan.Goal) {
	var all []*estimate.Estimate
	for i := range s.Rules {
		if e := s.share(i); e != nil {
			if e.Unknown.Wants >= ledger.Never { // no work takes that away
				e.Unknown = ledger.Doubt{}
			}
			all = append(all, e)
		}
	}
	if all == nil {
		return s.judged(), plan.Goal{Width: 2 * Minutes} // any interval will do
	}
	return slices.MaxFunc(all, func(a, b *estimate.Estimate) int { return cmp.Compare(goal.Excess(a), goal.Excess(b)) }), goal
}

// whyLeftOut is empty if the point has an estimate of a rule.
func (p Point) whyLeftOut(rule int) string {
	switch _, short := errors.AsType[*Shortfall](p.Refused); {
	case short:
		return "it needs a larger --budget"
	case p.Refused != nil:
		return p.Refused.Error()
	case p.Study == nil || len(p.Study.evidence.Rows[0].Samples) == 0:
		return "the simulation stopped before its first trial"
	case p.Study.pooled(rule) == nil:
		return "it has no value without a fault"
	}
	return ""
}

// fill gives a share what the point knows of its rule.
func (p Point) fill(share *Share, rule int) {
	if share.LeftOut = p.whyLeftOut(rule); share.LeftOut != "" {
		return
	}
	e := p.Study.share(rule)
	bad := e.Interval(stats.Confidence).Within(0, Minutes)
	share.Estimate = &Estimate{bad.Value / Minutes, bad.Low / Minutes, bad.High / Minutes}
	if of := *share.Estimate; p.Study.evidence.Facts.Pools[rule].Best == 1 {
		share.Estimate = &Estimate{1 - of.Value, 1 - of.High, 1 - of.Low}
	}
	switch unknown := e.Unknown.More + e.Unknown.Less; {
	case unknown+e.Untried <= max(sharePrecision*bad.Value, shareWidth*Minutes):
	case unknown > e.Untried && e.Unknown.Why != nil:
		share.Unknown = e.Unknown.Why.String()
	default:
		share.Unknown = ledger.WhyUntried.String()
	}
}
