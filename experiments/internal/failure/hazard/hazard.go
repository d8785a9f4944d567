package hazard

import (
	"slices"
	"strings"
	"time"

	"nines/experiments"
	"nines/experiments/internal/failure/ledger"
	"nines/experiments/internal/failure/modes"
	"nines/sim"
)

// Hazard is one thing that a trial cannot see. Its state does not depend on the rates of the faults, so
// the points of a curve share it.
type Hazard interface {
	// Under returns its bound in a scenario with some risks.
	Under(Rates) Bound
}

// Rates are the faults of a scenario that strike again and again.
type Rates struct {
	Scenario *experiments.Scenario
	Risks    []*modes.Risk
}

// Bound returns the charges that a hazard adds to a trial.
type Bound func(Trial) []ledger.Charge

// Trial is what hazards need to know of one.
type Trial struct {
	modes.Draft               // without incidents, it is the time without faults
	Harms       []ledger.Harm // by account
	Steady      float64       // seconds that were skipped
	AtStake     float64       // without faults: the seconds of the year that it does not count as bad already
}

// Survey is the hazards of a system.
type Survey struct {
	Gathering   Gathering
	Imbalance   Imbalance
	Overbooking Overbooking
	Orphans     Orphans
	HalfOpen    HalfOpen
	QuickReturn QuickReturn
}

// Bounds are those of all hazards.
type Bounds []Bound

// Under returns the bounds in a scenario that differs from the surveyed one at most in its rates.
func (s Survey) Under(r Rates) (all Bounds) {
	for _, h := range []Hazard{s.Imbalance, s.QuickReturn, s.Overbooking, s.Gathering, s.HalfOpen, s.Orphans} {
		all = append(all, h.Under(r))
	}
	return all
}

// Charges returns those of all bounds.
func (b Bounds) Charges(t Trial) (all []ledger.Charge) {
	for _, bound := range b {
		all = append(all, bound(t)...)
	}
	return all
}

// Surveying is a survey under way.
type Surveying struct {
	world    *experiments.World
	deadline time.Duration
	since    sim.Time

	busy      []time.Duration
	unguarded []unguarded
}

// BeginSurvey begins the survey of a warm world without faults. The caller then lets it run at its peak load.
func BeginSurvey(w *experiments.World, deadline time.Duration) Surveying {
	return Surveying{w, deadline, w.Engine.Now(), busyTimes(w), unguardedIn(w, deadline)}
}

// End ends the survey. faults are those that trials will strike, and utilisations is by system.
func (s Surveying) End(faults []experiments.Fault, utilisations map[string]float64) Survey {
	length, rooms := s.world.Engine.Now().Sub(s.since), roomsIn(s.world, faults)
	return Survey{
		Gathering:   surveyGathering(s.busy, busyTimes(s.world), length),
		Imbalance:   surveyImbalance(s.world),
		Overbooking: Overbooking{slices.ContainsFunc(rooms, room.isOverbooked)},
		Orphans:     Orphans{rooms},
		HalfOpen:    surveyHalfOpen(s.unguarded, unguardedIn(s.world, s.deadline), length, utilisations),
		QuickReturn: surveyQuickReturn(s.world),
	}
}

// shareOfYear returns the bound of a hazard that may take a share of the time without faults.
func shareOfYear(share float64, why ledger.Cause) Bound {
	return func(t Trial) []ledger.Charge { return []ledger.Charge{forGood(float64(share*t.AtStake), why)} }
}

// wholeYearIf is shareOfYear for a hazard that either may take all of it, or is absent.
func wholeYearIf(present bool, why ledger.Cause) Bound {
	if present {
		return shareOfYear(1, why)
	}
	return shareOfYear(0, why)
}

// forGood returns a doubt about the yield that no further work removes.
func forGood(more float64, why ledger.Cause) ledger.Charge {
	return ledger.Doubted(ledger.Yield, ledger.Doubt{More: more, Why: why, Wants: ledger.Never})
}

// mayHit tells whether some selectors can mean a machine of some systems.
func (r Rates) mayHit(selectors []experiments.Selector, systems []string) bool {
	hasGuest := slices.ContainsFunc(systems, func(name string) bool { return r.Scenario.System(name).On != "" })
	return slices.ContainsFunc(selectors, func(g experiments.Selector) bool {
		if g.Any != nil {
			return r.mayHit(g.Any, systems)
		}
		name, _, _ := strings.Cut(g.Name, ".")
		named := r.Scenario.System(name)
		hasOwnMachines := named != nil && named.On == "" && !hasGuest
		return !hasOwnMachines || slices.Contains(systems, name)
	})
}
