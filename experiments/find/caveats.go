package find

import (
	"cmp"
	"slices"

	"nines/experiments/internal/verdicts/caveat"
	"nines/experiments/internal/verdicts/judge"
)

// onWork are the codes that tell of work which was answered and not done. One of them is enough.
var onWork = []caveat.Code{caveat.Unfulfilled, caveat.Unfinished}

// joinCaveats joins what two looks at a candidate have seen besides its goals. Their numbers differ a
// little, so only the first caveat on unfulfilled work and the first on lost data stay.
func joinCaveats(first, later caveat.List) caveat.List {
	if first.Only(onWork...) != nil {
		later = later.Without(onWork...)
	}
	if first.Only(caveat.DataLoss) != nil {
		later = later.Without(caveat.DataLoss)
	}
	return first.With(later...)
}

// remark adds to what the number of an estimate leaves out.
func (e *Estimate) remark(some ...caveat.Caveat) {
	e.remarks = e.remarks.With(some...)
	e.Remarks = e.remarks.Strings()
}

func (e *Estimate) forgetRemarks() { e.remarks, e.Remarks = nil, nil }

// remark adds to what qualifies the whole search.
func (l *Limit) remark(some ...caveat.Caveat) {
	l.Caveats = l.Caveats.With(some...)
	l.Remarks = l.Caveats.Strings()
}

// gatherCaveats sets Caveat and Caveats from all that is known of the candidate.
func (c *Candidate) gatherCaveats() {
	all := slices.Clone(c.uncounted)
	for _, e := range c.Estimates {
		all = append(all, e.remarks...)
	}
	if c.Price != nil {
		all = append(all, c.Price.remarks...)
	}
	if c.File != nil {
		all = append(all, judge.RangesAtMiddle(c.File.Variants[0])...)
		all = append(all, judge.MissingCalls(c.File.Variants[0])...)
		all = append(all, judge.Unmodelled(c.File.Variants[0])...)
	}
	if c.File != nil && all.Only(caveat.Unreached) == nil { // a year has looked for itself
		all = append(all, judge.Unreached(c.File.Variants[0])...)
	}
	c.Caveat, c.Caveats = c.uncounted.Ranked().After(""), all.Ranked()
}

// whyWithheld is empty if the candidate may get a verdict.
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
