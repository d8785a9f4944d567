package year

import (
	"math"

	"nines/sim/dist"
)

// cost returns about how much work a further episode of a row takes.
func (s *Study) cost(r *row) (work float64) {
	if len(r.episodes) == 0 {
		if work = float64(s.shortEpisode() + s.workOf(s.warmUp)); r.meeting() {
			return 4 * work
		}
		return work
	}
	var count float64
	for _, e := range r.episodes {
		if e.depth <= r.depth {
			work, count = work+float64(e.work-e.lingered), count+1
		}
	}
	return float64(oneIf(s.row(r.sort).lingers)*float64(s.shallow)) + max(1, work/max(1, count), float64(r.episodes[len(r.episodes)-1].work)*max(0, 1-count))
}

// need is what further episodes of a row can gain.
type need struct{ n, cost, variance, hidden, unseen float64 } // the last three as if there were one episode

// weighed returns for how much of the interval some minutes count that were never seen.
func (s *Study) weighed(unseen float64, total totals, budget float64) float64 {
	switch {
	case s.aim == forInterval:
		return 0
	case s.aim == forUnseen:
		return unseen
	case total.value < budget && total.value+total.more+float64(1.3*unseen) > budget:
		return unseen / 2 // for the verdict, a standard error counts twice
	}
	return float64(0.02 * unseen)
}

// needOf also decides whether the next episodes of the row linger.
func (s *Study) needOf(r *row, total totals) need {
	n := float64(len(r.episodes))
	if n == 0 {
		return need{n: 1, cost: s.cost(r), hidden: s.untried(r)}
	}
	t, calendar := s.estimate(r)
	unwitnessed := float64(oneIf(s.canLinger(r)) * s.unwitnessed(r))
	hidden, unseen := s.untried(r)+s.beyond(r)+unwitnessed, s.unseen(r)
	if n < 3 { // too few for a lower bound
		hidden += math.Abs(t.value)
	}
	if r.meeting() { // the next episode may be the first in which the faults meet badly
		exposure := s.exposure(r)
		hidden += max(min(exposure, max(total.value, s.budget())), exposure*dist.Exp(-n/s.ways(r))) / n
	}
	sampling := s.unsampled(r) + unwitnessed
	s.row(r.sort).lingers = s.canLinger(r) && n >= s.variety(r) && sampling > hidden-sampling+s.weighed(unseen, total, s.budget())+math.Sqrt(t.variance)
	// A few episodes make an interval much wider than their variance does.
	return need{n: n, cost: s.cost(r), variance: float64(n * (t.variance - calendar) * (1 + 100/max(1, n*n))), hidden: n * hidden, unseen: n * unseen}
}

// canLinger tells whether longer samples can help a row. Where requests fail without a fault, the
// runs of an episode must stay in step.
func (s *Study) canLinger(r *row) bool { return !r.calm() && !s.fallible && s.mistakes == nil }

// ways returns about in how many ways the faults of a meeting can choose their targets and hours.
func (s *Study) ways(r *row) float64 {
	ways, all := s.places*(1+float64(5*oneIf(s.day > 0))), r.episodes[0].incidents
	for i, in := range all {
		before := float64(in.risk.among(all[:i]))
		ways *= max(1, max(in.risk.variety, float64(in.risk.turns))-before) / (before + 1)
	}
	if r.many {
		ways *= float64(len(s.risks) * len(s.risks))
	}
	return max(ways, 5)
}

// allocate divides work among the rows, piece by piece, to where it takes away the most doubt.
func (s *Study) allocate(work float64) map[*row]int {
	if work <= 0 {
		return nil
	}
	needs := make([]need, len(s.rows))
	total, budget := s.totals(), s.budget()
	for i, r := range s.rows {
		needs[i] = s.needOf(r, total)
	}
	more := make(map[*row]int)
	for work > 0 {
		best, most, capped := -1, 0.0, 0.0
		for i, k := range needs {
			k.hidden += float64(k.n * s.weighed(k.unseen/k.n, total, budget))
			gain := (k.variance + 2*k.hidden*k.hidden/k.n) / (k.n * k.n * k.cost)
			switch r := s.rows[i]; {
			case more[r] >= len(r.waiting) && !r.calm():
			case more[r] >= max(1, 3*len(r.episodes)):
				capped = max(capped, gain)
			case gain > most:
				best, most = i, gain
			}
		}
		if best < 0 || most < capped/100 { // the next round has a better use for the rest
			break
		}
		piece := max(math.Ceil(needs[best].n/50), 3-needs[best].n)
		more[s.rows[best]] += int(dist.Saturate(piece))
		needs[best].n += piece
		work -= float64(piece * needs[best].cost)
	}
	return more
}
