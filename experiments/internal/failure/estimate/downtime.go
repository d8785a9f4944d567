package estimate

import (
	"math"

	"nines/experiments/internal/failure/ledger"
	"nines/experiments/stats"

	"gonum.org/v1/gonum/stat/distuv"
)

// Downtime is an estimate with all that is not known about it, in minutes a year. That of several
// modes is the sum of theirs. terms.go has the function behind each field.
type Downtime struct {
	Minutes float64

	moments

	// Above and Below bound what further trials could show where there are too few for a variance.
	// Independent modes do not all hide their worst, so these add up in squares.
	Above, Below float64

	// SoakAbove and SoakBelow are the same for the shares that soaks have measured.
	SoakAbove, SoakBelow float64

	// Unsampled bounds the failures in lasting states that are too rare for the requests that were
	// sampled. If none has failed, at most three were to be expected in all modes together. So
	// that of several modes is the largest of theirs.
	Unsampled float64

	// The following are worst cases, and simply add up.
	Untried float64      // targets, and lengths of faults, that no trial has had
	Guessed float64      // by how much less these may cost than the estimate has for them
	Unknown ledger.Doubt // time in trials that was not simulated

	// These two are not part of the interval, but "met" must survive them.
	Unprovoked float64 // the time in states that may collapse, as far as is known
	Unseen     float64 // collapses after a fault, or failures without one, that are too rare for the trials
	unseenMax  float64 // if no mode has shown any, at most three were to be expected in all together

	// clear leaves out the modes that cannot save downtime, but whose intervals reach below 0. Its
	// lower bound holds for all modes. It is nil if there is no such mode, and in a sum.
	clear *Downtime
}

// moments are those of the sampling error. Modes are independent, so they add up.
type moments struct {
	Variance float64
	third    float64
	vague    float64 // variance² by the degrees of freedom (Satterthwaite)
}

// Plus returns the downtime of two sets of modes.
func (d Downtime) Plus(e Downtime) Downtime {
	d.Minutes, d.clear = d.Minutes+e.Minutes, nil
	d.Variance, d.third, d.vague = d.Variance+e.Variance, d.third+e.third, d.vague+e.vague
	d.Above, d.Below = Hypot(d.Above, e.Above), Hypot(d.Below, e.Below)
	d.SoakAbove, d.SoakBelow = Hypot(d.SoakAbove, e.SoakAbove), Hypot(d.SoakBelow, e.SoakBelow)
	d.Unsampled = max(d.Unsampled, e.Unsampled)
	d.Untried, d.Guessed = d.Untried+e.Untried, d.Guessed+e.Guessed
	d.Unknown.Add(e.Unknown)
	d.Unprovoked, d.Unseen, d.unseenMax = d.Unprovoked+e.Unprovoked, d.Unseen+e.Unseen, max(d.unseenMax, e.unseenMax)
	return d
}

// Omitted returns what could happen although no trial has shown any sign of it.
func (d Downtime) Omitted() float64 { return d.Unprovoked + min(d.Unseen, d.unseenMax) }

// StandardErrors are in half of a 95% confidence interval, about.
const StandardErrors = 2

// standardErrorsAt returns how many are in half of a normal confidence interval.
func standardErrorsAt(confidence float64) float64 {
	return stats.Round(distuv.UnitNormal.Quantile((1 + confidence) / 2))
}

// Interval is a value with its bounds.
type Interval struct{ Value, Low, High float64 }

// Margins returns how far chance alone may have moved the estimate. That is Student's interval, made
// longer on the side of the skew by the first term of the Cornish–Fisher expansion (Johnson, JASA 1978).
func (d Downtime) Margins(confidence float64) (below, above float64) {
	const freedomMax = 1e4 // is as good as any more
	var half, skew float64
	if d.Variance > 0 {
		t := stats.Round(distuv.StudentsT{Sigma: 1, Nu: max(1, min(d.Variance/(d.vague/d.Variance), freedomMax))}.Quantile((1 + confidence) / 2))
		z := standardErrorsAt(confidence)
		half, skew = float64(t*math.Sqrt(d.Variance)), d.third/d.Variance*(float64(2*z*z)+1)/6
	}
	below, above = Hypot(half-min(0, skew), d.Below), Hypot(half+max(0, skew), Hypot(d.Above, d.Unsampled))
	return Hypot(below, d.SoakBelow), Hypot(above, d.SoakAbove)
}

// Interval returns the confidence interval, widened by the worst cases.
func (d Downtime) Interval(confidence float64) Interval {
	below, above := d.Margins(confidence)
	i := Interval{
		Value: stats.Round(d.Minutes),
		Low:   stats.Round(d.Minutes - below - d.Guessed - d.Unknown.Less),
		High:  stats.Round(d.Minutes + above + d.Untried + d.Unknown.More),
	}
	if d.clear != nil {
		i.Low = max(i.Low, min(d.clear.Interval(confidence).Low, i.Value))
	}
	return i
}

// Within returns the interval cut to a range.
func (i Interval) Within(low, high float64) Interval {
	return Interval{max(low, min(i.Value, high)), max(low, min(i.Low, high)), max(low, min(i.High, high))}
}

// Verdict judges the downtime against what a goal allows. With 0 there is none.
func (d Downtime) Verdict(allowed, confidence float64) (met, missed bool) {
	i := d.Interval(confidence).Within(0, Minutes)
	return allowed > 0 && i.High+d.Omitted() <= allowed, allowed > 0 && i.Low > allowed
}
