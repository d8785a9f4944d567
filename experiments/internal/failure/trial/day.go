package trial

import (
	"errors"
	"math"
	"slices"
	"time"

	"nines/experiments"
	"nines/experiments/internal/failure/ledger"
	"nines/experiments/internal/failure/steady"
	"nines/experiments/internal/judge"
	"nines/sim"
)

// An autoscaler lags behind a curve, so no hour can stand for itself. Trials without a fault
// then go through a whole period, and each change of the load begins a phase.

// tryDay spares the trials that period, if a harsher day does no harm.
func (s *Stage) tryDay() error {
	switch {
	case !s.lags || s.unsettled:
		return nil
	case s.scalers != nil:
		return s.trySteps()
	}
	return s.tryJump()
}

// trySteps goes through a day whose load rises in few large steps, and sooner than it really does.
// It falls in one step. No request may fail, and no work may pile up.
func (s *Stage) trySteps() error {
	const (
		partOfBudget = 6               // half of what one trial may take, because the attempt may be in vain
		rise         = 2 * time.Minute // in which an autoscaler has measured a step, and answered it
	)
	hours := s.steepDay()
	w := s.newWatch(0, steady.Effort{Patience: s.Work / partOfBudget}, s.Work/partOfBudget)
	w.begin(&Spec{Hour: hours[0]})
	harmless := true
	for i := 1; i+1 < len(hours) && harmless; i++ {
		before, left := w.offering, steady.Span(hours[i+1]-hours[i])
		w.hour = hours[i]
		w.noteChange()
		w.pace(1)
		length := rise
		if w.offering < before {
			length = left
		}
		for short := true; short && harmless && left > 0; left -= length {
			p := &phase{watch: w, left: min(length, left)}
			p.pass()
			seenAll := w.err == nil && w.harm().More == 0
			served := w.probed == 0 && !p.fails(p.seen.All) && p.seen.LastBad == 0
			short, harmless = p.outlook.Short, seenAll && served && !p.seen.Backlogs.Sure
		}
	}
	o, err := w.close()
	s.Did(o.Events)
	s.lags = !harmless || o.misled || o.Undone.Seconds+o.Undone.More > 0
	if _, spent := errors.AsType[*sim.LimitError](err); spent {
		return nil
	}
	return err
}

// steepDay returns the times of the calendar at which the load of trySteps changes, from a trough
// to the next day's. A last one ends that.
func (s *Stage) steepDay() (hours []float64) {
	const step = 1.25 // several times that of a usual curve, and within the headroom of a usual autoscaler
	var times, rates []float64
	for at := 0.0; at < 2*s.day.Seconds(); {
		rate, holds := 0.0, s.day
		for i := range s.demands {
			rate, holds = rate+float64(s.demands[i].rate*s.demands[i].level(at)), min(holds, s.demands[i].holds(at))
		}
		times, rates, at = append(times, at), append(rates, rate), at+holds.Seconds()
	}
	first := slices.Index(rates, slices.Min(rates[:(len(rates)+1)/2]))
	end, kept := times[first]+s.day.Seconds(), 0.0
	for i := first; i+1 < len(times) && times[i] < end; i++ {
		if i == first || rates[i] > step*kept || rates[i] > rates[i-1] != (rates[i+1] > rates[i]) {
			hours, kept = append(hours, times[i]), rates[i]
		}
	}
	return append(hours, end, end+float64(reactionsToRest*s.reacts.Seconds()))
}

// tryJump spares the trials that period if nothing follows the curve after all, as an autoscaler
// whose minimum carries the peak. It lets the load jump from its trough to its peak, which is the
// steepest change that the day can have. Neither a system nor the requests may show a reaction.
func (s *Stage) tryJump() error {
	const untilJump, untilEnd = 4, 2 // parts of a trial's work: half in all, because the attempt may be in vain
	w, reacted := s.newWatch(0, steady.Effort{}, ledger.Never), false
	pending := func(o judge.Prospect) judge.Pending {
		if o.Cycle == 0 && !o.Short {
			return o.Pending(judge.Counting, judge.Reacting)
		}
		reacted = w.hour == atPeak
		if reacted {
			return judge.Pending{}
		}
		return judge.Pending{Cause: judge.Counting}
	}
	w.begin(&Spec{Hour: atTrough})
	if _, settled := w.settle(s.trialMax()/untilJump, pending); settled {
		w.hour = atPeak
		w.noteChange()
		w.pace(1)
		seen, settled := w.settle(s.trialMax()/untilEnd, pending)
		s.lags = !settled || reacted || !seen.Plus(w.run(s.lag+s.shortest)).Like(s.normal)
	}
	o, err := w.close()
	s.Did(o.Events)
	return tooLarge("the time without faults", err)
}

// passDay counts the harm of a whole period.
func (w *watch) passDay(hour float64) {
	const (
		partOfRun = 8 // for one wait: a day has many, and each that is given up leaves a doubt
		daysMax   = 4 // before the counted one, so that a short period under slow timers stays affordable
	)
	w.hour, w.stop, w.effort.Patience = hour, 0, max(w.effort.Patience, w.most/partOfRun)
	w.passLevels(min(reactionsToRest*w.stage.reacts, daysMax*w.stage.day)) // the run has begun without any lag
	w.out, w.gaps, w.start = Response{Leaders: w.out.Leaders}, nil, w.known()
	w.openBooks()
	w.usual, w.counted, w.lasts = steady.Window{}, 0, w.stage.day
	w.passLevels(w.stage.day)
}

// peakFlows returns how the work goes at the peak of the day, which tells the capacity for all hours.
func (w *watch) peakFlows() []*flow {
	w.hour, w.stop = atPeak, w.known()
	w.noteChange()
	w.pace(1)
	p := &phase{watch: w, left: experiments.Endless}
	p.look(w.stage.lag + w.stage.warmUp)
	return p.calmFlows()
}

// passLevels follows the curves for some time. Levels that are about the same are one.
func (w *watch) passLevels(length time.Duration) {
	for length > 0 && w.err == nil {
		left := length
		for i := range w.stage.demands {
			left = min(left, w.stage.demands[i].holds(w.hour))
		}
		w.noteChange()
		w.pace(1)
		(&phase{watch: w, left: left}).pass()
		w.hour, length = w.hour+left.Seconds(), length-left
	}
}

// holds returns for how long a load stays at about the level that it has at a time of the calendar.
func (d *demand) holds(at float64) time.Duration {
	const partOfLevel = 20 // a change of 5% is half the usual tolerance of an autoscaler
	if c := d.curve; c != nil {
		now, level := steady.Span(math.Mod(at, c.Period.Seconds())), d.level(at)
		for _, period := range []time.Duration{0, c.Period} {
			for _, next := range c.Levels {
				if period+next.At > now && math.Abs(next.Share-level) > level/partOfLevel {
					return period + next.At - now + time.Microsecond // rounding must not fall short of it
				}
			}
		}
	}
	return math.MaxInt64
}
