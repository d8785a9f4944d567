package year

import (
	"math"
	"slices"

	"nines/experiments/internal/verdicts/judge"
	"nines/experiments/stats"
	"nines/sim/dist"
)

// What episodes have not shown is bounded here. All results are bad minutes a year.

// exposure returns for how long the incidents of a row can do harm.
func (s *Study) exposure(r *row) float64 {
	length := r.length()
	if r.calm() {
		return Minutes
	} else if r.meeting() || r.along != nil { // harm may go on after the overlap, until the last fault is over
		length = r.exposures / r.count
	}
	for _, k := range []*risk{r.first, r.second} {
		if k != nil {
			length += k.restore
		}
	}
	return s.perYear(r) * (length + min(s.shortest.Seconds(), 60)) / 60
}

// learn lets the episodes of a row guess their unknown time from the deeper ones. That moves
// the estimate, but not its bounds.
func (r *row) learn() {
	deepest := r.deepest()
	for i := range r.episodes {
		if e := &r.episodes[i]; r.alone() {
			e.extend(e.models(deepest))
			guess := float64(e.more * max(0, min(r.turnedBad/max(r.revealed, 1e-9), 1)))
			e.bad, e.guess = e.bad+(guess-e.guess), guess
		}
	}
}

// reveal notes what an episode has shown when it was simulated again.
func (r *row) reveal(before, after *outcome) {
	if seen := before.more - after.more; seen > 0 {
		r.revealed, r.turnedBad = r.revealed+seen, r.turnedBad+(after.bad-after.extended)-(before.bad-before.extended-before.guess)
	}
}

// doubtOf returns the bad seconds that an episode may have more or less than it has counted.
func (s *Study) doubtOf(e *episode, known catchUps) doubt {
	d := e.doubt
	d.more, d.less = d.more-e.guess, d.less+e.guess
	if longer, _ := known.harm(e); longer > 0 || e.extended > 0 {
		d.add(doubt{more: max(0, longer-e.extended), less: e.extended, why: backlogWhy, wants: s.workOf(span(2 * e.backlog.unfilled))})
	}
	return d
}

// unknown returns what the time that was not awaited may add to a row, or take from it. All of
// that time counts as bad, or as good. largest is the doubt of the episode with the most.
func (s *Study) unknown(r *row) (more, less float64, largest doubt) {
	known := r.catchUps()
	for i := range r.episodes {
		d := s.doubtOf(&r.episodes[i], known)
		if more, less = more+d.more, less+d.less; d.more+d.less > largest.more+largest.less {
			largest = d
		}
	}
	scale := s.perYear(r) / 60 / float64(max(1, len(r.episodes)))
	return float64(more * scale), float64(less * scale), largest
}

// variety returns how many episodes a row needs to meet each way in which its faults can strike.
func (s *Study) variety(r *row) float64 {
	n := 16.0
	switch {
	case r.calm():
		n = s.places
	case r.alone():
		n = max(5, r.first.variety, s.places)
		if !r.first.Target.Each && s.moves(r.first) {
			n = max(n, float64(4*len(s.candidates)))
		}
	}
	if s.day > 0 && !(r.calm() && s.lags) {
		n = max(n, 24)
	}
	return n
}

// untried returns what a row with few episodes may hide. Often a fault does harm only if it hits
// the leader, or at the peak of the day, and the first episodes may all miss that. Or it is so
// short that hardly any request has met it. The only machine of a system may carry the whole cost,
// and one or two of its faults may be short by chance, so the row needs three rounds of its targets.
func (s *Study) untried(r *row) float64 {
	const fewRequests = 20
	n := float64(len(r.episodes))
	hasSole := r.alone() && slices.ContainsFunc(r.first.parts, func(p part) bool { return p.size == 1 })
	if n < s.variety(r) || hasSole && n < 3*r.first.variety {
		t, _ := s.estimate(r)
		return float64(max(0, s.exposure(r)-t.value) * unseenIn(n))
	}
	if met := float64(n * s.rate * r.length()); r.alone() && met < fewRequests {
		return max(float64(s.perYear(r)*r.length()/60*unseenIn(met)), s.unsampled(r))
	}
	return s.unsampled(r)
}

// beyond returns what the incidents of a row may cost that are longer than any of its episodes.
// That time counts as bad, unless the longest episode has shown that nothing changes any more.
func (s *Study) beyond(r *row) float64 {
	if r.calm() || len(r.episodes) == 0 {
		return 0
	}
	shortest, longest := &r.episodes[0], &r.episodes[0]
	for i := range r.episodes {
		if e := &r.episodes[i]; e.length > longest.length {
			longest = e
		} else if e.length < shortest.length {
			shortest = e
		}
	}
	if longest.settled && (longest.length >= r.length() || longest.length > 1.1*shortest.length) {
		return 0
	}
	var excess float64
	for i := range r.waiting {
		excess += max(0, r.waiting[i].length-longest.length) / float64(len(r.waiting))
	}
	excess = max(excess, r.length()-longest.length)
	return float64(s.perYear(r) * excess / 60 * max(0, 1-r.fit().slope))
}

// unseenIn bounds the chance of what so many trials have not shown.
func unseenIn(trials float64) float64 { return judge.Unseen(dist.Saturate(trials), stats.Confidence) }

// unsampled returns what requests may cost that fail in skipped time, more rarely than its samples
// can tell.
func (s *Study) unsampled(r *row) float64 {
	var good, sampled float64
	for i := range r.episodes {
		e := &r.episodes[i]
		good, sampled = good+max(0, e.skipped-math.Abs(e.bad)), sampled+e.sampled
	}
	if good == 0 || r.calm() {
		return 0
	}
	return float64(s.perYear(r) * good / float64(len(r.episodes)) / 60 * unseenIn(sampled))
}

// unseen returns what could happen although no episode has shown any sign of it: a collapse, or
// requests that fail without any fault.
func (s *Study) unseen(r *row) float64 {
	if r.calm() {
		var sampled float64
		for i := range r.episodes {
			sampled += r.episodes[i].sampled
		}
		return max(Minutes*unseenIn(sampled), s.unvisited(r))
	}
	if slices.ContainsFunc(r.episodes, func(e episode) bool { return e.rescued }) {
		return 0
	}
	lasts := s.Rescue.Minutes()
	for i := range s.scenario.Faults {
		if f := &s.scenario.Faults[i]; r.alone() && f.Follows == r.first.Name && isRescue(f) && f.Wait != nil {
			lasts = f.Wait.Mean() / 60e9
		}
	}
	return max(float64(s.perYear(r)*unseenIn(float64(len(r.episodes)))*lasts), s.unexplored(r))
}

// unexplored returns what a meeting may cost that has done no lasting harm so far, while some choices
// of its targets may not have come up. Of many machines, only a few pairs hold all copies of a key.
func (s *Study) unexplored(r *row) float64 {
	n := float64(len(r.episodes))
	if !r.meeting() || n == 0 || n >= 3*s.ways(r) || math.Abs(r.fit().mean) > r.length()/100 {
		return 0
	}
	return float64(s.perYear(r) * r.length() / 60 * unseenIn(n))
}

// unvisited returns what a state without faults may cost that is known to be bad, but has not come
// up among the calm episodes: the peak of the day, or the place to which a fault has sent a leader.
func (s *Study) unvisited(calm *row) float64 {
	var share float64
	if s.day > 0 && !slices.ContainsFunc(calm.episodes, func(e episode) bool { return e.bad > 0 }) {
		share = s.normal.share()
	}
	shares := calm.shares()
	for _, r := range s.rows {
		for i := range r.episodes {
			e := &r.episodes[i]
			if usual, visited := shares[e.stranded]; e.stranded != "" && !visited {
				share = 1
			} else if e.stranded != "" && usual < e.strandedShare/2 { // so it was a collapse
				return Minutes
			}
		}
	}
	return float64(share * Minutes * unseenIn(float64(len(calm.episodes))))
}

// shares returns the most that have failed in the calm episodes, by the sites of the leaders.
func (r *row) shares() map[string]float64 {
	shares := make(map[string]float64)
	for i := range r.episodes {
		e := &r.episodes[i]
		shares[e.began] = max(shares[e.began], e.bad/seconds)
	}
	return shares
}

// totals are the rows together.
type totals struct {
	sum
	more, less float64 // that time which was not awaited or sampled may add or take away
	untried    float64 // of rows that have some episodes; these are unlikely to hide all at once
	unseen     float64
	calm       bool  // that is of the time without faults
	why        cause // of the row with the most that was not awaited
	wants      int64
}

// totals adds up some rows, or else all. If no row has shown something, at most three cases of
// it were to be expected in all of them together. So the worst row bounds what was never seen.
func (s *Study) totals(rows ...*row) (t totals) {
	if rows == nil {
		rows = s.rows
	}
	var most, allLacking float64
	for _, r := range rows {
		one, _ := s.estimate(r)
		more, less, largest := s.unknown(r)
		if more+less > most {
			most, t.why, t.wants = more+less, largest.why, largest.wants
		}
		lacking := s.beyond(r) // for want of episodes
		if untried := s.untried(r); len(r.episodes) == 0 {
			lacking += untried
		} else {
			t.untried = math.Sqrt(float64(t.untried*t.untried) + float64(untried*untried))
		}
		if len(r.episodes) < 3 && !r.calm() { // too few to tell their own error
			less = max(less, one.value)
			if r.meeting() { // with one degree of freedom, Student's interval would be many times the exposure
				less, t.untried = max(less, -one.value), math.Sqrt(float64(t.untried*t.untried)+float64(one.value*one.value))
				one = sum{value: one.value}
			}
		}
		t.sum, t.more, t.less, allLacking = t.plus(one), t.more+more+lacking, t.less+less, allLacking+lacking
		if unseen := s.unseen(r); unseen > t.unseen {
			t.unseen, t.calm = unseen, r.calm()
		}
	}
	if allLacking > 10*most { // a small doubt of another sort must not lead the advice
		t.why, t.wants = nil, 0
	}
	return t
}

// bounds returns the interval of the totals.
func (t totals) bounds(confidence float64) Estimate {
	e := t.interval(confidence)
	above := e.High - e.Value
	e.Low, e.High = e.Low-t.less, e.Value+math.Sqrt(float64(above*above)+float64(t.untried*t.untried))+t.more
	return Estimate{e.Value, stats.Round(e.Low), stats.Round(e.High)}
}
