package estimate

import (
	"cmp"
	"math"
	"slices"

	"nines/experiments/internal/failure/modes"
)

// BreakEven is the value of an input at which the downtime reaches a limit. The zero value means that
// there is none.
type BreakEven struct {
	At float64 // according to the estimate; 0 if only what was not simulated could reach the limit

	// Low counts all that was not simulated as downtime. It can be far below At: overlapping faults may be too
	// rare to need a trial at today's rates, but they grow with the square of the rates. It is 0 if
	// the limit would then be exceeded at any value.
	Low float64
}

// unsimulated returns the most that the incidents and periods without a trial could add, in minutes a year.
func (d Downtime) unsimulated() float64 { return d.Untried + d.Unknown.More }

// growth is downtime as a polynomial in a factor on some failure rates. Coefficient n is the minutes of
// the modes in which n incidents have such a rate.
type growth [8]float64

func (g *growth) add(incidents int, minutes float64) { g[min(incidents, len(g)-1)] += minutes }

// RateFactor returns by how much the rates of some risks must be multiplied for the downtime to reach
// some minutes. A mode grows with the rate once for each incident of the risks in it. That is right
// only while faults rarely overlap, and otherwise there is no result.
func (e *Estimate) RateFactor(minutes float64, risks ...*modes.Risk) BreakEven {
	const rarely = 0.1 // of the time has an incident of the risks
	var busy float64   // seconds a year
	for _, r := range risks {
		length, _ := r.Length()
		busy += float64(r.PerYear * (length/1e9 + r.Memory))
	}
	var estimated, worst growth
	for _, l := range e.Lines {
		l.addEstimated(&estimated, risks)
		l.addEstimated(&worst, risks)
		l.addUnsimulated(&worst, risks)
	}
	most := rarely * modes.Year / busy
	if most <= 1 {
		return BreakEven{}
	}
	at, low := solve(estimated[:], minutes, most), solve(worst[:], minutes, most)
	return BreakEven{at, min(cmp.Or(at, low), low)}
}

// addEstimated adds the line's estimate. Where many faults overlap, its trials tell which risks take part.
func (l *Line) addEstimated(g *growth, risks []*modes.Risk) {
	if !l.Many {
		g.add(l.namedAmong(risks), l.Minutes)
		return
	}
	all := l.mean(func(p *point) float64 { return math.Abs(p.Seconds) })
	for i, p := range l.points {
		g.add(incidentsOf(risks, l.Samples[i].Incidents), l.Minutes*p.weight*math.Abs(p.Seconds)/cmp.Or(all, 1))
	}
}

// addUnsimulated adds the line's worst case. Where many faults overlap, the incidents that wait for a
// trial tell which risks take part.
func (l *Line) addUnsimulated(g *growth, risks []*modes.Risk) {
	if !l.Many || len(l.Waiting()) == 0 {
		g.add(l.namedAmong(risks), l.unsimulated())
		return
	}
	for _, draft := range l.Waiting() {
		g.add(incidentsOf(risks, draft.Incidents), l.unsimulated()/float64(len(l.Waiting())))
	}
}

// namedAmong counts how many of the one or two risks that name the line's mode are among risks.
func (l *Line) namedAmong(risks []*modes.Risk) int {
	return int(oneIf(slices.Contains(risks, l.First)) + oneIf(slices.Contains(risks, l.Second)))
}

func incidentsOf(risks []*modes.Risk, incidents []modes.Incident) (n int) {
	for _, r := range risks {
		n += r.Among(incidents)
	}
	return n
}

// Together returns the share of common causes at which a risk lets the downtime reach some minutes.
func (e *Estimate) Together(r *modes.Risk, minutes float64) BreakEven {
	if r.Together == 0 {
		return BreakEven{}
	}
	var slope, unsimulatedSlope float64 // of the downtime against that share
	for _, l := range e.Lines {
		relative := l.Mean(func(s *Sample) float64 { return relativeSlope(r, s.Incidents) })
		slope += float64(l.Minutes * relative)
		if len(l.Samples) == 0 && !l.Calm() {
			for _, draft := range l.Waiting() {
				relative += relativeSlope(r, draft.Incidents) / float64(len(l.Waiting()))
			}
		}
		unsimulatedSlope += float64(l.unsimulated() * max(0, relative))
	}
	at := r.Together + (minutes-e.Minutes)/slope
	if isShare := at > 0 && at <= 1; slope <= 0 || !isShare {
		return BreakEven{}
	}
	low := r.Together + (minutes-e.Minutes-e.unsimulated())/(slope+unsimulatedSlope)
	return BreakEven{at, max(0, min(low, at))}
}

// relativeSlope returns the derivative of the logarithm of the probability of some incidents, by the
// share of common causes of a risk.
func relativeSlope(r *modes.Risk, incidents []modes.Incident) (slope float64) {
	for _, in := range incidents {
		if in.Risk == r && in.Common() {
			slope += 1 / r.Together
		} else if in.Risk == r {
			slope -= 1 / (1 - r.Together)
		}
	}
	return slope
}

// solve returns where a polynomial rises through a value between 0 and high; 0 if it does not.
func solve(coefficients []float64, value, high float64) (low float64) {
	const halvings = 100 // leave less than the precision of a float64
	above := func(x float64) bool {
		var y float64
		for _, c := range slices.Backward(coefficients) {
			y = float64(y*x) + c
		}
		return y >= value
	}
	if above(0) || !above(high) {
		return 0
	}
	for range halvings {
		if middle := (low + high) / 2; above(middle) {
			high = middle
		} else {
			low = middle
		}
	}
	return low
}
