package find

import (
	"cmp"
	"slices"

	"nines/experiments/internal/judge"
	"nines/experiments/internal/verdicts/caveat"
	"nines/experiments/internal/verdicts/computed"
	"nines/experiments/internal/vocabulary/contract"
	"nines/experiments/report"
	"nines/experiments/run"
	"nines/sim/words"
)

// This file collects the caveats of a search: reasons why its result may be wrong or incomplete. A
// candidate is one design under test, and a look is one batch of its runs. Candidate.uncounted holds
// the caveats on impact that no goal measures, such as lost data.

// onWork are the caveats about requests that got a response although their work was not completed.
// They describe the same problem, so a candidate reports only one of them.
var onWork = []caveat.Code{caveat.Unfulfilled, caveat.Unfinished}

// joinCaveats merges the caveats from two looks at a candidate. Each look estimates slightly
// different numbers, which would read as duplicates. So only the first caveat about incomplete work
// and the first about lost data are kept.
func joinCaveats(first, later caveat.List) caveat.List {
	if first.Only(onWork...) != nil {
		later = later.Without(onWork...)
	}
	if first.Only(caveat.DataLoss) != nil {
		later = later.Without(caveat.DataLoss)
	}
	return first.With(later...)
}

// remark adds caveats to an estimate, and keeps the exported Remarks in sync with them.
func (e *Estimate) remark(some ...caveat.Caveat) {
	e.remarks = e.remarks.With(some...)
	e.Remarks = e.remarks.Strings()
}

func (e *Estimate) forgetRemarks() { e.remarks, e.Remarks = nil, nil }

// remark adds caveats that apply to the whole search, and keeps Remarks in sync with them.
func (l *Limit) remark(some ...caveat.Caveat) {
	l.Caveats = l.Caveats.With(some...)
	l.Remarks = l.Caveats.Strings()
}

// gatherCaveats sets Caveat and Caveats from the candidate's estimates, cost and scenario.
func (c *Candidate) gatherCaveats() {
	all := slices.Clone(c.uncounted)
	for _, e := range c.Estimates {
		all = append(all, e.remarks...)
	}
	if c.Price != nil {
		all = append(all, c.Price.remarks...)
	}
	if c.File != nil {
		all = append(all, judge.FixedInputs(c.File.Variants[0])...)
		all = append(all, contract.MissingCalls(c.File.Variants[0])...)
		all = append(all, judge.Unmodelled(c.File.Variants[0])...)
	}
	// Name the systems that no workload reaches, unless a yearly study has done so for the workloads that it counts.
	if c.File != nil && all.Only(caveat.Unreached) == nil {
		all = append(all, judge.Unreached(c.File.Variants[0])...)
	}
	c.Caveat, c.Caveats = c.uncounted.Ranked().After(""), all.Ranked() // After("") joins them into a paragraph
}

// whyWithheld returns why the candidate must stay undecided whatever its estimates say, or "". An
// unmodelled architecture blocks any verdict. Calls that an import may have missed block only Met,
// because more dependencies can only add failures.
func (c *Candidate) whyWithheld(verdict Status) string {
	if c.File == nil {
		return ""
	}
	s := c.File.Variants[0]
	if verdict == Met {
		return cmp.Or(judge.WhyNotJudged(s), judge.WhyNoAllClear(s))
	}
	return judge.WhyNotJudged(s)
}

// remarkBeside gives the measures without which those of a computed scenario mislead, because no goal
// need name them.
func (e *Estimate) remarkBeside(v *run.Variant) {
	for _, text := range computed.Beside(v.Scenario) {
		m, ok := v.Metric(text)
		if ok {
			value, _, _ := report.Told(m)
			e.remark(caveat.About(caveat.Beside, text, words.Capital(m.Expression.Clause(value))))
		}
	}
}
