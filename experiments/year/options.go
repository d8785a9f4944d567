package year

import (
	"errors"
	"slices"
	"time"

	"nines/experiments"
	"nines/experiments/internal/failure/trial"
	"nines/experiments/internal/scenarios/faultrate"
	"nines/sim"
)

// Minutes is the length of a year of 365.25 days.
const Minutes = 525_960

// WorkPerSecond is about how much work two cores do in a second. Work is counted in simulated
// events, so that a result does not depend on the speed of the machine.
const WorkPerSecond = 2_500_000

// Options say what to estimate, and how.
type Options struct {
	Goal  float64  // share of the requests that must succeed, below 1; 0: there is none
	Loads []string // whose requests count; nil: all open loads
	Of    Subject  // what success is for the goal
	Seed  uint64

	// Rules are judged over the year, too. A share, a percentile, a mean latency or a goodput is
	// added up like the yield. Any other rule must hold in each episode.
	Rules []experiments.Expectation

	// Work is the budget: the most that Refine will be asked for. No episode takes more than a
	// third of it, or of WorkMin. 0 means 30 seconds, or as much as the scenario needs.
	Work int64

	// Memory is how many bytes the episodes may take; 0: any amount. It changes no result.
	Memory int64

	// Rescue is how long a collapse that was never seen would last, unless the scenario says
	// who ends it. 0 means 30 minutes.
	Rescue time.Duration
	// Watch is for how long at least each change is followed at the full load. A kind that is
	// not [experiments.Settling] is taken to have settled by then. 0: it never settles during a fault.
	Watch time.Duration
	// Soak is for how long at least each state is held at the real load before a goal is called met: the time
	// without faults, and each failure mode that could exhaust the error budget. That is also done without a
	// goal. With 0, the holds take half as much as Work, and at most five seconds. If Work is 0 too, Refine
	// takes its argument for it. Soaks do not count as Work.
	Soak time.Duration

	Workers     int         // episodes at a time; 0: one a core; changes no result
	Progress    func(int64) // hears of the work done so far, from any goroutine; may be nil
	Interrupted func() bool // ends the study with sim.ErrInterrupted; may be nil

	// Preview may hear of an estimate while New works, once the machines without a peer have been
	// tried. It lacks the faults that meet, so its verdict does not count. Preview may be nil.
	Preview func(*Result)

	// GiveUp is asked when the trials so far show that the rest of Work will not bring the upper bound
	// near the estimate. If it returns true, Conclude or Sweep ends with what is known. It may be nil.
	GiveUp func(*Result) bool
}

// stopped returns sim.ErrInterrupted if the work is to end.
func (o *Options) stopped() error {
	if o.Interrupted != nil && o.Interrupted() {
		return sim.ErrInterrupted
	}
	return nil
}

// Subject is the share that a goal is about.
type Subject uint8

// The subjects. Work that is not answered in time is not fulfilled, so Both and Fulfilled agree.
const (
	Both      Subject = iota // a bare percentage
	Yield                    // requests that are answered in time
	Fulfilled                // requests whose work ends well, of those that are not declined
)

// Refusal is an error that says why a scenario has no number for a year.
type Refusal string

func (r Refusal) Error() string { return string(r) }

// HasRisks tells whether a fault of the scenario has a rate.
func HasRisks(s *experiments.Scenario) bool { return slices.ContainsFunc(s.Faults, faultrate.Has) }

// public returns an error of the trials as the callers of this package know it.
func public(err error) error {
	if refusal, ok := errors.AsType[trial.Refusal](err); ok {
		return Refusal(refusal)
	}
	if short, ok := errors.AsType[*trial.Shortfall](err); ok {
		return &Shortfall{short.Needs}
	}
	return err
}
