package year

import (
	"errors"
	"fmt"
	"maps"
	"sync/atomic"

	"nines/experiments/internal/failure/estimate"
	"nines/experiments/internal/failure/ledger"
	"nines/experiments/internal/failure/modes"
	"nines/experiments/internal/failure/plan"
	"nines/experiments/internal/failure/steady"
	"nines/experiments/internal/failure/trial"
	"nines/experiments/internal/platform/parallel"
	"nines/sim"
	"nines/sim/dist"
)

// job is a step of a plan on its way.
type job struct {
	plan.Step
	trial.Trial
	number     int  // of a new sample, among those of its mode
	archived   bool // another point has paid for it
	lengthened bool // with another repair time
	over       bool
	err        error
}

// jobsOf gives the steps their incidents and worlds.
func (s *Study) jobsOf(steps []plan.Step) (jobs []job) {
	drawn, held, taken := make(map[*estimate.Row]int), make(map[*estimate.Row]int), maps.Clone(s.taken)
	for _, step := range steps {
		j, r := job{Step: step}, step.Row
		switch {
		case step.Action == plan.Soak:
			j.Spec = step.Hold(len(s.trials.soaks[r.ID()]) + held[r])
			held[r]++
		case step.Action != plan.Sample:
			j.Spec = step.Again()
			j.archived = s.trials.recall(&j.Trial)
		case r.Calm() || len(r.Waiting()) > 0: // the modes of a sort share their incidents
			j.number = s.trials.numbered[r.ID()] + drawn[r]
			j.Spec = step.Draw(j.number)
			if j.archived = s.trials.substitute(&j, taken); !j.archived {
				drawn[r]++
			}
		default:
			continue
		}
		if j.archived {
			j.Draft, j.over = s.modes.Adopt(j.Draft), true
		}
		jobs = append(jobs, j)
	}
	return jobs
}

// execute makes trials until the work has reached a limit. Workers run ahead, but a trial counts
// only if those before it have stayed below the limit. So their number changes nothing.
func (s *Study) execute(steps []plan.Step, limit int64) error {
	var next, work atomic.Int64
	work.Store(s.Work())
	jobs, enough := s.jobsOf(steps), errors.New("no further job is needed")
	err := parallel.Each(len(jobs), s.together(jobs), func(int) error {
		// Invariant: a job is numbered after this check, so only earlier jobs can keep it from running.
		if work.Load() >= limit {
			return enough
		}
		if j := &jobs[next.Add(1)-1]; !j.archived {
			j.Trial, j.err = s.run(j)
			j.over = true
			if s.tell(work.Add(j.Events)); j.err != nil {
				return enough // all earlier jobs still end, so the first error is always the same
			}
		}
		return nil
	})
	if err != nil && err != enough {
		return err
	}
	for i := 0; i < len(jobs) && jobs[i].over && s.Work() < limit; i++ {
		if jobs[i].err != nil {
			return jobs[i].err
		}
		s.keep(&jobs[i])
	}
	return nil
}

// run makes the trial of a job. A system that never heals has no year, unless it takes a very rare meeting.
func (s *Study) run(j *job) (trial.Trial, error) {
	t, err := s.stage.Run(j.Spec)
	switch {
	case errors.Is(err, sim.ErrInterrupted):
	case err != nil:
		err = fmt.Errorf("a trial of %q, %w", j.Row, err)
	case t.Collapsed > 0 && j.Row.Remote():
		t.Doubt(ledger.Doubt{More: modes.Year, Why: ledger.WhyRemoteCollapse, Wants: ledger.Never})
	case t.Collapsed > 0:
		err = public(s.stage.NeverHeals(j.Row.String(), &t))
	}
	return t, err
}

// together returns how many jobs may run at a time, so that their memory stays bounded.
func (s *Study) together(jobs []job) int64 {
	largest := s.stage.Costs().Trial
	for i := range jobs {
		largest = max(largest, jobs[i].Spec.Patience, dist.Saturate(s.stage.Costs().PerSecond*jobs[i].Step.Soak.Length.Seconds()))
	}
	return min(int64(s.Workers), max(2, steady.WaitMax/max(1, largest)))
}

// keep adds the trial of a job to its row.
func (s *Study) keep(j *job) {
	if j.Step.Keep(s.stage.WithHazards(j.Trial)); j.Action == plan.Sample && s.trials.shared {
		s.taken[j.law()]++
	}
	if !j.archived || j.lengthened {
		s.trials.store(j)
	}
	if !j.archived {
		s.done.Add(j.Events)
	}
}
