package spof

import (
	"cmp"
	"errors"
	"slices"

	"nines/experiments/internal/failure/trial"
	"nines/sim"
)

// Collapse is an overload that a provocation has brought about, and that did not end by itself.
// That alone makes no single point of failure.
type Collapse struct {
	Stalled       string `json:"stalled"`                 // the system whose stall has set it off
	UntilReplaced bool   `json:"untilReplaced,omitempty"` // the danger ends when the lost pods are replaced
}

func collapseOf(p trial.Provocation) *Collapse {
	if p.Outcome <= trial.Recovers {
		return nil
	}
	return &Collapse{Stalled: p.System, UntilReplaced: p.Outcome == trial.CollapsesWhileShort}
}

// Fragile returns the losses that stop no load, but after which the system can collapse.
func (r *Result) Fragile() []*Loss {
	return slices.DeleteFunc(slices.Clone(r.Losses), func(l *Loss) bool { return !l.Fragile() })
}

// Fragile tells whether the system can collapse after the loss, although no run has stopped a load.
func (l *Loss) Fragile() bool { return l.Collapse != nil && l.Outcome != Stops }

// provokeHealthy provokes the system without a loss.
func (s *Study) provokeHealthy() (trial.Stalls, error) {
	w := s.newWatch(*s.stage, 0)
	defer w.close()
	if err := cmp.Or(w.driver.Begin(sim.Time(s.at)), w.driver.Advance(sim.Time(s.at+s.horizon))); err != nil {
		return trial.Stalls{}, err
	}
	stalls, _, err := s.provokeWithin(w, w.driver.Provoke, trial.Stalls{})
	return stalls, err
}

// provoke provokes the state in which a run has ended. If pods were missing for a while, a second
// run goes back to that time.
func (p *pair) provoke() (trial.Provocation, error) {
	const deadlines = 4 // that a stall and its recovery take at least
	if p.eventRate*deadlines*p.lag.Seconds() > float64(p.provocationMax()) {
		return trial.Provocation{}, nil
	}
	healthy, err := p.healthy()
	if err != nil {
		return trial.Provocation{}, err
	}
	stalls, complete := healthy.Healthy(), true
	if p.wasShort {
		w := p.newWatchFrom(p.loss.layout(), p.without(p.loss), 0)
		if err = w.driver.Begin(sim.Time(p.at)); err == nil {
			stalls, complete, err = p.provokeWithin(w, w.driver.ProvokeWhileShort, stalls)
		}
		w.close()
	}
	if err == nil && complete {
		stalls, _, err = p.provokeWithin(p.run, p.run.driver.Provoke, stalls)
	}
	return stalls.Provocation, err
}

// provocationMax returns how many events the provocation of a state may take.
func (s *Study) provocationMax() uint64 { return s.shareOf(studyMax) / 2 }

// provokeWithin makes a provocation within its allowance. One that is cut short shows nothing new.
func (s *Study) provokeWithin(w *watch, provoke func(trial.Stalls) (trial.Stalls, error), earlier trial.Stalls) (stalls trial.Stalls, complete bool, err error) {
	w.eventsMax = w.world.Engine.Processed() + s.provocationMax()
	stalls, err = provoke(earlier)
	if _, large := errors.AsType[*sim.LimitError](err); large || errors.Is(err, sim.ErrInterrupted) && w.spent() {
		if earlier.Outcome > trial.Recovers {
			return earlier, false, nil
		}
		return stalls.Healthy(), false, nil
	}
	return stalls, true, err
}

// noteCollapses sums up the provocations of the first runs.
func (s *Study) noteCollapses() error {
	var fragile []*Loss
	for _, l := range s.losses {
		if l.Runs == 0 || l.trials[0].provocation == nil {
			continue
		}
		found := *l.trials[0].provocation
		if l.Collapse, l.Unprovoked = collapseOf(found), found.Outcome == trial.Unprovoked; l.Fragile() {
			fragile = append(fragile, l)
		}
		if !l.Unprovoked {
			healthy, _ := s.healthy() // its error would have been that of the run
			s.begun.Collapse = collapseOf(healthy.Provocation)
		}
	}
	return s.watchFragile(fragile)
}
