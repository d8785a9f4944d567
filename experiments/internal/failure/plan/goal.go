package plan

import (
	"slices"

	"nines/experiments/internal/failure/estimate"
	"nines/experiments/stats"
)

// Goal is what the work is for. All downtimes are minutes a year.
type Goal struct {
	Allowed float64 // 0: no verdict is wanted

	// An estimate is useful if both ends of its interval are within the share Precision of it, or
	// if the interval is no wider than Width.
	Precision, Width float64

	EachTrial bool // a rule that must hold in each trial is still undecided
}

// Looks is how often a study may be asked whether it is Reached.
const Looks = 20

// Safe is the confidence of a verdict that ends the work early. All looks together then err no
// more often than the one at the end of the budget (Bonferroni).
const Safe = 1 - (1-stats.Confidence)/Looks

// Reached tells whether the work can end: each mode has had its trial, the verdict is safe, and the
// estimate is useful.
func (g Goal) Reached(e *estimate.Estimate) bool {
	return !g.EachTrial && g.Decided(e) && g.Excess(e) <= 1 && !slices.ContainsFunc(e.Lines, func(l *estimate.Line) bool {
		return awaitsFirst(l) || g.mustProvoke(e, l)
	})
}

// Decided tells whether the verdict is safe, or none is wanted.
func (g Goal) Decided(e *estimate.Estimate) bool {
	met, missed := e.Verdict(g.Allowed, Safe)
	return met || missed || g.Allowed == 0
}

// Excess returns how many times wider the interval is than a useful one. One that is narrow only
// because few targets have met does not count as such.
func (g Goal) Excess(e *estimate.Estimate) float64 {
	i := e.Interval(stats.Confidence).Within(0, estimate.Minutes)
	var unexplored float64
	for _, l := range e.Lines {
		unexplored = max(unexplored, e.Table.Unexplored(l))
	}
	above := estimate.Hypot(i.High-i.Value, unexplored)
	return min(max(above, i.Value-i.Low)/max(g.Precision*i.Value, 1e-9), (above+i.Value-i.Low)/g.Width)
}

// mustProvoke tells whether the estimate would be useless if the state of a line collapsed.
func (g Goal) mustProvoke(e *estimate.Estimate, l *estimate.Line) bool {
	_, count := l.Provocation()
	return count == 0 && len(l.Samples) > 0 && (l.Calm() || l.Unprovoked > max(e.Minutes, g.Width))
}

// awaitsFirst tells whether a line is one of those that every estimate should have tried, and has no sample.
func awaitsFirst(l *estimate.Line) bool {
	return len(l.Samples) == 0 && !l.Meeting() && l.Band == 0 && l.Often.PerYear > 0 && (l.Calm() || len(l.Waiting()) > 0)
}

// weights say what a minute of doubt counts for: above the estimate, below it, and outside the interval.
type weights struct{ above, below, omitted float64 }

// aside is the weight of a doubt that keeps nothing open. It still gets work if that is very cheap.
const aside = 0.02

func (g Goal) weights(e *estimate.Estimate) weights {
	w, i := weights{1, 1, aside}, e.Interval(stats.Confidence)
	useful, decided, mayMeet := g.Excess(e) <= 1, g.Decided(e), e.Minutes < g.Allowed
	if !decided && mayMeet && e.Omitted() > (g.Allowed-min(i.High, e.Minutes+g.Width))/2 {
		w.omitted = 1
	}
	switch {
	case useful && decided:
	case useful && mayMeet, !useful && (decided || mayMeet) && i.Value-i.Low <= g.Precision*i.Value:
		w.below = aside
	case useful, (decided || !mayMeet) && i.High-i.Value <= g.Precision*i.Value:
		w.above = aside
	}
	return w
}
