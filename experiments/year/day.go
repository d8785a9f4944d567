package year

import (
	"math"
	"time"

	"nines/experiments"
	"nines/experiments/internal/verdicts/judge"
)

// An autoscaler lags behind a curve, so no hour can stand for itself. Episodes without a fault
// then go through a whole period, and each change of the load begins a phase.

// tryJump spares the episodes that period if nothing follows the curve after all, as an autoscaler
// whose minimum carries the peak. It lets the load jump from its trough to its peak, which is the
// steepest change that the day can have. Neither a system nor the requests may show a reaction.
func (s *Study) tryJump() error {
	if !s.lags || s.unsettled {
		return nil
	}
	w, reacted := s.newWatch(0, 0, never), false
	pending := func(o judge.Prospect) judge.Pending {
		if o.Cycle == 0 && !o.Short {
			return o.Pending(judge.Counting, judge.Reacting)
		}
		if reacted = w.hour == atPeak; reacted {
			return judge.Pending{}
		}
		return judge.Pending{Cause: judge.Counting}
	}
	w.begin(atTrough)
	if _, settled := w.settle(s.episodeMax()/4, pending); settled {
		w.hour = atPeak
		w.noteChange()
		w.pace(1)
		seen, settled := w.settle(s.episodeMax()/2, pending)
		s.lags = !settled || reacted || !seen.plus(w.run(s.lag+s.shortest)).like(s.normal)
	}
	o, err := w.close()
	s.did(o.work)
	return tooLarge("the time without faults", err)
}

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
