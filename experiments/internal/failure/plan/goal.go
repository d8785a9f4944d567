package plan

import (
	"math"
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

	Thorough  bool // even a tiny downtime is wanted to within a small factor, as for a curve of nines
	HalfNine  bool // a useful interval must also span at most half a nine; see ExcessInNines
	EachTrial bool // a rule that must hold in each trial is still undecided
}

// Looks is how often a study may be asked whether it is Decided.
const Looks = 20

// Safe is the confidence of a verdict that ends the work early. All looks together then err no
// more often than the one at the end of the budget (Bonferroni).
const Safe = 1 - (1-stats.Confidence)/Looks

// Ready tells whether only the verdict can keep the work going: each mode has had its trial, and the
// estimate is useful.
func (g Goal) Ready(e *estimate.Estimate) bool {
	return !g.EachTrial && g.Excess(e) <= 1 && !slices.ContainsFunc(e.Lines, func(l *estimate.Line) bool {
		return awaitsFirst(l) || g.insistsOn(e, l) && overlooked(e, l) || g.mustProvoke(e, l)
	})
}

// Decided tells whether the verdict is safe, or none is wanted.
func (g Goal) Decided(e *estimate.Estimate) bool {
	met, missed := e.Verdict(g.Allowed, Safe)
	return met || missed || g.Allowed == 0
}

// sides returns the estimate and how far its interval reaches to each side. One that is narrow only
// because few targets have met does not count as such.
func sides(e *estimate.Estimate) (value, below, above float64) {
	i := e.Interval(stats.Confidence).Within(0, estimate.Minutes)
	var unexplored float64
	for _, l := range e.Lines {
		unexplored = max(unexplored, e.Table.Unexplored(l))
	}
	return i.Value, i.Value - i.Low, estimate.Hypot(i.High-i.Value, unexplored)
}

// Excess returns how many times wider the interval is than a useful one.
func (g Goal) Excess(e *estimate.Estimate) float64 {
	value, below, above := sides(e)
	excess := min(max(below, above)/max(g.Precision*value, minutesMin), (below+above)/g.Width)
	if g.HalfNine {
		return max(excess, ExcessInNines(value, below, above))
	}
	return excess
}

// minutesMin stands in for a divisor of 0.
const minutesMin = 1e-9

const (
	halfNine = 3.1622776601683795 // √10: the ratio of two downtimes that are half a nine apart

	// DowntimeMin, about 10 s a year, is the least that an axis of nines must resolve. Without such a
	// floor, the interval of a design that never fails would span infinitely many nines.
	DowntimeMin = 3e-7 * estimate.Minutes
)

// ExcessInNines returns by what factor both sides of an interval must shrink until it spans half a nine.
// Any downtime below DowntimeMin counts as DowntimeMin.
func ExcessInNines(value, below, above float64) float64 {
	excess := (above + float64(halfNine*below)) / max((halfNine-1)*value, minutesMin)
	if room := halfNine*DowntimeMin - value; room > 0 { // up to there, the lower end does not matter
		return min(excess, above/room)
	}
	return excess
}

// lacking returns how many minutes of doubt keep the estimate from being useful, where that is all
// that is missing. Otherwise it is infinite.
func (g Goal) lacking(e *estimate.Estimate) float64 {
	const leastOfWidth = 0.02 // gains are guesses, and to creep up on the limit would take many rounds
	if g.Excess(e) <= 1 || !g.Decided(e) {
		return math.Inf(1)
	}
	value, below, above := sides(e)
	margin := float64(g.Precision * value)
	lacking := min(max(0, below-margin)+max(0, above-margin), below+above-g.Width)
	if g.HalfNine {
		lacking = max(lacking, float64((below+above)*(1-1/max(1, ExcessInNines(value, below, above)))))
	}
	return max(leastOfWidth*(below+above), lacking)
}

// mustProvoke tells whether the estimate would be useless if the state of a line collapsed. A goal
// that is missed anyway leaves out the states in which no system is busier than without a fault.
func (g Goal) mustProvoke(e *estimate.Estimate, l *estimate.Line) bool {
	if _, count := l.Provocation(); count > 0 || len(l.Samples) == 0 {
		return false
	}
	missedAnyway := g.Allowed > 0 && e.Minutes > g.Allowed
	suspect := !missedAnyway || l.Any(func(s *estimate.Sample) bool { return s.Busier })
	return l.Calm() || suspect && l.Unprovoked > max(e.Minutes, g.Width)
}

// awaitsFirst tells whether a line is one of those that every estimate should have tried, and has no sample.
func awaitsFirst(l *estimate.Line) bool {
	return len(l.Samples) == 0 && !l.Meeting() && l.Band == 0 && l.Often.PerYear > 0 && (l.Calm() || len(l.Waiting()) > 0)
}

// weights say what a minute of doubt counts for: above the estimate, below it, and outside the interval.
type weights struct{ above, below, omitted float64 }

// aside is the weight of a doubt that keeps nothing open. It still gets work if that is very cheap.
const aside = 0.02

// farAside is that of what is omitted, which is far larger than an interval and falls faster.
const farAside = 0.0002

func (g Goal) weights(e *estimate.Estimate) weights {
	w, i := weights{1, 1, farAside}, e.Interval(stats.Confidence)
	useful, decided, mayMeet := g.Excess(e) <= 1, g.Decided(e), e.Minutes < g.Allowed
	if !decided && mayMeet && e.Omitted() > (g.Allowed-min(i.High, e.Minutes+g.Width))/2 {
		w.omitted = 1
	}
	// A very narrow interval would mislead while much more could lie outside it.
	const veryNarrow = 0.06 // of the estimate
	if i.High-i.Low < veryNarrow*i.Value && decided {
		w.omitted = 1
	}
	switch {
	case useful && decided:
	case !decided && !mayMeet: // the verdict comes first, and needs only the lower bound
		w.above = aside
	case useful, i.Value-i.Low <= g.Precision*i.Value:
		w.below = aside
	case decided && i.High-i.Value <= g.Precision*i.Value:
		w.above = aside
	}
	return w
}

// Even without a goal, failures that need no fault are looked for in about 3,000 requests.
const calmUnseenMax, calmSamplesMax = 500, 64

// insistsOn tells whether a line must not stay overlooked. Rare failures without any fault can cost
// more than all faults. Until the goal is decided, they get the work that its verdict needs.
func (g Goal) insistsOn(e *estimate.Estimate, l *estimate.Line) bool {
	return g.Thorough || l.Calm() && g.Decided(e)
}

// overlooked tells whether a line has too few samples for a lower bound, although it is much of
// the estimate, or hits a system twice and could be.
func overlooked(e *estimate.Estimate, l *estimate.Line) bool {
	const (
		much    = 0.25 // of the estimate
		samples = 8    // so that Student's t leaves something of it
		tiny    = 1e-6 // minutes a year: beyond any axis of nines
	)
	if l.Calm() {
		return l.Unseen > max(e.Minutes, calmUnseenMax) && len(l.Samples) < calmSamplesMax
	}
	could := l.Minutes
	if l.Class == nil && l.HitsTwice() || l.Meeting() && l.First == l.Second && !l.Many && l.First.Parts == nil {
		could = l.Often.PerYear * l.Often.Length / 60
	}
	return len(l.Waiting()) > 0 && len(l.Samples) < samples && could > max(much*e.Minutes, tiny)
}
