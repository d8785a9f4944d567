package spof

import (
	"fmt"
	"slices"

	"nines/experiments"
	"nines/experiments/internal/failure/trial"
	"nines/experiments/internal/platform/parallel"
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

// provokeAll provokes the healthy system, and the state after each loss that its first run has survived.
func (s *Study) provokeAll() error {
	losses := slices.DeleteFunc(slices.Clone(s.losses), func(l *Loss) bool { return l.Runs == 0 || !l.trials[0].mayCollapse })
	if len(losses) == 0 {
		return nil
	}
	provoker, err := s.bench.Provoker(int64(s.shareOf(studyMax) / 2))
	if err != nil {
		return err
	}
	found := make([]trial.Provocation, len(losses)+1) // the last is of the healthy system
	err = parallel.Each(len(found), s.Workers, func(i int) (err error) {
		var crash *experiments.Fault
		if i < len(losses) {
			crash = new(s.crash(losses[i].Target, 0))
		}
		found[i], err = provoker.Provoke(crash)
		return err
	})
	if err != nil {
		return err
	}
	s.begun.Collapse = collapseOf(found[len(losses)])
	for i, l := range losses {
		l.Collapse, l.Unprovoked = collapseOf(found[i]), found[i].Outcome == trial.Unprovoked
	}
	return s.watchFragile(slices.DeleteFunc(losses, func(l *Loss) bool { return !l.Fragile() }))
}

// watchFragile runs some losses again at the real load, and for long, because chance may do what the
// provocation did. Such a run replaces the first one if it tells more.
func (s *Study) watchFragile(losses []*Loss) error {
	const (
		sharesMin = 8 // so that a single loss does not take the events of all
		toJudge   = 4 // a run must be so many times as long as it took to collapse
	)
	events := studyCareful / max(sharesMin, len(losses))
	vigil := min(s.most/toJudge, span(float64(events)/s.eventRate))
	err := parallel.Each(len(losses), s.Workers, func(i int) error {
		l, closely := losses[i], effort{realFor: experiments.Endless}
		if !l.Collapse.UntilReplaced && s.Watch == 0 {
			closely.vigil = vigil
		} else if !l.trials[0].thinned {
			return nil
		}
		t, err := s.try(l, 0, nil, closely)
		if err != nil {
			return fmt.Errorf("without %s, seed %d: %w", l.Target, s.Seed, err)
		}
		// The stray failures of a long vigil would pass for a slow recovery.
		tellsMore := closely.vigil == 0 || t.Outcome.rank() > max(Recovers.rank(), l.Outcome.rank())
		if t.down || t.Outcome != Undecided && tellsMore {
			l.trials[0], l.effort = t, closely
			s.sumUp(l)
		}
		return nil
	})
	rank(s.losses)
	return err
}

// isDown tells whether most requests have failed in the last tenth of the run.
func (p *pair) isDown() bool {
	seen := p.sentSince(p.run, p.now()-sim.Time(p.lag+p.length()/10))
	return seen.troubled > seen.answered
}
