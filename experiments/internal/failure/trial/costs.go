package trial

import (
	"errors"
	"fmt"
	"time"

	"nines/experiments/internal/failure/steady"
	"nines/sim"
	"nines/sim/dist"
)

// Work is counted in simulated events.
const (
	workDefault = 75_000_000 // of a study
	WorkMin     = 1_000_000  // of a study, whatever its budget is
)

// Shortfall is the error of a budget that does not buy a trial of each risk.
type Shortfall struct{ Needs int64 }

func (e *Shortfall) Error() string { return fmt.Sprintf("a first estimate needs %d events", e.Needs) }

// Costs is about how many events trials take.
type Costs struct {
	Trial     int64   // that waits only for a first reaction
	Timers    int64   // on top, to wait for the slowest timers
	Allowance int64   // of a wait, without Effort.Patience
	Patience  int64   // the largest that the budget allows
	Growth    int64   // at most, to let one backlog grow
	PerSecond float64 // at the peak of the real load
	Least     int64   // budget of a study
}

// Costs returns them.
func (s *Stage) Costs() Costs {
	const waitsPerBudget = 8 // so that five trials with one long wait leave work for the other modes
	return Costs{
		Trial: s.shortTrial() + s.workOf(s.warmUp), Timers: s.idleWork(s.reacts), Allowance: s.allowance,
		Patience: min(s.Work/waitsPerBudget, steady.WaitMax), Growth: s.growthWorkMax(), PerSecond: s.busy, Least: s.needs(),
	}
}

// workOf returns about how much work a span of time takes at the peak of the load.
func (s *Stage) workOf(d time.Duration) int64 { return dist.Saturate(float64(s.busy * d.Seconds())) }

// idleWork is the same at a thin load.
func (s *Stage) idleWork(d time.Duration) int64 { return dist.Saturate(float64(s.idle * d.Seconds())) }

func (s *Stage) shortTrial() int64 {
	const (
		windows       = 4 // show that a state is steady, and measure it
		firstReaction = 10 * time.Second
	)
	steady := s.lag + windows*s.shortest
	change := steady + max(s.Watch, min(s.reacts, firstReaction))
	return s.opened + s.workOf(time.Duration(s.staged.Window.From)+steady+s.turns+s.scrapes+2*change)
}

// leastTrials counts two of each risk, and the runs without a fault.
func (s *Stage) leastTrials() int64 {
	const withoutFault = 4
	return int64(2*len(s.Risks) + withoutFault)
}

func (s *Stage) needs() int64 { return s.leastTrials() * s.shortTrial() }

func (s *Stage) setBudget() error {
	const (
		ample          = 8       // times the least budget
		tellingBacklog = 1000    // requests, after which a backlog shows its way
		waitsPerBudget = 256     // a wait that costs less is not worth a doubt
		cheapWait      = 400_000 // events
		sliceWindows   = 3       // at the real load, in each slice of a wait
	)
	if s.Work == 0 {
		s.Work = max(workDefault, ample*s.needs())
	}
	s.Work = max(s.Work, WorkMin)
	if s.Work < s.needs() {
		return &Shortfall{s.needs()}
	}
	s.allowance = 2*s.shortTrial() + s.workOf(s.scrapes)
	if s.horizon > s.reacts { // enough for a wait at a thin load, unless heartbeats make that costly
		samples := s.workOf(min(s.horizon, 2*steady.Slices*(s.lag+sliceWindows*s.shortest)))
		s.allowance += samples + min(2*samples, s.idleWork(s.horizon))
	}
	if s.followed != nil {
		s.allowance = max(s.allowance, s.workOf(steady.Span(tellingBacklog/s.rate)))
	}
	s.allowance = max(s.allowance, min(s.Work/waitsPerBudget, cheapWait))
	return nil
}

// timerWork returns what a wait for timers may take. Such a wait is sure to end, so to give it up
// would only mean to repeat the trial.
func (s *Stage) timerWork() int64 {
	const (
		eventful = 3 * time.Minute // at the real load: a failover, or a rollout
		rounds   = 4               // of the slowest timers
	)
	return s.workOf(min(s.reacts, eventful)) + rounds*s.idleWork(s.reacts)
}

// trialPart keeps one trial from taking the whole budget.
const trialPart = 3

// trialMax returns how much work one trial may take.
func (s *Stage) trialMax() int64 { return s.Work / trialPart }

// growthWorkMax returns how much work may go into letting one backlog grow. To count losses, a run keeps
// each operation in full, which takes several times the memory.
func (s *Stage) growthWorkMax() int64 {
	const least, partOfBudget = 600_000, 24
	if len(s.staged.Measures) == 0 {
		return steady.WaitMax
	}
	return max(least, s.Work/partOfBudget)
}

// tooLarge explains the error of a run that has reached a limit.
func tooLarge(what string, err error) error {
	if limit, ok := errors.AsType[*sim.LimitError](err); ok {
		return refuse("a trial of %q is too large to simulate: it has more than %d %s. Scale down load and capacity by the same factor", what, limit.Max, limit.Limit)
	}
	return err
}
