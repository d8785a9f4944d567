package year

import (
	"cmp"
	"math"
	"slices"
	"strings"

	"nines/experiments"
)

// sort says which incidents belong to a row. The zero value is the time without any fault.
type sort struct {
	first, second *risk              // second is nil if first is alone
	along         *experiments.Fault // came along with first by chance
	many          bool               // three or more incidents meet
	band          int                // of the length, the targets or the size; the result adds the bands up
	repeated      *risk              // has three or more of many incidents
	unaccelerated int                // incidents of a meeting that an accelerated calendar has made no likelier
}

func (k sort) alone() bool { return k.first != nil && k.second == nil }

func (k sort) calm() bool { return k == sort{} }

func (k sort) meeting() bool { return k.many || k.second != nil }

// name tells the bands apart, too.
func (k sort) name() string {
	name := k.String() + strings.Repeat("+", k.band) + strings.Repeat("'", k.unaccelerated)
	if k.repeated != nil {
		name += " of " + k.repeated.Name
	}
	return name
}

// size returns how many incidents a meeting has at least.
func (k sort) size() int {
	if k.many {
		return 3 + k.band
	}
	return 2
}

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
	exposures               float64 // the same of the whole length of their last faults

	waiting  []draft // a random choice of incidents; trim puts them in the order of their lots
	room     int     // for so many
	cut      uint64  // no higher lot can be among them
	episodes []episode
	depth    int64 // of further ones
	lingers  bool  // they do

	revealed, turnedBad float64 // unknown seconds that deeper episodes have seen, and the bad ones among them
}

// draft is some incidents that an episode could simulate.
type draft struct {
	incidents []incident
	length    float64 // for which all are in force
}

func (d draft) lot() uint64 { return d.incidents[len(d.incidents)-1].lot }

// waitingMax is how many episodes a row can get in one round.
const waitingMax = 2048

func (s *Study) row(k sort) *row {
	r := s.bySort[k]
	if r == nil {
		r = &row{sort: k, room: waitingMax, cut: math.MaxUint64}
		if k.meeting() { // a sweep holds the rows of all its points
			r.room = max(128, waitingMax/int(s.points))
		}
		s.bySort[k], s.rows = r, append(s.rows, r)
	}
	return r
}

// offer counts an incident, and may keep it for an episode. Its lot decides that, so calendars
// that are nearly the same choose nearly the same incidents.
func (r *row) offer(incidents []incident, length float64) {
	r.count, r.lengths, r.squares = r.count+1, r.lengths+length, r.squares+float64(length*length)
	last := &incidents[len(incidents)-1]
	if r.exposures += last.to - last.from; last.lot < r.cut || len(r.waiting) < r.room {
		if r.waiting = append(r.waiting, draft{slices.Clone(incidents), length}); len(r.waiting) >= 2*r.room {
			r.trim()
		}
	}
}

// trim keeps the waiting incidents with the lowest lots.
func (r *row) trim() {
	slices.SortFunc(r.waiting, func(a, b draft) int { return cmp.Compare(a.lot(), b.lot()) })
	if len(r.waiting) > r.room {
		r.cut = r.waiting[r.room].lot()
		r.waiting = slices.Delete(r.waiting, r.room, len(r.waiting))
	}
}

// number makes an episode number n of its row, which chooses its weather.
func (s *Study) number(r *row, e *episode, n int) {
	e.replication = uint64(s.key("year.replication", r.name()))>>24 + uint64(n)
	if e.hour = s.hourOf(r, n); !r.calm() && (!r.alone() || r.first.planned()) {
		e.hour = e.incidents[0].from
	}
	// Machines take turns, so that none is overlooked.
	if s.byLeader(r.sort) {
		pair := e.incidents[0].blows[:2]
		first := cmp.Or(pair[0].Turn, pair[1].Turn)
		for i, b := range pair {
			if b.Turn != 0 {
				pair[i].Turn = 1 + (b.Turn-first+int64(e.replication))%(r.first.turns-1)
			}
		}
	} else if r.alone() && r.first.Target.Each {
		for i, b := range e.incidents[0].blows {
			e.incidents[0].blows[i].Turn = (b.Turn + int64(e.replication)) % r.first.turns
		}
	}
}

// perYear returns how many incidents of the row a year has.
func (s *Study) perYear(r *row) float64 {
	switch k := r.first; {
	case r.alone():
		return float64(k.perYear * (r.count / float64(k.drawn)) * (1 - float64(k.skipped)/float64(max(1, k.due))))
	case r.calm():
		return 1
	}
	return float64(r.count / (s.calendar.now / seconds) * s.likelihood(r.sort))
}

// length returns the mean length of the row's incidents. Draws from a long tail fall short of
// their mean, so what they lack is added to the longest.
func (r *row) length() float64 {
	mean := r.lengths / max(1, r.count)
	if k := r.first; r.alone() && r.along == nil && k.longTail && r.band == k.longest {
		mean = max(mean/2, mean+float64((k.Mend.Mean()/1e9-k.repairs/float64(k.drawn))*float64(k.drawn))/r.count)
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
			slope = max(-3, min((xy-float64(x*y)/n)/spread, 3))
		}
		return (y - float64(slope*x)) / max(1, n), slope
	}
	f.mean, f.slope = line(n, x, y, xx, xy)
	for _, e := range r.episodes { // the jackknife
		d := e.length - length
		without, _ := line(n-1, x-d, y-e.bad, xx-float64(d*d), xy-float64(d*e.bad))
		f.errors = append(f.errors, f.mean-without)
	}
	if n == 1 && r.alone() && r.first.longTail && r.episodes[0].settled && r.episodes[0].length > 0 {
		f.slope = y / r.episodes[0].length // the longest band may have no second incident
		f.mean = float64(f.slope * length)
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
	if r.along != nil || r.meeting() {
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
