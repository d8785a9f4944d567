package estimate

import (
	"cmp"
	"math"
	"time"

	"nines/experiments/internal/failure/ledger"
	"nines/experiments/internal/failure/modes"
	"nines/experiments/internal/failure/steady"
	"nines/experiments/internal/failure/trial"
	"nines/experiments/stats"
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

// boundCalm bounds the failures without a fault that the samples have missed.
func (t *Table) boundCalm(l *Line) {
	n := len(l.points)
	if l.Needed = t.CalmNeeded(); n < l.Needed {
		l.Above = float64(max(0, Minutes-l.Minutes) * UnseenIn(float64(n)))
	}
	if l.Minutes != 0 && n < enoughCalm {
		l.Needed, l.Above, l.Below = max(l.Needed, enoughCalm), max(l.Above, l.Minutes), l.Minutes
	}
	var sampled float64
	for i := range l.points {
		sampled += l.points[i].Sampled
	}
	if l.Minutes != 0 { // a few failures tell their own variance poorly
		l.Unsampled = Minutes * UnseenIn(sampled)
	}
	// Samples begin healthy, and are far shorter than the outages of an erratic state.
	const often = 0.1 // of the samples; in fewer, near misses are too rare to come in a row
	if l.Mean(func(s *Sample) float64 { return oneIf(s.Erratic) }) > often {
		l.Unknown.Add(ledger.Doubt{More: Minutes, Why: ledger.WhyErratic, Wants: ledger.Never})
	}
	l.Unseen = max(Minutes*UnseenIn(sampled), t.unvisited())
	l.unseenMax, l.Lacking = l.Unseen, []float64{0}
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

// boundCollapses charges a mode for those that its samples may have missed, unless both the healthy
// system and the mode's own state have recovered from provocation.
func (t *Table) boundCollapses(l *Line) {
	own, count := l.Provocation()
	healthy, _ := t.calm().Provocation()
	n, rescue := float64(len(l.points)), l.minutes(t.rescue(l).Seconds())
	switch {
	case l.Calm() && count == 0:
		l.Unprovoked = Minutes
	case l.Calm() && (own.Outcome == trial.Tips || own.Outcome == trial.Unprovoked):
		l.Unknown.Add(ledger.Doubt{More: Minutes, Why: own.Why(), Wants: cmp.Or(l.Stresses[0].Provocation.Wants, l.Stresses[0].Yield.Wants, ledger.Never)})
	case l.Calm():
	case n == 0:
		l.Unprovoked = rescue
	default:
		doubted := oneIf(count < l.ProvocationsNeeded()) * UnseenIn(float64(count))
		if outage := l.Class != nil && l.Share >= whole; outage && count == 0 { // there is nothing to provoke
			doubted, own.Outcome = 0, trial.Recovers
		}
		if l.LeastLoad() == steady.Thin {
			unwatched := min(l.lasting()+l.mean(func(p *point) float64 { return p.Thinned }), l.Often.Exposure)
			l.Unprovoked = float64(doubted * l.minutes(max(0, unwatched-math.Abs(l.fit.mean))))
		}
		if healthy.Outcome != trial.Recovers || own.Outcome != trial.Recovers {
			doubted = 1
		}
		if !l.Any(func(s *Sample) bool { return s.Rescued }) { // or else the estimate has them
			l.Unseen = float64(doubted * rescue * UnseenIn(n))
		}
		l.Unseen = max(l.Unseen, t.Unexplored(l))
		l.unseenMax = l.Unseen / UnseenIn(n) * -dist.Log(1-stats.Confidence) / n
	}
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
