package spof

import (
	"cmp"
	"errors"
	"slices"

	"nines/experiments/internal/failure/trial"
	"nines/sim"
)

// This file runs stress tests, which pause each bottleneck and empty the caches to see whether the
// system recovers. In package trial, Provoke runs such a test, and a Provocation is its result.
// Outcomes above Recovers are collapses, Unprovoked means not tested or not finished, and WhileShort
// means while pods are missing. Stalls carries results from one test to the next; its method Healthy
// gives the starting point for a test after a failure.
//
// A Loss is the permanent failure of one machine, system, site or region. A soak test is a long run at
// the full load, to see whether chance alone triggers the collapse.

// Collapse is a metastable failure: an overload that a stress test triggered and that did not end on its
// own. That alone is not a single point of failure.
type Collapse struct {
	Stalled       string `json:"stalled"`                 // the system whose pause triggered it
	UntilReplaced bool   `json:"untilReplaced,omitempty"` // the danger ends when the lost pods are replaced
}

// collapseOf returns nil unless the stress test ended in a collapse.
func collapseOf(p trial.Provocation) *Collapse {
	if p.Outcome <= trial.Recovers {
		return nil
	}
	return &Collapse{Stalled: p.System, UntilReplaced: p.Outcome == trial.CollapsesWhileShort}
}

// Fragile returns the failures that cause no lasting outage, but leave the system at risk of overload
// collapse.
func (r *Result) Fragile() []*Loss {
	return slices.DeleteFunc(slices.Clone(r.Losses), func(l *Loss) bool { return !l.Fragile() })
}

// Fragile reports whether the stress test caused a collapse after this failure, although no run without it
// had a lasting outage.
func (l *Loss) Fragile() bool { return l.Collapse != nil && l.Outcome != Stops }

// stressHealthy stress-tests the fault-free system. Later stress tests use the result to pause only the
// systems that a failure has hit or made busier.
func (s *Study) stressHealthy() (trial.Stalls, error) {
	w := s.newWorld(*s.stage, firstRun)
	defer w.close()
	if err := cmp.Or(w.driver.Begin(sim.Time(s.crashAt)), w.driver.Advance(sim.Time(s.crashAt+s.horizon))); err != nil {
		return trial.Stalls{}, err
	}
	stalls, _, err := s.stressWithinLimit(w, w.driver.Provoke, trial.Stalls{})
	return stalls, err
}

// stress stress-tests the final state of the run. If pods were missing for a while and then replaced, a
// second run also tests that weaker intermediate state. The zero result means that the test would exceed
// the simulation limit.
func (p *pairedRun) stress() (trial.Provocation, error) {
	const deadlines = 4 // minimum length of a pause plus its recovery
	if p.eventRate*deadlines*p.deadline.Seconds() > float64(p.stressEventsMax()) {
		return trial.Provocation{}, nil
	}
	healthy, err := p.baselineStress()
	if err != nil {
		return trial.Provocation{}, err
	}
	stalls, complete := healthy.Healthy(), true
	if p.podsWereMissing {
		w := p.newWorldFrom(p.loss.layout(), p.stageWithCrash(p.loss), firstRun) // layout: where the pods are before the crash
		if err = w.driver.Begin(sim.Time(p.crashAt)); err == nil {
			stalls, complete, err = p.stressWithinLimit(w, w.driver.ProvokeWhileShort, stalls)
		}
		w.close()
	}
	if err == nil && complete {
		stalls, _, err = p.stressWithinLimit(p.run, p.run.driver.Provoke, stalls)
	}
	return stalls.Provocation, err
}

// stressEventsMax returns the event limit of one stress test: half that of a run.
func (s *Study) stressEventsMax() uint64 { return s.eventsPerRun(studyEventsMax) / 2 }

// stressWithinLimit runs a stress test within the event limit. If it hits the limit, complete is false and its
// findings are discarded, but a collapse found earlier is kept.
func (s *Study) stressWithinLimit(w *trackedWorld, stress func(trial.Stalls) (trial.Stalls, error), earlier trial.Stalls) (stalls trial.Stalls, complete bool, err error) {
	w.eventsMax = w.world.Engine.Processed() + s.stressEventsMax()
	stalls, err = stress(earlier)
	_, hitEngineLimit := errors.AsType[*sim.LimitError](err)
	hitOwnLimit := errors.Is(err, sim.ErrInterrupted) && w.overEventLimit()
	if hitEngineLimit || hitOwnLimit {
		if earlier.Outcome > trial.Recovers {
			return earlier, false, nil
		}
		return stalls.Healthy(), false, nil
	}
	return stalls, true, err
}

// noteCollapses copies the stress test result of each first run to its Loss, and then soak-tests the
// failures that can collapse.
func (s *Study) noteCollapses() error {
	var fragile []*Loss
	for _, l := range s.losses {
		if l.Runs == 0 || l.samples[0].stressResult == nil {
			continue
		}
		found := *l.samples[0].stressResult
		l.Collapse, l.Unprovoked = collapseOf(found), found.Outcome == trial.Unprovoked
		if l.Fragile() {
			fragile = append(fragile, l)
		}
		if !l.Unprovoked {
			healthy, _ := s.baselineStress() // cached; an error would already have failed the run
			s.baseResult.Collapse = collapseOf(healthy.Provocation)
		}
	}
	return s.soakFragile(fragile)
}
