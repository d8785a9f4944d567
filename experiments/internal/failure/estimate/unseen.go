package estimate

import (
	"cmp"
	"math"
	"time"

	"nines/experiments/internal/failure/ledger"
	"nines/experiments/internal/failure/modes"
	"nines/experiments/internal/failure/trial"
	"nines/sim/dist"
)

// Samples of the time without faults. Each has hundreds of requests, so they differ less than others.
const (
	enoughCalm = 3
	calmPerDay = 6 // if no request fails even at the peak
)

// CalmNeeded returns how many samples the time without faults needs to meet each of its states.
func (t *Table) CalmNeeded() int {
	f, n := &t.Facts, 1
	if f.SitesMatter {
		n = samplesPerSite * f.Sites
	}
	switch {
	case !f.Daily || f.WholeDays:
		return n
	case f.PeakShare > 0:
		return max(n, samplesPerDay)
	}
	return max(n, calmPerDay)
}

// boundCalm is fewTrials for the time without faults.
func (t *Table) boundCalm(l *Line) (below, above float64) {
	n := len(l.points)
	l.Needed = t.CalmNeeded()
	if n < l.Needed {
		above = float64(max(0, Minutes-l.Minutes) * UnseenIn(float64(n)))
	}
	if l.Minutes != 0 && n < enoughCalm {
		l.Needed = max(l.Needed, enoughCalm)
		return l.Minutes, max(above, l.Minutes)
	}
	return 0, above
}

// erraticCalm doubts the whole year if kinds often report a near miss without any fault. Samples begin
// healthy, and are far shorter than the outages of an erratic state.
func (l *Line) erraticCalm() ledger.Doubt {
	const often = 0.1 // of the samples; in fewer, near misses are too rare to come in a row
	if l.Mean(func(s *Sample) float64 { return oneIf(s.Erratic) }) <= often {
		return ledger.Doubt{}
	}
	return ledger.Doubt{More: Minutes, Why: ledger.WhyErratic, Wants: ledger.Never}
}

// tippingCalm doubts the whole year if a chance burst can make the healthy system collapse, or if that was too
// costly to find out. No repair would end such a collapse.
func (l *Line) tippingCalm() ledger.Doubt {
	own, count := l.Provocation()
	if count == 0 || own.Outcome != trial.Tips && own.Outcome != trial.Unprovoked {
		return ledger.Doubt{}
	}
	first := &l.Stresses[0]
	return ledger.Doubt{More: Minutes, Why: own.Why(), Wants: cmp.Or(first.Provocation.Wants, first.Yield.Wants, ledger.Never)}
}

// unvisited returns what a state without faults may cost that is known to be bad, but has not come
// up among the samples: the peak of the day, or the place to which a fault has sent a leader.
func (t *Table) unvisited() float64 {
	var share float64
	calm, shares := t.calm(), make(map[string]float64) // by the sites of the leaders
	if t.Facts.Daily && !calm.Any(func(s *Sample) bool { return s.Yield.Seconds > 0 }) {
		share = t.Facts.PeakShare
	}
	for i := range calm.Samples {
		s := &calm.Samples[i]
		shares[s.Leaders] = max(shares[s.Leaders], s.Yield.Seconds/modes.Year)
	}
	for _, r := range t.Rows {
		for i := range r.Samples {
			s := &r.Samples[i]
			if usual, visited := shares[s.Stranded]; s.Stranded != "" && !visited {
				share = 1
			} else if s.Stranded != "" && usual < s.StrandedShare/2 { // so it was a collapse
				return Minutes
			}
		}
	}
	return float64(share * Minutes * UnseenIn(float64(len(calm.Samples))))
}

// ProvocationsNeeded returns how many a mode must pass: one, unless chance chooses the parts that it hits.
func (r *Row) ProvocationsNeeded() int {
	if _, parts := r.Ways(); parts > 1 {
		return int(min(samplesPerWay*parts, drawnTargets))
	}
	return 1
}

// needsNoProvocation tells whether all requests fail in a mode anyway.
func (l *Line) needsNoProvocation() bool {
	_, count := l.Provocation()
	return count == 0 && l.Class != nil && l.Share >= whole
}

// recovers tells whether the state of a mode has recovered from all its provocations.
func (l *Line) recovers() bool {
	worst, _ := l.Provocation()
	return worst.Outcome == trial.Recovers || l.needsNoProvocation()
}

// unprovokedShare returns the share of a mode's incidents whose state may differ from all that were provoked.
func (l *Line) unprovokedShare() float64 {
	_, count := l.Provocation()
	if count >= l.ProvocationsNeeded() || l.needsNoProvocation() {
		return 0
	}
	return UnseenIn(float64(count))
}

// rescue returns how long a collapse after an incident of a mode lasts.
func (t *Table) rescue(l *Line) time.Duration {
	if l.Alone() && len(l.Samples) > 0 {
		for _, b := range l.Samples[0].Incidents[0].Blows {
			if modes.IsRescue(b.Fault) && b.Fault.Wait != nil {
				return time.Duration(dist.Saturate(b.Fault.Wait.Mean()))
			}
		}
	}
	return t.Rescue
}

// Unexplored returns what a meeting may cost that has done no lasting harm so far, while some choices
// of its targets may not have come up. Of many machines, only a few pairs hold all copies of a key.
func (t *Table) Unexplored(l *Line) float64 {
	n := len(l.points)
	if l.Class != nil || l.Calm() || n < max(1, l.Needed) || math.Abs(l.fit.mean) > (1-whole)*l.Often.Length {
		return 0
	}
	ways, _ := l.Ways()
	return float64(oneIf(float64(n) < samplesPerWay*ways*float64(t.Facts.Sites)) * l.minutes(l.Often.Length) * UnseenIn(float64(n)))
}
