package report

import (
	"slices"
	"strconv"

	"nines/experiments"
	"nines/experiments/internal/vocabulary/fates"
	"nines/experiments/run"
	"nines/sim/words"
)

// Unanswered is a measure that the scenario asks for and that has no value in any
// run, and why.
type Unanswered struct {
	Metric string `json:"metric"`
	Reason string `json:"reason"`
}

// valueless names the loads that never asked for anything, and other measures of
// which no run has a value: nobody should take them for good news.
func (a *answer) valueless() {
	r := a.result
	var idle, reasons []string
	none := make(map[string][]string) // by the reason
	for i := range r.Variants {
		for _, m := range r.Variants[i].Metrics {
			e, asked := m.Expression, slices.ContainsFunc(r.Variants[i].Scenario.Asked, func(e experiments.Expression) bool { return e.Text == m.Expression.Text })
			switch {
			case m.Computed, r.HasValue(e) || e.Unit() == experiments.Judgement && !asked, fates.IsFulfilled(e) && !asked:
			case isIdle(e) && !isUnknown(r, e):
				idle = words.Once(idle, e.Args["load"])
			case !slices.Contains(idle, e.Args["load"]):
				reason := ""
				if asked {
					reason = ": " + whyNone(r, e)
				}
				reasons, none[reason] = words.Once(reasons, reason), words.Once(none[reason], e.Text)
			}
		}
	}
	if len(idle) > 0 {
		a.line("%s sent no requests in the measured period", words.List(words.Quoted(idle), "and"))
	}
	for _, reason := range reasons {
		a.line("no run has a value of %s%s", a.fit(none[reason], len("no run has a value of ")), reason)
	}
}

// isIdle tells whether a measure without a value says that its load was idle.
func isIdle(e experiments.Expression) bool { return e.Measure.Offered && e.Args["when"] == "" }

// isUnknown tells whether some run has a value of a measure that it could not see.
func isUnknown(r *run.Result, e experiments.Expression) bool {
	return slices.ContainsFunc(r.Variants, func(v run.Variant) bool { m, _ := v.Metric(e.Text); return m.Unknown > 0 })
}

// whyNone says why no run has a value of a measure, as far as the scenario tells.
func whyNone(r *run.Result, e experiments.Expression) string {
	isEvent := func(a experiments.Arg) bool { return a.Type == experiments.ArgEvent }
	isAsked := func(v run.Variant) bool {
		p := v.Scenario.System(e.Args["system"])
		if p == nil {
			return true
		}
		_, autonomous := p.Options.(experiments.Autonomous)
		restless, may := p.Options.(experiments.Restless)
		return autonomous || may && restless.Restless() != "" && e.Unit() != experiments.Judgement || v.Scenario.Called(p.Name)
	}
	hasLoad := func(v run.Variant) bool { return len(v.Scenario.Loads) > 0 }
	switch {
	case r.Computed():
		return "there is no estimate"
	case isUnknown(r, e):
		return "it is unknown"
	case isIdle(e):
		return strconv.Quote(e.Args["load"]) + " sent no requests in the measured period"
	case e.Measure.Offered:
		return "no request from " + words.List(words.Quoted(e.Args.Loads()), "and") + " both began and reached its deadline " + e.Args["when"]
	case slices.ContainsFunc(e.Measure.Args, isEvent) || slices.ContainsFunc(r.Variants, isAsked):
		return "there was nothing to measure"
	case slices.ContainsFunc(r.Variants, hasLoad):
		return "nothing calls " + strconv.Quote(e.Args["system"])
	}
	return "nothing calls " + strconv.Quote(e.Args["system"]) + ", because the scenario has no workload"
}
