package spof

import (
	"fmt"
	"slices"
	"time"

	"nines/experiments"
	"nines/experiments/internal/platform/parallel"
	"nines/sim"
)

// Flapping returns the losses that MayFlap.
func (r *Result) Flapping() []*Loss {
	return slices.DeleteFunc(slices.Clone(r.Losses), func(l *Loss) bool { return !l.MayFlap })
}

// watchFragile watches the losses after which the system can collapse, because chance may do what the
// provocation did.
func (s *Study) watchFragile(losses []*Loss) error {
	return s.watchEach(losses, func(l *Loss, vigil time.Duration) (err error) {
		if l.Collapse.UntilReplaced {
			vigil = 0
		}
		if vigil > 0 || l.trials[0].thinned {
			_, err = s.watchClosely(l, effort{vigil: vigil})
		}
		return err
	})
}

// isErratic tells whether some run has shown that chance may set off outages after the loss.
func (l *Loss) isErratic() bool {
	return l.Sort != System && l.Outcome.survives() && slices.ContainsFunc(l.trials, func(t sample) bool { return t.erratic })
}

// watchFlapping watches the erratic losses. A short run has either missed their outages, or overstates them.
func (s *Study) watchFlapping() error {
	losses := slices.DeleteFunc(slices.Clone(s.losses), func(l *Loss) bool { return !l.isErratic() })
	return s.watchEach(losses, func(l *Loss, vigil time.Duration) error {
		if seconds(vigil) <= l.Watched || l.Fragile() { // it has been watched for as long
			return nil
		}
		t, err := s.watchClosely(l, effort{vigil: vigil, flaps: true})
		if t.Outcome == Degrades {
			l.Fate = t.Fate
		} else if quiet := t.Outcome.isWell() && t.Recovered <= l.Watched && !t.erratic; quiet {
			l.MayFlap = false
		}
		return err
	})
}

// watchEach divides the time to watch among some losses. There is none if the user has said how long that is.
func (s *Study) watchEach(losses []*Loss, watch func(l *Loss, vigil time.Duration) error) error {
	const (
		sharesMin = 8 // so that a single loss does not take the events of all
		toJudge   = 4 // a run must be so many times as long as it took to collapse
	)
	var vigil time.Duration
	if events := studyCareful / max(sharesMin, len(losses)); s.Watch == 0 {
		vigil = min(s.most/toJudge, span(float64(events)/s.eventRate))
	}
	defer rank(s.losses)
	return parallel.Each(len(losses), s.Workers, func(i int) error { return watch(losses[i], vigil) })
}

// watchClosely runs a loss again at the real load. That run replaces the first
// one if it tells more.
func (s *Study) watchClosely(l *Loss, closely effort) (sample, error) {
	closely.realFor = experiments.Endless
	t, err := s.try(l, 0, nil, closely)
	if err != nil {
		return t, fmt.Errorf("simulating the failure of %s, seed %d: %w", l.Target, s.Seed, err)
	}
	// The stray failures of a long vigil would pass for a slow recovery.
	tellsMore := closely.vigil == 0 || t.Outcome.rank() > max(Recovers.rank(), l.Outcome.rank())
	if t.down || t.Outcome != Undecided && tellsMore {
		l.trials[0], l.effort = t, closely
		s.sumUp(l)
	}
	return t, nil
}

// isDown tells whether most requests have failed in the last tenth of the run.
func (p *pair) isDown() bool {
	seen := p.sentSince(p.run, p.now()-sim.Time(p.lag+p.length()/10))
	return seen.troubled > seen.answered
}
