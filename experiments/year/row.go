package year

import (
	"cmp"
	"fmt"
	"math"
	"slices"
	"strings"

	"nines/experiments"
)

// sort says which incidents belong to a row. The zero value is the time without any fault.
type sort struct {
	first, second *risk              // second is nil if first is alone; of many, see Study.rarest
	along         *experiments.Fault // see incident.along; nil in a meeting
	commons       int                // incidents with a common cause, up to countedMax
	followers     string             // the unlikely faults that followed, sorted
	part          string             // of the targets of a risk, if it has had several blows
	inPart        int                // so many, up to countedMax
	many          bool               // three or more incidents meet
	band          int                // of the length, or of the size if many meet; the result adds the bands up
	repeats       int                // of many incidents, so many are of second, up to countedMax
	unaccelerated int                // incidents of a meeting that an accelerated calendar has made no likelier
}

// countedMax bounds the number of rows. So many failures take the majority of 11 replicas.
const countedMax = 6

func (k sort) alone() bool { return k.first != nil && k.second == nil }

func (k sort) calm() bool { return k == sort{} }

func (k sort) meeting() bool { return k.many || k.second != nil }

// name tells the bands apart, too.
func (k sort) name() string {
	name := k.String() + strings.Repeat("+", k.band) + strings.Repeat("'", k.unaccelerated)
	if k.many && k.second != nil {
		if name += " of " + k.first.Name; k.first != k.second || k.repeats != k.size() {
			name += fmt.Sprintf(" and %d of %s", k.repeats, k.second.Name)
		}
	}
	if k.followers != "" || k.part != "" || k.commons > 0 && k.meeting() {
		name += fmt.Sprintf(" with %d %q %d %q", k.commons, k.followers, k.inPart, k.part)
	}
	return name
}

// line returns what the sorts have in common that share a line of a result.
func (k sort) line() sort {
	switch {
	case k.many:
		return sort{many: true}
	case k.second != nil:
		return sort{first: k.first, second: k.second}
	}
	return sort{first: k.first, along: k.along}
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

// cause returns the faults that String names.
func (k sort) cause() Cause {
	switch {
	case k.many || k.first == nil:
		return Cause{}
	case k.second == k.first || k.along == k.first.Fault:
		return Cause{Fault: k.first.Name, Twice: true}
	case k.second != nil:
		return Cause{Fault: k.first.Name, With: k.second.Name}
	case k.along != nil:
		return Cause{Fault: k.first.Name, With: k.along.Name}
	}
	return Cause{Fault: k.first.Name}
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
	if r.alone() && e.incidents[0].rotates() { // machines take turns, so that none is overlooked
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
