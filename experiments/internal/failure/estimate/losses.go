package estimate

import (
	"nines/experiments/internal/failure/steady"
	"nines/experiments/stats"
)

// Losses returns how many incidents of some lines lose data in a year. Each has the exact interval
// of a proportion, and their sampling errors add up in squares. Incidents that no trial could judge
// are a worst case instead: all of them may lose data, so they simply add up.
func Losses(lines []*Line, confidence float64) Interval {
	var value, below, above, worstCase float64
	for _, l := range lines {
		var lossy, unknown int64
		each := 1 - oneIf(l.Calm()) // a trial without faults stands for as many losses as fit into a year
		for i := range l.Samples {
			if s := &l.Samples[i]; s.Lost > 0 {
				lossy, each = lossy+1, max(each, s.Lost)
			} else if s.MayLose || s.Load == steady.Thin {
				unknown++
			}
		}
		// These are losses per incident.
		mean, low, high, unjudged := max(0, l.Mean(func(s *Sample) float64 { return s.Lost })), 0.0, each, each
		if n := int64(len(l.Samples)); n > 0 {
			low = float64(each * (1 - stats.AtMost(n-lossy, n, (1+confidence)/2)))
			high = float64(each * stats.AtMost(lossy+unknown, n, (1+confidence)/2))
			unjudged = each * float64(unknown) / float64(n)
		}
		if l.rateIsSampled() {
			// The score interval is symmetric on a log scale.
			factor := 1 + countMargin(l.Often.RateError, standardErrorsAt(confidence))
			low, high = low/factor, float64(high*factor)
		}
		perYear := l.Often.PerYear
		value, worstCase = value+float64(perYear*mean), worstCase+float64(perYear*unjudged)
		below, above = Hypot(below, perYear*max(0, mean-low)), Hypot(above, perYear*max(0, high-mean-unjudged))
	}
	return Interval{stats.Round(value), stats.Round(max(0, value-below)), stats.Round(value + above + worstCase)}
}

// NeededForRules returns how many samples a line needs before a rule that is judged in each trial
// can count as kept in it.
func (t *Table) NeededForRules(l *Line) int {
	switch {
	case l.Remote():
		return 0
	case l.Calm():
		return max(enoughCalm, t.CalmNeeded())
	case l.Class == nil || l.Band > 0 || l.Along != nil:
		return 1
	}
	groups := l.Class.Groups
	if stateless := l.First.Stores[groups[0][0]] == 0; stateless && len(l.First.Classes) > 1 {
		return len(groups)
	}
	ways, _ := l.Ways()
	return max(len(groups), t.variety(l), int(Enough*ways))
}
