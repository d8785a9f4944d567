package spof

import (
	"fmt"
	"slices"
	"time"

	"nines/experiments"
	"nines/experiments/internal/platform/parallel"
	"nines/sim"
)

// This file runs soak tests: long runs at the full load, which show whether chance alone triggers an
// outage. A Loss is the permanent failure of one machine, system, site or region. A sample is the
// result of one of its runs, and Watched is how long it was observed. It is Fragile if a stress test
// after it caused an overload collapse. Outcomes rank from best to worst; Degrades means that some
// requests keep failing.

// Flapping returns the failures after which a health check or circuit breaker may trip by chance, and
// cause intermittent outages.
func (r *Result) Flapping() []*Loss {
	return slices.DeleteFunc(slices.Clone(r.Losses), func(l *Loss) bool { return !l.MayFlap })
}

// soakFragile soak-tests the failures whose stress test ended in a collapse, because a random burst may
// trigger the same collapse. If the risk ends when pods are replaced, an ordinary run at the full load is
// enough.
func (s *Study) soakFragile(losses []*Loss) error {
	return s.soakEach(losses, func(l *Loss, soakTime time.Duration) (err error) {
		if l.Collapse.UntilReplaced {
			soakTime = 0
		}
		if soakTime > 0 || l.samples[0].reducedLoad {
			_, err = s.rerunAtFullLoad(l, effort{soakTime: soakTime})
		}
		return err
	})
}

// isErratic reports whether some run found that random events, such as a failed liveness probe, may
// trigger later outages.
func (l *Loss) isErratic() bool {
	return l.Sort != System && l.Outcome.avoidsOutage() && slices.ContainsFunc(l.samples, func(t sample) bool { return t.erratic })
}

// soakFlapping soak-tests the erratic failures. A short run either misses their intermittent outages or
// overstates them.
func (s *Study) soakFlapping() error {
	losses := slices.DeleteFunc(slices.Clone(s.losses), func(l *Loss) bool { return !l.isErratic() })
	return s.soakEach(losses, func(l *Loss, soakTime time.Duration) error {
		if seconds(soakTime) <= l.Watched || l.Fragile() { // already observed for that long
			return nil
		}
		t, err := s.rerunAtFullLoad(l, effort{soakTime: soakTime, flaps: true}) // flaps: expect errors in bursts
		if t.Outcome == Degrades {
			l.Fate = t.Fate
		} else if quiet := t.Outcome.endsHealthy() && t.Recovered <= l.Watched && !t.erratic; quiet { // Recovered: seconds until recovery
			l.MayFlap = false
		}
		return err
	})
}

// soakEach calls test for each failure in parallel, with an equal share of the soak time, and then ranks
// all failures again. The soak time is 0 if the user has set the observation time.
func (s *Study) soakEach(losses []*Loss, test func(l *Loss, soakTime time.Duration) error) error {
	const (
		sharesMin = 8 // so that a single loss does not take the events of all
		toJudge   = 4 // leaves three quarters of the longest run to confirm a late collapse
	)
	var soakTime time.Duration
	// The soak tests share studyEventsCareful, a limit in simulated events.
	if events := studyEventsCareful / max(sharesMin, len(losses)); s.Watch == 0 {
		soakTime = min(s.maxLength/toJudge, fromSeconds(float64(events)/s.eventRate))
	}
	defer rank(s.losses)
	return parallel.Each(len(losses), s.Workers, func(i int) error { return test(losses[i], soakTime) })
}

// rerunAtFullLoad repeats the first run of a failure entirely at the full load. The new run replaces the
// first if it is more informative.
func (s *Study) rerunAtFullLoad(l *Loss, settings effort) (sample, error) {
	settings.fullLoadFor = experiments.Endless
	t, err := s.runFailure(l, firstRun, nil, settings)
	if err != nil {
		return t, fmt.Errorf("simulating the failure of %s, seed %d: %w", l.Target, s.Seed, err)
	}
	// A soak test counts only if it finds lasting errors: its stray errors would look like a slow recovery.
	tellsMore := settings.soakTime == 0 || t.Outcome.rank() > max(Recovers.rank(), l.Outcome.rank())
	replacesFirst := t.endedFailing || t.Outcome != Undecided && tellsMore // endedFailing: undecided, with most requests failing at the end
	if replacesFirst {
		l.samples[0], l.effort = t, settings
		s.sumUp(l)
	}
	return t, nil
}

// isDown tells whether most requests have failed in the last tenth of the run.
func (p *pairedRun) isDown() bool {
	seen := p.sentSince(p.run, p.now()-sim.Time(p.deadline+p.recentSpan()))
	return seen.failedOrOverdue > seen.answered
}
