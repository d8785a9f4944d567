package steady

import (
	"time"

	"nines/experiments/internal/failure/ledger"
	"nines/experiments/internal/failure/modes"
	"nines/sim/dist"
)

// Rest is the time that a phase leaves unknown when it gives up.
type Rest struct {
	Length time.Duration // in which something may still change
	Share  float64       // of the requests that the estimate takes to fail in it

	Harms bool // all others may fail too
	Heals bool // none may

	Restoring bool // requests fail while a timer runs, which may be that of a restore
}

// restOf returns what is unknown if a wait is given up now.
func restOf(v *View, w Wait) Rest {
	if v.Last() {
		return restAfterFaults(v, w)
	}
	// A wait names only the first reason, and others may hold too.
	rest := Rest{
		Length: v.Left, Share: v.Latest.Share(),
		Harms: w.Harms || v.timersRun() || Expires(v) || v.Backlogs.Queued != nil,
		Heals: w.Heals || v.timersRun(),
	}
	onlyFilling := w.Safe > 0 && !v.timersRun() && !Expires(v)
	onlyExpiry := w.Until > 0 && !w.Heals
	switch {
	case onlyFilling: // nothing happens before the level is full
		rest.Length = max(0, v.Left-w.Safe)
	case onlyExpiry && v.Outlook.ExpiresFrom > v.Now: // nor before the first value expires
		rest.Length = max(0, v.Now.Add(v.Left).Sub(v.Outlook.ExpiresFrom))
	}
	return rest
}

// restAfterFaults is restOf for the last phase. That has no end, so its length is how long the awaited
// change can take at worst. The estimate counts none of it.
func restAfterFaults(v *View, w Wait) Rest {
	const slowHealing = 10 // times the time so far is allowed for a recovery that is under way, and may slow down
	year := Span(modes.Year)
	recovering := v.Backlogs.Shrank > v.Since/2 || v.Outlook.Cold > 0
	switch {
	case v.Pools.MayGoStale: // the scenario names nobody who would restart the pool
		return Rest{Length: year, Harms: true}
	case v.CatchUp.Draining: // the trial extrapolates the catching up, and charges that
		return Rest{}
	case w.Until > 0:
		return Rest{Length: w.Until.Sub(v.Now), Harms: true, Restoring: v.Failing()}
	case v.Failing() && recovering:
		return Rest{Length: max(v.Rescue, slowHealing*v.Since), Harms: true}
	case v.Failing(): // nothing shows that it will ever end
		return Rest{Length: year, Harms: true}
	}
	// All requests succeed. If they stopped doing so, somebody would step in.
	return Rest{Length: v.Rescue, Harms: true}
}

// Bound returns the charge for a step that gives up. skipped is how much of the phase was then skipped:
// all that was left, unless an operator has ended the fault sooner.
func Bound(v *View, step Step, skipped time.Duration) ledger.Charge {
	rest, d := step.Rest, ledger.Doubt{Why: step.Wait.Why, Wants: wants(v, step.Wait)}
	unknown := rest.Length
	switch {
	case v.Last(): // nothing of it is skipped, so all of the rest is unknown
	case v.Alerts.Unpaged: // the operator may have come later, or never
		d.More = float64(rest.Share * v.worth(v.Left-skipped))
	default:
		unknown = min(unknown, skipped)
	}
	if rest.Harms { // and the later phases begin in a state that is not the real one, however short the rest
		d.More += float64((1-rest.Share)*v.worth(unknown)) + v.worth(v.Later)
	}
	if rest.Heals {
		d.Less = float64(rest.Share * v.worth(min(unknown, skipped)))
	}
	return ledger.Charge{For: unknown, Basis: ledger.Unknown, Doubt: d}
}

// wants returns about how many events would have shown the end of a wait.
func wants(v *View, w Wait) int64 {
	const twoRepetitions = ledger.FarMoreWork * ledger.FarMoreWork
	wholeFault := v.Spent + v.workOf(v.Left)
	switch {
	case w.Until > 0:
		return v.Spent + dist.Saturate(float64(v.Idle*min(v.Left, w.Until.Sub(v.Now)).Seconds()))
	case v.Last():
		return ledger.FarMoreWork * v.Spent
	case v.blind(), v.Load >= Throughout: // only the end of the fault ends these waits
		return wholeFault
	case wholeFault < twoRepetitions*v.Spent: // the first of them would be in vain
		return wholeFault
	}
	return ledger.FarMoreWork * v.Spent
}
