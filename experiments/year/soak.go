package year

import (
	"cmp"
	"fmt"
	"math"
	"time"

	"nines/experiments/internal/failure/estimate"
	"nines/experiments/internal/failure/plan"
	"nines/experiments/internal/failure/steady"
	"nines/experiments/internal/verdicts/caveat"
	"nines/experiments/stats"
	"nines/sim"
)

// Soak says for how long a study has held its states at the real load, with nothing skipped. Outages
// that are too rare for that time are not counted.
type Soak struct {
	Seconds float64 `json:"seconds"` // without any fault

	// Modes counts the failure modes whose lasting state was held too, each for at least LeastSeconds.
	Modes        int     `json:"modes,omitempty"`
	LeastSeconds float64 `json:"leastSeconds,omitempty"`

	Work int64 `json:"work"` // on top of that of the Result; in a Sweep, only of the soaks that this point has made
}

// Caveat says that in a sentence. For a nil Soak it says that none has run.
func (s *Soak) Caveat() caveat.List {
	if s == nil {
		return caveat.List{caveat.New(caveat.Unsoaked, nil)}
	}
	if s.Modes == 0 {
		return caveat.List{caveat.New(caveat.Soaked, nil, roughTime(s.Seconds))}
	}
	return caveat.List{caveat.New(caveat.SoakedWithFaults, nil, roughTime(s.Seconds), roughTime(s.LeastSeconds))}
}

// roughTime rounds down to whole hours, minutes or seconds, of which there are at least two.
func roughTime(seconds float64) string {
	d := steady.Span(seconds)
	for _, unit := range []time.Duration{time.Hour, time.Minute, time.Second} {
		if d >= 2*unit {
			return sim.FormatDuration(d.Truncate(unit))
		}
	}
	return sim.FormatDuration(d.Truncate(time.Millisecond))
}

// soakOf returns that of some modes; nil if the time without faults has had none.
func soakOf(all []Mode, work int64) *Soak {
	s := Soak{Work: work}
	for _, m := range all {
		switch {
		case m.Soaked == 0:
		case m.PerYear == 0 && m.Cause.Fault == "" && !m.Meeting:
			s.Seconds = m.Soaked
		default:
			s.Modes++
			s.LeastSeconds = min(cmp.Or(s.LeastSeconds, m.Soaked), m.Soaked)
		}
	}
	if s.Seconds == 0 {
		return nil
	}
	return &s
}

// soaking returns what is wanted of the soaks.
func (s *Study) soaking() plan.Soaking {
	return plan.Soaking{Work: min(plan.SoakWork, max(WorkMin, cmp.Or(s.asked, s.Options.Work))/2), Least: s.Soak}
}

// lackingSoaks returns the next trials without which some estimates may not be said to meet a share, and the
// minutes a year of their states.
func (s *Study) lackingSoaks(share float64, estimates []*estimate.Estimate) (steps []plan.Step, minutes float64) {
	for _, e := range estimates {
		steps, minutes = s.planner(e, plan.Goal{Allowed: allowed(share)}).Soaks()
		if steps != nil { // the others may lack none after these
			break
		}
	}
	return steps, minutes
}

// ofGoal returns the estimates that must all meet the goal.
func (s *Study) ofGoal() []*estimate.Estimate {
	if judged := s.judged(); s.evidence.Facts.Follows && s.Of != Yield {
		return []*estimate.Estimate{judged, s.evidence.Estimate(estimate.Yield)}
	}
	return []*estimate.Estimate{s.judged()}
}

// dueSoaks returns the next that the goal or a rule lacks.
func (s *Study) dueSoaks() []plan.Step {
	if s.ofShares {
		return nil
	}
	steps := s.dueFor(s.Goal, s.ofGoal()...)
	for i, pool := range s.evidence.Facts.Pools {
		if e := s.pooled(i); e != nil && steps == nil {
			steps = s.dueFor(pool.Goal, e)
		}
	}
	return steps
}

// dueFor returns the soaks that some estimates lack, if all of them look like meeting a share. Those that the
// user has asked for are due unless the share looks missed.
func (s *Study) dueFor(share float64, estimates ...*estimate.Estimate) []plan.Step {
	for _, e := range estimates {
		askedFor := s.Soak > 0 && (share == 0 || e.Minutes < allowed(share))
		if !askedFor && !s.looksMet(share, e) {
			return nil
		}
	}
	steps, _ := s.lackingSoaks(cmp.Or(share, fourNines), estimates)
	return steps
}

// looksMet tells whether an estimate meets a share but for its soaks, or stays undecided although it lies within
// the error budget. A reader would believe that number. But the first half of the work may still show a miss,
// which should not have paid for a soak.
func (s *Study) looksMet(share float64, e *estimate.Estimate) bool {
	if share == 0 || !s.canPass() {
		return false
	}
	met, _ := e.Verdict(allowed(share), stats.Confidence)
	isLate := s.Work() >= s.Options.Work/2
	return met || isLate && e.Minutes < allowed(share)
}

// soak makes all that are due. They take nothing from the work for other trials, so that no budget is
// too small for them.
func (s *Study) soak() error {
	const longest = 24 * time.Hour // of simulating
	if work := s.stage.Costs().PerSecond * s.Soak.Seconds(); work > longest.Seconds()*WorkPerSecond {
		return Refusal(fmt.Sprintf("a soak of %s would take more than a day to simulate at this load; ask for a shorter one", sim.FormatDuration(s.Soak)))
	}
	for steps := s.dueSoaks(); steps != nil; steps = s.dueSoaks() {
		before := s.Work()
		err := s.execute(steps, math.MaxInt64)
		s.soaked += s.done.Swap(before) - before
		if err != nil {
			return err
		}
	}
	return nil
}

// withholdUnsoaked takes back a "met" whose soaks are still to come. Their states then count as omitted, as
// those do that were never provoked. So whoever judges by the bounds finds the goal undecided, too.
func (s *Study) withholdUnsoaked(r *Result, estimates ...*estimate.Estimate) {
	if !r.Met {
		return
	}
	steps, minutes := s.lackingSoaks(r.Goal, estimates)
	if steps == nil {
		return
	}
	for _, one := range []*Result{r, cmp.Or(r.Fulfilled, r)} {
		one.Met, one.WorkToDecide, one.Advice = false, s.Work(), "The soak test is still to come."
		// Other states may have had their soaks, but these could exhaust the budget together with them.
		one.Omitted.BadMinutes = stats.Round(min(max(minutes, r.Budget), Minutes-one.BadMinutes.High))
	}
}
