package curve

import (
	"slices"
	"time"

	"nines/sim/dist"
	"nines/workloads"
)

const day = 24 * time.Hour

// Table is rates over real time.
type Table struct {
	Rates  []float64       // a second
	Times  []time.Duration // at which each begins; the first is 0
	Length time.Duration
	Origin time.Duration // the time of day at which the table begins

	peak float64 // before steps were joined, or 0
}

// Even returns a table whose rates last equally long.
func Even(rates []float64, step time.Duration) Table {
	t := Table{Rates: rates, Length: step * time.Duration(len(rates))}
	for i := range rates {
		t.Times = append(t.Times, step*time.Duration(i))
	}
	return t
}

// Day returns a smooth wave in steps of five minutes, with its trough twelve hours from its peak.
// It is a cubic within 1 % of a cosine, whose bits would differ between processors.
func Day(peak, trough float64, peakAt time.Duration) Table {
	const steps = 288
	rates := make([]float64, steps)
	for i := range rates {
		x := float64(min(i, steps-i)) / (steps / 2)
		height := float64(float64(x*x) * float64(3-float64(2*x)))
		rates[i] = float64(trough*(1-height)) + float64(peak*height)
	}
	t := Even(rates, day/steps)
	t.Origin = (peakAt + day/2) % day
	return t
}

// Peak returns the highest rate.
func (t Table) Peak() float64 { return max(t.peak, slices.Max(t.Rates)) }

// Divided returns the table with all rates divided by a number.
func (t Table) Divided(by float64) Table {
	if by == 1 {
		return t
	}
	t.Rates, t.peak = slices.Clone(t.Rates), t.peak/by
	for i := range t.Rates {
		t.Rates[i] /= by
	}
	return t
}

// Offset returns how long after its beginning the table reaches a time of day, or a time
// after its first midnight. ok is false if it ends before.
func (t Table) Offset(at time.Duration) (offset time.Duration, ok bool) {
	if offset = at - t.Origin; offset < 0 {
		offset += day
	}
	return offset, offset < t.Length
}

// Curve returns the table in shares of its peak, for a run that begins at an offset and in which
// the whole table takes a period.
func (t Table) Curve(offset, period time.Duration) *workloads.Curve {
	scale := func(d time.Duration) time.Duration {
		if period == t.Length {
			return d
		}
		return min(period, time.Duration(dist.Saturate(float64(float64(d)*float64(period))/float64(t.Length)+0.5)))
	}
	c, peak := &workloads.Curve{Period: period, Start: scale(offset)}, t.Peak()
	for i, rate := range t.Rates {
		c.Levels = append(c.Levels, workloads.Level{At: scale(t.Times[i]), Share: rate / peak})
	}
	return c
}
