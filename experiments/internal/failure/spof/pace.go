package spof

import (
	"errors"
	"slices"
	"time"

	"nines/experiments/internal/judge"
	"nines/experiments/internal/vocabulary/fates"
	"nines/sim"
)

// This file sets the load of a run after its crash. The driver advances the simulation: Advance at the
// full load, Stride and Outage with only a few requests (probes), which are expected to succeed and to
// fail, respectively. Thins reports whether the load may be reduced at all, and RealSince since when
// it has been full. A Prospect is the systems' forecast of what can still change, and its Cycle is the
// period of any repeating behaviour. The horizon is the window after the crash in which lost requests
// are counted. Loss.Along lists the workloads at the failed site, which are excluded.

// To save events, a run waits for timers at a reduced load, as long as all requests have the same
// result: all succeed, or all fail because a whole system is down. A partial error rate is never
// measured at a reduced load. If a later request has a different result, the run is repeated with the
// full load until well after that time.

// errNeedsFullLoad aborts a run that must be repeated with the full load.
var errNeedsFullLoad = errors.New("the run must be repeated at the full load")

// effort holds the settings that make a run more thorough, and more expensive.
type effort struct {
	fullLoadFor time.Duration // the load is not reduced for this long after the crash
	soakTime    time.Duration // minimum observation time, for a state that can collapse or flap
	flaps       bool          // errors come in bursts, so a changing error rate does not imply a trend
	stressTest  bool          // stress-test the final state
}

// loadReduction tracks when a run may reduce its load, and whether it has.
type loadReduction struct {
	onlyTimersUntil sim.Time // only timers run until then
	counting        bool     // further requests can change a system
	reducedFrom     sim.Time // when the load was first reduced; 0 if never
	outage          bool     // all requests have failed since; otherwise all have succeeded
}

// latestEnd returns the time by which the run must end. Waiting at a reduced load is cheap, so it may extend
// the run, provided that the simulation limit covers a typical failover at the full load.
func (p *pairedRun) latestEnd() sim.Time {
	const failover, reducedMax = time.Minute, time.Hour
	if p.run.driver.Thins() && p.maxLength >= failover {
		return sim.Time(p.crashAt + max(p.maxLength, reducedMax))
	}
	return sim.Time(p.crashAt + p.maxLength)
}

// noteTimers records until when the systems only wait for timers, so that further requests would change
// nothing.
func (p *pairedRun) noteTimers(prospect judge.Prospect, reaction judge.Pending) {
	switch {
	case prospect.Counting || p.leak.Rising: // requests still change a system, or hung ones are using up a resource
		p.onlyTimersUntil = 0
	case p.reacted == sim.Never: // a reaction, such as a failover, is still pending
		p.onlyTimersUntil = reaction.Until
	default:
		p.onlyTimersUntil = max(p.reacted.Add(p.deadline), sim.Time(p.crashAt+prospect.Cycle/2)).Add(prospect.Cycle) // a verdict needs a whole cycle
	}
	p.counting = prospect.Counting
}

// advance simulates up to about the given time, at a reduced load where that is safe.
func (p *pairedRun) advance(to sim.Time) error {
	began, d := p.now(), p.run.driver
	needsFullLoad := !d.Thins() || p.length() < p.fullLoadFor || p.counting
	if needsFullLoad {
		return p.checked(d.Advance(to))
	}
	var err error
	horizon := sim.Time(p.crashAt + p.horizon + p.deadline)
	onlyTimersLeft := began >= horizon && began < p.onlyTimersUntil
	// A few probes after the horizon confirm an outage. After that, rare request classes need the full load.
	outage := began < max(p.onlyTimersUntil, horizon.Add(p.horizon)) && p.isOutage()
	switch {
	case outage:
		err = d.Outage(to)
	case onlyTimersLeft && p.isErrorFree():
		err = d.Stride(min(p.onlyTimersUntil, p.latestEnd()))
	case onlyTimersLeft:
		const looks = 10 // step by a tenth of the elapsed time, to notice soon when the errors end
		err = d.Advance(min(to, began.Add(max(time.Second, p.length()/looks))))
	default:
		err = d.Advance(to)
	}
	if p.reducedFrom == 0 && d.RealSince() > began {
		p.reducedFrom, p.outage = began, outage
		p.baselineEnd = min(p.baselineEnd, max(began, horizon))
	}
	return p.checked(err)
}

// isOutage reports whether the crash took down a whole system and no request has succeeded since.
func (p *pairedRun) isOutage() bool {
	wholeSystemDown := p.loss.Sort == System || p.loss.isSoleMachine() || p.loss.takesWholeSystem
	if !wholeSystemDown {
		return false
	}
	seen := p.sentSince(p.run, sim.Time(p.crashAt))
	const ended = outageErrorsMin / 4 // the rest may be in flight; if one succeeds, the run is repeated
	return seen.answered == 0 && seen.sent >= outageErrorsMin && seen.failedOrOverdue >= ended
}

// isErrorFree reports whether no request has failed or been overdue recently, and none at all in the baseline.
func (p *pairedRun) isErrorFree() bool {
	if p.reducedFrom > 0 {
		return !p.outage
	}
	lately := p.now() - sim.Time(p.overdue()+p.recentSpan())
	return p.sentSince(p.run, lately).failedOrOverdue == 0 && p.sentSince(p.baseline, sim.Time(p.crashAt)).failedOrOverdue == 0
}

// checked passes on the error of a simulation step. It returns errNeedsFullLoad if a request has
// contradicted the assumption under which the load was reduced.
func (p *pairedRun) checked(err error) error {
	if err != nil || p.reducedFrom == 0 {
		return err
	}
	outageEnded := p.outage && p.sentSince(p.run, sim.Time(p.crashAt)).answered > 0
	errorsBegan := !p.outage && p.sentSince(p.run, p.reducedFrom).failedOrOverdue > 0
	if outageEnded || errorsBegan {
		return errNeedsFullLoad
	}
	return nil
}

// overdue returns the age beyond which unfinished work indicates a backlog.
func (s *Study) overdue() time.Duration {
	const jobs = 10 // hardly any job takes ten times the mean
	return s.deadline + jobs*s.jobTime
}

// requestCounts counts the requests that were sent, that succeeded within the deadline, and that failed or are
// overdue.
type requestCounts struct{ sent, answered, failedOrOverdue int }

// sentSince counts the requests that w has sent since the given time, except those from the failed site.
// An error is stored in p.err.
func (p *pairedRun) sentSince(w *trackedWorld, from sim.Time) (c requestCounts) {
	known := p.now()
	if w.isBaseline {
		known = min(known, p.baselineEnd)
	}
	err := w.eachOperation(from, known, func(o *operation) {
		if slices.Contains(p.loss.Along, o.load) {
			return
		}
		c.sent++
		if o.answered {
			c.answered++
		}
		isOverdue := o.Fate == fates.Waiting && known.Sub(o.sent) > p.overdue()
		if o.Fate.Harm() || isOverdue { // Harm: late, failed or lost
			c.failedOrOverdue++
		}
	})
	if p.err == nil {
		p.err = err
	}
	return c
}
