package steady

import (
	"time"

	"nines/experiments"
	"nines/experiments/internal/failure/ledger"
	"nines/sim"
)

// Wait is why a phase must go on. The zero value says that nothing can change any more.
type Wait struct {
	Why ledger.Cause

	// What the awaited change can do to the requests. If the wait is given up, these decide the bounds.
	Harms, Heals bool

	Until sim.Time      // only timers run until then, so a thin load may do; 0: it will not
	Safe  time.Duration // for so long it can do no harm

	Brief     bool // it is over after a few windows, so these are watched beyond the allowance
	Collapse  bool // it is that requests still fail after all faults
	ForGrowth bool // it is only to learn more about a backlog, so to end it leaves no doubt
}

// Await returns why the rest of a phase cannot be skipped yet. It names the first reason that holds.
// Most of those that need the real load come before the timers, whose wait may be thinned. The recovery
// comes after them, because failures are no sign of a collapse while a timer may still end them.
func Await(v *View) Wait {
	if w := awaitCounts(v); w.Why != nil {
		return w
	}
	// Such waves would never look steady, and each would pass for a collapse. Their queues grow and drain in
	// turn. No fault is in force, so one that keeps growing shows in the soak of the time without faults.
	if InUsualWaves(v) {
		return Wait{}
	}
	for _, await := range []func(*View) Wait{awaitDraining, AwaitFilling, awaitRequests, awaitTimers, awaitRecovery} {
		if w := await(v); w.Why != nil {
			return w
		}
	}
	return Wait{}
}

// either is a wait for something that can make the requests fare better or worse.
func either(why ledger.Cause) Wait { return Wait{Why: why, Harms: true, Heals: true} }

// awaitCounts waits for the systems that give no time by which they have settled.
func awaitCounts(v *View) Wait {
	const blindWindows = 10 // after the last fault, because nothing else would end that wait
	watchedEnough := v.Last() && v.Since >= blindWindows*v.WindowMin
	switch {
	case v.blind() && !watchedEnough:
		return either(ledger.SilenceOf(v.Silent))
	case v.Outlook.Counting:
		return either(ledger.WhyBuildsUp)
	}
	return Wait{}
}

// awaitDraining waits while a backlog is worked off. Skipped time would leave it where it is.
func awaitDraining(v *View) Wait {
	if v.CatchUp.Draining && !v.CatchUp.Harmless {
		return either(ledger.WhyBacklog)
	}
	return Wait{}
}

// AwaitFilling waits while a queue grows, or a level may fill. The sample before a skip may be the first to
// show that, so a trial asks again after it.
func AwaitFilling(v *View) Wait {
	level, fills := filling(v)
	switch {
	case v.Backlogs.Queued != nil && v.Latest.Share() < 1: // once all requests fail, it cannot get worse
		return Wait{Why: v.Backlogs.Queued, Harms: true}
	case fills:
		return Wait{Why: ledger.LeakIn(level.System), Harms: true, Safe: level.Safe}
	}
	return Wait{}
}

// awaitRequests waits until the requests themselves show a state that a sample can stand for.
func awaitRequests(v *View) Wait {
	const colder = 2 // times the misses from before the fault, whose share is only a rough one
	refills := v.Outlook.Cold > colder*v.UsualCold
	// A thin wait for timers has too few windows to compare. They are compared when it is over.
	inThinWait := v.Thinned && max(v.Outlook.Until, v.Outlook.ExpiresTo) > v.Now
	unsteady := !inThinWait && !looksSteady(v)
	mayGrow := v.Backlogs.Grows != nil && !v.Backlogs.Sure
	switch {
	case v.Load == Always && v.Faulty:
		return either(ledger.WhyErratic)
	case v.Load == Throughout && v.Faulty && v.Latest.Share() < NearlyAll:
		return Wait{Why: ledger.CollapseOf(v.Fragile), Harms: true}
	case refills && (v.Failing() || v.Worse): // a cold cache matters only to these
		return Wait{Why: ledger.WhyRefill, Heals: true}
	case unsteady, mayGrow, v.Now < v.Changed.Add(v.WatchMin):
		return either(ledger.WhyUnsteady)
	case mayLetGrow(v):
		return Wait{Why: ledger.WhyBacklog, ForGrowth: true}
	}
	return Wait{}
}

// awaitTimers waits until the systems have reacted, and the windows show requests from after that.
func awaitTimers(v *View) Wait {
	lastChange := max(v.QuietFrom, Expired(v.Outlook, v.Now))
	switch {
	case v.timersRun():
		return Wait{Why: v.Reacting, Until: v.Outlook.Until, Harms: true, Heals: true}
	case Expires(v):
		return Wait{Why: v.Expiring, Until: v.Outlook.ExpiresTo, Harms: true}
	case v.Now < lastChange.Add(v.Lag+v.WindowMin):
		return Wait{Why: ledger.WhyAfterChange, Brief: true, Harms: true, Heals: true}
	}
	return Wait{}
}

// awaitRecovery waits for failures to end that the faults in force do not explain.
func awaitRecovery(v *View) Wait {
	if !v.Failing() {
		return Wait{}
	}
	// A backlog that grows is an overload, wherever the leaders are.
	dueToLeaders := v.LeadersExplain >= v.Latest.Share()/2 && v.Backlogs.Grows == nil
	switch {
	case v.Faulty && v.Queue.Drains(v.Now, v.WindowMin):
		return Wait{Why: ledger.WhyUnsteady, Heals: true}
	case v.Last() && !dueToLeaders && v.withoutProgress() < collapseAfter(v):
		return Wait{Why: ledger.WhyStillFailing, Harms: true, Collapse: true}
	}
	return Wait{}
}

// withAlerts adds the alerts to a wait. They can be taken through skipped time only after they have
// seen the steady state for long enough.
func withAlerts(v *View, w Wait) Wait {
	if !v.Alerts.Matter {
		return w
	}
	if w.Why != nil {
		w.Heals = true // the operator may come at any time
		if v.Mixed() { // the few requests of a thin load would make alerts fire by chance
			w.Until = 0
		}
		return w
	}
	if sawCycles := v.Now.Sub(v.SteadyFrom) >= CyclesWatched*v.Outlook.Cycle; v.Alerts.Known && sawCycles {
		return w
	}
	return Wait{Why: ledger.WhyAlerts, Heals: true, Harms: v.Alerts.MayHarm}
}

// Mixed tells whether some requests fail, and others do not.
func (v *View) Mixed() bool { return v.Failing() && v.Latest.Share() < NearlyAll }

// InUsualWaves tells whether requests fail about as they do all year, in cycles that are longer than
// the windows.
func InUsualWaves(v *View) bool {
	const margin = 2 // a few cycles tell a share only roughly
	atRest := !v.Faulty && !v.timersRun()
	sawWaves := v.Outlook.Cycle >= LongCycle && v.Since >= CyclesWatched*v.Outlook.Cycle
	asUsual := v.All.Bad > 0 && v.All.Share() < min(Stopped, margin*v.UsualShare)
	return atRest && sawWaves && asUsual
}

// DrainsHarmlessly tells whether a backlog that has been worked off for some time will do no harm until it is gone.
func DrainsHarmlessly(v *View, watched time.Duration) bool {
	const harmlessAfter = 4 // deadlines and windows, because a queue takes time to make requests late
	served := !v.Failing() && v.LastBad < v.Since/2
	level := v.Latest.Like(v.Before) && v.Backlogs.Grows == nil
	usersPass := !v.Saturated() || !v.Outlook.Metered && v.Latest.Like(v.Usual) // they do not wait behind it
	return watched >= harmlessAfter*(v.Lag+v.WindowMin) && served && level && usersPass
}

// mayLetGrow tells whether a backlog grows during a fault, and the trial has work left to watch it.
// The larger it becomes, the better its catching up stands for the real one.
func mayLetGrow(v *View) bool {
	isPatient := v.Patience > 0 && !v.Stressed
	hasWork := !v.Backlogs.GrewEnough && v.Spent <= min(v.Patience/2, v.GrowthWork)
	return v.Backlogs.Grows != nil && !v.Last() && isPatient && hasWork
}

// collapseAfter returns for how long requests must still fail after all faults to count as a collapse.
// Long jobs that began during a fault go on for a cycle.
func collapseAfter(v *View) time.Duration {
	const least = 30 * time.Minute
	return max(least, CyclesWatched*v.LongestCycle)
}

// Expires tells whether something that hides a fault runs out before the faults of the trial are over.
// Skipped time would put that off.
func Expires(v *View) bool {
	return !v.Last() && v.Masks.ExpiresTo > v.Now && v.Masks.ExpiresFrom < v.Now.Add(v.Left).Add(v.Later)
}

// looksSteady tells whether the requests show no change. Kinds know their timers, but not
// what the users and the load make of them.
func looksSteady(v *View) bool {
	queueHasShown := v.Since >= v.Wandering || v.Latest.Share() == 1
	return v.Since >= watchedAtLeast(v) && v.Latest.Like(v.Before) && queueHasShown
}

// watchedAtLeast returns for how long requests are watched before two like windows are believed.
func watchedAtLeast(v *View) time.Duration {
	const (
		windows     = 3              // one with the onset, and two to compare
		turnsMax    = 2 * TurnsOfAll // failures that go on for longer are not the first ones of their users
		quietHalves = 5              // of the time until the latest failure, because the gaps grow as failures die away
	)
	least, allAsked, manyAsked := v.Lag+windows*v.WindowMin, TurnsOfAll*v.Turn, Span(WatchedMax/v.Rate)
	lasting := v.All.persists() && v.Latest.Share() > undiminished*v.All.Share()
	switch {
	case v.Last() && v.LastBad > 0 && !v.Failing():
		// Failures that die away have gaps, so one good window does not show that they are over.
		return max(least, min(2*v.LastBad, v.LastBad+allAsked))
	case v.Last(), lasting, v.Thinned:
		return least
	}
	// Each user may fail once before it turns elsewhere. One such failure in a sample would stand for many.
	least = max(least, min(allAsked, manyAsked))
	if v.LastBad > 0 {
		diedAway := quietHalves*v.LastBad/2 + allAsked
		least = max(least, min(turnsMax*v.Turn, max(diedAway, manyAsked)))
	}
	return least
}

// Expired returns when something that hid a fault has run out; 0 if nothing has.
func Expired(o experiments.Outlook, now sim.Time) sim.Time {
	if o.ExpiresTo > now {
		return 0
	}
	return o.ExpiresTo
}
