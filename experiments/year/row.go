package year

import (
	"math"
	"slices"
	"time"

	"nines/experiments"
	"nines/sim"
)

// sort says which incidents belong to a row. The zero value is the time without any fault.
type sort struct {
	first, second *risk              // second is nil if first is alone
	along         *experiments.Fault // came along with first by chance
	many          bool               // three or more incidents meet
}

func (k sort) alone() bool { return k.first != nil && k.second == nil }

func (k sort) String() string {
	switch {
	case k.many:
		return "three or more at once"
	case k.first == nil:
		return "without any fault"
	case k.second == k.first:
		return k.first.Name + ", two at once"
	case k.second != nil:
		return k.first.Name + " and " + k.second.Name + " at once"
	case k.along == k.first.Fault:
		return k.first.Name + ", common cause"
	case k.along != nil:
		return k.first.Name + ", then " + k.along.Name
	}
	return k.first.Name
}

// row is a stratum: the incidents of one sort, of which some are simulated.
type row struct {
	sort
	count, lengths, squares float64 // sums over all its incidents

	waiting  []episode // a random choice of incidents, in random order
	offered  uint64    // from how many it was made
	draws    sim.Stream
	episodes []episode
}

// waitingMax is how many episodes a row can get in one round.
const waitingMax = 2048

func (s *Study) row(k sort) *row {
	if s.bySort[k] == nil {
		s.bySort[k] = &row{sort: k, draws: s.key("year.choice", k.String()).At(0, 0)}
		s.rows = append(s.rows, s.bySort[k])
	}
	return s.bySort[k]
}

// offer counts an incident, and may keep it for an episode (reservoir sampling).
func (r *row) offer(incidents []incident, length float64) {
	r.count, r.lengths, r.squares = r.count+1, r.lengths+length, r.squares+float64(length*length)
	r.offered++
	place := r.draws.Below(r.offered)
	if n := len(r.waiting); n < waitingMax {
		r.waiting = append(r.waiting, episode{})
		r.waiting[n] = r.waiting[place]
	}
	if place < waitingMax {
		r.waiting[place] = episode{incidents: slices.Clone(incidents), length: length}
	}
}

// take moves up to n waiting episodes to those of the row, and returns them.
func (s *Study) take(r *row, n int) []episode {
	if r.sort == (sort{}) {
		r.waiting = make([]episode, n)
	}
	n = min(n, len(r.waiting))
	first := uint64(s.key("year.replication", r.String())) >> 24
	doubted := r.alone() && !slices.ContainsFunc(r.episodes, func(e episode) bool { return e.lasted })
	settle := s.settle(r)
	for _, e := range r.waiting[:n] {
		e.doubted, e.settle = doubted, settle
		e.replication = first + uint64(len(r.episodes))
		if r.alone() && r.first.Target.Each { // machines take turns, so that none is overlooked
			for i, b := range e.incidents[0].blows {
				e.incidents[0].blows[i].Turn = (b.Turn + int64(e.replication)) % r.first.turns
			}
		}
		r.episodes = append(r.episodes, e)
	}
	r.waiting = r.waiting[n:]
	r.offered = uint64(len(r.waiting))
	return r.episodes[len(r.episodes)-n:]
}

// settle returns how late the incidents of a row can begin to do harm. Behind a cache, two faults
// may do that late although each alone does none. Only episodes that are long enough can show it.
func (s *Study) settle(r *row) (d time.Duration) {
	needed := 6
	if r.alone() {
		needed = 3
	}
	for _, e := range r.episodes {
		if d = max(d, 2*e.woke); e.length >= s.patience.Seconds() {
			needed--
		}
	}
	if needed > 0 {
		return s.patience
	}
	return min(d, s.patience)
}

// perYear returns how many incidents of the row a year has.
func (s *Study) perYear(r *row) float64 {
	switch k := r.first; {
	case r.alone():
		return float64(k.perYear * (r.count / float64(k.drawn)) * (1 - float64(k.skipped)/float64(max(1, k.due))))
	case r.sort == sort{}:
		return 1
	}
	return r.count / (s.calendar.now / seconds)
}

// length returns the mean length of the row's incidents. Draws from a long tail fall short of
// their mean, so what they lack is added.
func (r *row) length() float64 {
	mean := r.lengths / max(1, r.count)
	if k := r.first; r.alone() && r.along == nil && k.longTail {
		mean += k.Mend.Mean()/1e9 - k.repairs/float64(k.drawn)
	}
	return mean
}

// fit is a line through the bad seconds of a row's episodes, over their lengths.
type fit struct {
	mean   float64   // of all incidents of the row
	slope  float64   // the share of requests that fail while it lasts
	errors []float64 // what each episode adds to the error of mean
}

func (r *row) fit() (f fit) {
	n, length := float64(len(r.episodes)), r.length()
	var x, y, xx, xy float64
	for _, e := range r.episodes {
		d := e.length - length
		x, y, xx, xy = x+d, y+e.bad, xx+float64(d*d), xy+float64(d*e.bad)
	}
	line := func(n, x, y, xx, xy float64) (mean, slope float64) {
		if spread := xx - float64(x*x)/n; n > 1 && spread > 1e-3*n {
			slope = max(-2, min((xy-float64(x*y)/n)/spread, 2))
		}
		return (y - float64(slope*x)) / max(1, n), slope
	}
	f.mean, f.slope = line(n, x, y, xx, xy)
	for _, e := range r.episodes { // the jackknife
		d := e.length - length
		without, _ := line(n-1, x-d, y-e.bad, xx-float64(d*d), xy-float64(d*e.bad))
		f.errors = append(f.errors, f.mean-without)
	}
	return f
}

// sum is an estimate of bad minutes a year, with the moments of its error. Rows are
// independent, so their sums add up.
type sum struct {
	value, variance, third float64
	doubt                  float64 // variance² / degrees of freedom (Satterthwaite)
}

func (a sum) plus(b sum) sum {
	return sum{a.value + b.value, a.variance + b.variance, a.third + b.third, a.doubt + b.doubt}
}

// estimate returns the bad minutes of a row, and the part of their variance that is the calendar's.
func (s *Study) estimate(r *row) (t sum, calendar float64) {
	f, scale := r.fit(), s.perYear(r)/60
	t.value = float64(scale * f.mean)
	for _, e := range f.errors {
		e *= scale
		t.variance, t.third = t.variance+float64(e*e), t.third+float64(e*e*e)
	}
	// The cost may depend on which machines fail together, and a few episodes may agree by chance.
	// So the variance allows for one more episode that costs nothing.
	if r.along != nil || r.many || r.second != nil {
		one := t.value / float64(len(r.episodes)+1)
		t.variance += float64(one * one)
	}
	t.doubt = t.variance * t.variance / max(1, float64(len(r.episodes)-2))
	if r.count > 0 {
		length, random := r.lengths/r.count, 1.0
		if r.alone() {
			random -= r.count / float64(r.first.drawn)
		}
		spread := max(0, r.squares/r.count-float64(length*length))
		calendar = scale * scale * (float64(f.slope*f.slope*spread) + float64(random*f.mean*f.mean)) / r.count
	}
	t.variance += calendar
	return t, calendar
}

// stake returns how many minutes a year the incidents of a row are in force.
func (s *Study) stake(r *row) float64 {
	return s.perYear(r) * (r.length() + min(s.step.Seconds(), 60)) / 60
}

// untried returns the bad minutes that a row with few episodes may hide. Often a fault does harm
// only if it hits the leader, and the first episodes may all miss it. Or it is so short that
// hardly any request has met it. Or its rare long repairs have not come up.
func (s *Study) untried(r *row) float64 {
	const fewMeetings, fewRequests = 16, 20
	n := float64(len(r.episodes))
	if r.alone() && n < r.first.variety || n < fewMeetings && (r.many || r.second != nil) {
		t, _ := s.estimate(r)
		return max(0, s.stake(r)-t.value) * 3 / (n + 3)
	}
	if met := float64(n * s.rate * r.length()); r.alone() && met < fewRequests {
		return s.perYear(r) * r.length() / 60 / max(1, met/3)
	}
	if slices.ContainsFunc(r.episodes, func(e episode) bool { return e.length >= 0.99*r.length() }) {
		return 0
	}
	return float64(s.stake(r) * max(0, 1-math.Abs(r.fit().slope)))
}

// unseen returns the bad minutes a year that collapses could cost which no episode has shown.
// Their chance is below 3/n at a confidence of 95% (the rule of three).
func (s *Study) unseen(r *row) float64 {
	if r.sort == (sort{}) || slices.ContainsFunc(r.episodes, func(e episode) bool { return e.rescued }) {
		return 0
	}
	lasts := s.Rescue.Minutes()
	for i := range s.scenario.Faults {
		if f := &s.scenario.Faults[i]; r.alone() && f.Follows == r.first.Name && isRescue(f) && f.Wait != nil {
			lasts = f.Wait.Mean() / 60e9
		}
	}
	return float64(s.perYear(r) * math.Min(1, 3/float64(len(r.episodes))) * lasts)
}
