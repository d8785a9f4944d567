package spof

import (
	"errors"
	"slices"
	"time"

	"nines/experiments/internal/verdicts/judge"
	"nines/sim"
)

// A run waits for timers at a thin load, as long as all of its requests fare alike: all succeed, or
// all fail because nothing is left of a system. No harm is ever measured at a thin load. If a request
// fares otherwise later, the run is made again, with the real load until well after that.

// errMisled ends a run that must be made again.
var errMisled = errors.New("a thin load has misled the run")

// effort is how closely a run looks.
type effort struct {
	realFor  time.Duration // after the loss, the load is not thinned
	vigil    time.Duration // for which a state that can collapse or flap is watched
	flaps    bool          // failures come in bursts, so two spans may differ by much although nothing changes
	provokes bool          // the state in which it ends
}

// thinning is what a run knows of its thin waits.
type thinning struct {
	timers   sim.Time // only timers run until then
	counting bool     // further requests can change a system
	thinFrom sim.Time // when the first thin wait began; 0: there was none
	outage   bool     // all requests have failed since; otherwise all have succeeded
}

// latest returns when the run ends at the latest. Thin waits cost little, so they may take it beyond
// its allowance, if that covers a failover at the real load.
func (p *pair) latest() sim.Time {
	const failover, thinMost = time.Minute, time.Hour
	if p.run.driver.Thins() && p.most >= failover {
		return sim.Time(p.at + max(p.most, thinMost))
	}
	return sim.Time(p.at + p.most)
}

// noteTimers finds until when further requests would change nothing.
func (p *pair) noteTimers(prospect judge.Prospect, reaction judge.Pending) {
	switch {
	case prospect.Counting || p.leak.Rising:
		p.timers = 0
	case p.reacted == sim.Never:
		p.timers = reaction.Until
	default:
		p.timers = max(p.reacted.Add(p.lag), sim.Time(p.at+prospect.Cycle/2)).Add(prospect.Cycle) // see since
	}
	p.counting = prospect.Counting
}

// advance lets time go by, about up to an instant.
func (p *pair) advance(to sim.Time) error {
	began, d := p.now(), p.run.driver
	if !d.Thins() || p.length() < p.realFor || p.counting {
		return p.checked(d.Advance(to))
	}
	var err error
	horizon := sim.Time(p.at + p.horizon + p.lag)
	// A few more probes after the horizon show that a load is stopped. Rare parts need the real load.
	outage := began < max(p.timers, horizon.Add(p.horizon)) && p.isOutage()
	switch {
	case outage:
		err = d.Outage(to)
	case began >= horizon && began < p.timers && p.isCalm():
		err = d.Stride(min(p.timers, p.latest()))
	case began >= horizon && began < p.timers:
		const looks = 10 // in the time since the loss, for the end of the failures
		err = d.Advance(min(to, began.Add(max(time.Second, p.length()/looks))))
	default:
		err = d.Advance(to)
	}
	if p.thinFrom == 0 && d.RealSince() > began {
		p.thinFrom, p.outage, p.baselineEnd = began, outage, min(p.baselineEnd, max(began, horizon))
	}
	return p.checked(err)
}

// isOutage tells whether no request has been served since a loss that leaves nothing of a system.
func (p *pair) isOutage() bool {
	if p.loss.Sort != System && !p.loss.alone() && !p.loss.takesSystem {
		return false
	}
	seen := p.sentSince(p.run, sim.Time(p.at))
	const ended = failedLeast / 4 // if one of the others is still answered, the run is made again
	return seen.answered == 0 && seen.sent >= failedLeast && seen.troubled >= ended
}

// isCalm tells whether no request has been in trouble lately, and none at all in the baseline.
func (p *pair) isCalm() bool {
	if p.thinFrom > 0 {
		return !p.outage
	}
	lately := p.now() - sim.Time(p.overdue()+p.length()/10)
	return p.sentSince(p.run, lately).troubled == 0 && p.sentSince(p.baseline, sim.Time(p.at)).troubled == 0
}

// checked returns the error of a step, or errMisled.
func (p *pair) checked(err error) error {
	if err != nil || p.thinFrom == 0 {
		return err
	}
	if p.outage && p.sentSince(p.run, sim.Time(p.at)).answered > 0 || !p.outage && p.sentSince(p.run, p.thinFrom).troubled > 0 {
		return errMisled
	}
	return nil
}

// overdue returns the age from which waiting work shows a backlog.
func (s *Study) overdue() time.Duration {
	const jobs = 10 // hardly any takes so many times the mean
	return s.lag + jobs*s.job
}

// census counts requests: all, those that were answered in time, and those that came to harm or are overdue.
type census struct{ sent, answered, troubled int }

func (p *pair) sentSince(w *watch, from sim.Time) (c census) {
	known := p.now()
	if w.shared {
		known = min(known, p.baselineEnd)
	}
	err := w.each(from, known, func(o *operation) {
		if slices.Contains(p.loss.Along, o.load) {
			return
		}
		if c.sent++; o.answered {
			c.answered++
		}
		if o.Fate.Harm() || o.Fate == judge.Waiting && known.Sub(o.sent) > p.overdue() {
			c.troubled++
		}
	})
	if p.err == nil {
		p.err = err
	}
	return c
}
