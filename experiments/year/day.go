package year

import (
	"math"
	"time"

	"nines/experiments"
)

// An autoscaler lags behind a curve, so no hour can stand for itself. Episodes without a fault
// then go through a whole period, and each change of the load begins a phase.

// passDay counts the harm of a whole period.
func (w *watch) passDay(hour float64) {
	w.hour, w.stop, w.depth = hour, 0, max(w.depth, w.most/8)
	w.passLevels(min(2*w.reacts, 4*w.day)) // the run has begun without any lag
	w.outcome, w.gaps, w.start = outcome{began: w.began}, nil, w.known()
	w.usual, w.counted, w.lasts = window{}, 0, w.day
	w.passLevels(w.day)
}

// peakFlows returns how the work goes at the peak of the day, which tells the capacity for all hours.
func (w *watch) peakFlows() []*flow {
	w.hour, w.stop = atPeak, w.known()
	w.noteChange()
	w.pace(1)
	p := &phase{watch: w, left: experiments.Endless}
	p.look(w.lag + w.warmUp)
	return p.calmFlows()
}

// passLevels follows the curves for some time. Levels within a twentieth of each other are one.
func (w *watch) passLevels(length time.Duration) {
	for length > 0 && w.err == nil {
		left := length
		for i := range w.demands {
			left = min(left, w.demands[i].holds(w.hour))
		}
		w.noteChange()
		w.pace(1)
		(&phase{watch: w, left: left}).pass()
		w.hour, length = w.hour+left.Seconds(), length-left
	}
}

// holds returns for how long a load stays at about the level that it has at a time of the calendar.
func (d *demand) holds(at float64) time.Duration {
	if c := d.curve; c != nil {
		now, level := span(math.Mod(at, c.Period.Seconds())), d.level(at)
		for _, period := range []time.Duration{0, c.Period} {
			for _, next := range c.Levels {
				if period+next.At > now && math.Abs(next.Share-level) > level/20 {
					return period + next.At - now + time.Microsecond // rounding must not fall short of it
				}
			}
		}
	}
	return math.MaxInt64
}
