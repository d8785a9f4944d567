package callgraph

import (
	"cmp"
	"math"
	"slices"

	"nines/experiments/internal/importer/spans"
)

const (
	runsMax  = 4    // of one visit to one endpoint; more are a loop, and count as one
	timesMax = 1000 // that a scenario takes
	pairsMax = 5_000_000
)

type slot struct {
	use
	nth      int     // among the slots of its endpoint
	counts   []int64 // of the visits that have it
	usual    int64   // its count in the visits that have all slots of its endpoint
	repeated int     // runs with several calls
	lanes    float64 // the sum over these of the mean number of calls under way
	limited  int     // those of them in which a call began after another had ended
	position float64 // the sum of its places among the runs of a visit
}

// pair counts the visits that have two slots.
type pair struct{ both, first, serial int }

// waits tells whether the second slot nearly always begins after the first has ended.
func (p pair) waits() bool { return p.both > 0 && 10*p.serial >= 9*p.both }

// sequence is the work of finding the calls of an endpoint.
type sequence struct {
	policyOf func(*Endpoint) Policy
	runs     [][]run // by visit
	slots    map[*Endpoint][]*slot
	pairs    map[[2]*slot]pair
	votes    map[choice]int
}

// findCalls goes by the visits that succeeded, because a failure cuts the calls short.
func (e *Endpoint) findCalls(needs []need) {
	s := &sequence{policyOf: e.policyOf, slots: map[*Endpoint][]*slot{}, pairs: map[[2]*slot]pair{}, votes: map[choice]int{}}
	known := map[*Endpoint]bool{}
	for _, v := range e.visits {
		if !v.failed {
			s.runs = append(s.runs, s.runsOf(v))
			for _, c := range v.calls {
				known[c.to.endpoint.Whole()] = true
			}
		}
	}
	for _, v := range e.visits {
		if v.failed && slices.ContainsFunc(v.calls, func(c call) bool { return !known[c.to.endpoint.Whole()] }) {
			s.runs = append(s.runs, s.runsOf(v))
		}
	}
	s.assign()
	var stage []*slot
	order := s.ordered()
	for i, next := range order {
		policy := e.policyOf(next.to)
		together := !policy.Detached && s.continues(stage, order[i:])
		if !together {
			stage = nil
		}
		if !policy.Detached {
			stage = append(stage, next)
		}
		e.Calls = append(e.Calls, next.calls(Call{To: next.to, Together: together, Policy: policy, slot: next}, len(s.runs))...)
	}
	e.findChoices(order, len(s.runs), needs)
}

// assign gives each run its slot. An endpoint has as many slots as visits have runs to it.
func (s *sequence) assign() {
	most := s.mostRuns()
	for to, n := range most {
		for nth := range n {
			s.slots[to] = append(s.slots[to], &slot{use: use{to: to}, nth: nth})
		}
	}
	var incomplete []int
	for i, runs := range s.runs {
		runs = joinLoops(runs, most)
		s.runs[i] = runs
		counts := countRuns(runs)
		if slices.ContainsFunc(runs, func(r run) bool { return counts[r.to] < most[r.to] }) {
			incomplete = append(incomplete, i)
		}
		next := map[*Endpoint]int{}
		for j := range runs {
			if r := &runs[j]; counts[r.to] == most[r.to] {
				r.slot, next[r.to] = s.slots[r.to][next[r.to]], next[r.to]+1
				r.slot.usual = cmp.Or(r.slot.usual, r.count)
			}
		}
	}
	s.countPairs()
	for _, i := range incomplete { // for the votes
		s.align(s.runs[i])
	}
	for _, i := range incomplete {
		s.runs[i] = s.align(s.runs[i])
	}
	if incomplete != nil {
		clear(s.pairs)
		s.countPairs()
	}
	for i, runs := range s.runs {
		for j, r := range runs {
			r.slot.visits = append(r.slot.visits, i)
			r.slot.counts, r.slot.position = append(r.slot.counts, r.count), r.slot.position+float64(j)
			if r.count > 1 && r.end > r.start && !r.split {
				r.slot.repeated, r.slot.lanes = r.slot.repeated+1, r.slot.lanes+float64(r.busy)/float64(r.end-r.start)
				if r.last > r.firstEnd+clockStep {
					r.slot.limited++
				}
			}
		}
	}
}

func countRuns(runs []run) map[*Endpoint]int {
	counts := make(map[*Endpoint]int, len(runs))
	for _, r := range runs {
		counts[r.to]++
	}
	return counts
}

// mostRuns returns how many slots each endpoint needs. Endpoints that take turns again and again are a loop.
func (s *sequence) mostRuns() map[*Endpoint]int {
	most := map[*Endpoint]int{}
	for _, runs := range s.runs {
		for to, n := range countRuns(runs) {
			most[to] = max(most[to], n)
		}
	}
	often := 0
	for _, n := range most {
		if n >= 3 {
			often++
		}
	}
	for to, n := range most {
		if n > runsMax || n >= 3 && often > 1 {
			most[to] = 1
		}
	}
	return most
}

// joinLoops moves the turns of a loop behind each other, where the first stands.
func joinLoops(runs []run, most map[*Endpoint]int) []run {
	first, kept := map[*Endpoint]int{}, runs[:0]
	for _, r := range runs {
		if i, again := first[r.to]; again && most[r.to] == 1 {
			kept[i].count += r.count
			continue
		}
		first[r.to], kept = len(kept), append(kept, r)
	}
	return kept
}

func (s *sequence) countPairs() {
	work := 0
	for _, runs := range s.runs {
		work += len(runs) * len(runs)
	}
	for i := 0; i < len(s.runs); i += 1 + work/pairsMax {
		for j, a := range s.runs[i] {
			for _, b := range s.runs[i][j+1:] {
				if a.slot == nil || b.slot == nil {
					continue
				}
				ab, ba := s.pairs[[2]*slot{a.slot, b.slot}], s.pairs[[2]*slot{b.slot, a.slot}]
				ab.both, ba.both, ab.first = ab.both+1, ba.both+1, ab.first+1
				if !overlap(a.start, a.end, b.start, b.end) {
					ab.serial++
				}
				s.pairs[[2]*slot{a.slot, b.slot}], s.pairs[[2]*slot{b.slot, a.slot}] = ab, ba
			}
		}
	}
}

// ordered puts next the slot that the fewest of the others usually precede. Of the slots of
// different branches, one that overlaps the last comes first.
func (s *sequence) ordered() (order []*slot) {
	var left []*slot
	for _, slots := range s.slots {
		left = append(left, slots...)
	}
	precede := map[*slot]int{}
	for between, p := range s.pairs {
		if 2*p.first > p.both {
			precede[between[1]]++
		}
	}
	place := func(a *slot) float64 { return a.position / float64(len(a.counts)) }
	beside := func(a *slot) bool { return s.overlaps(order[max(0, len(order)-1):], a) }
	for len(left) > 0 {
		next := slices.MinFunc(left, func(a, b *slot) int {
			return cmp.Or(cmp.Compare(precede[a], precede[b]), spans.CompareBool(beside(b), beside(a)), cmp.Compare(place(a), place(b)),
				cmp.Compare(a.to.System.Name, b.to.System.Name), cmp.Compare(a.to.Name, b.to.Name), cmp.Compare(a.nth, b.nth))
		})
		order, left = append(order, next), slices.DeleteFunc(left, func(a *slot) bool { return a == next })
		for _, a := range left {
			if p := s.pairs[[2]*slot{next, a}]; 2*p.first > p.both {
				precede[a]--
			}
		}
	}
	return order
}

// continues tells whether the first of some slots belongs to a stage. One of another branch does if the stage goes on after it.
func (s *sequence) continues(stage, rest []*slot) bool {
	for i, next := range rest {
		if slices.ContainsFunc(stage, func(member *slot) bool { return s.pairs[[2]*slot{member, next}].both > 0 }) {
			return s.overlaps(slices.Concat(stage, rest[:i]), next)
		}
	}
	return false
}

// overlaps tells whether a slot begins with those of a stage. It does not if it nearly always waits for one of them.
func (s *sequence) overlaps(stage []*slot, next *slot) bool {
	met := false
	for _, member := range stage {
		p := s.pairs[[2]*slot{member, next}]
		if p.serial += s.pairs[[2]*slot{next, member}].serial; p.waits() { // in either order
			return false
		}
		met = met || p.both > 0
	}
	return met
}

// calls returns the calls that give a slot its mean count.
func (a *slot) calls(c Call, visits int) []Call {
	counts := a.counts
	c.Times, c.Chance = median(counts), float64(len(counts))/float64(visits)
	var total int64
	for _, n := range counts {
		total += n
	}
	lanes := a.lanes / float64(max(1, a.repeated))
	parallel := lanes > 1.05
	if mean := float64(total) / float64(len(counts)); math.Abs(mean-float64(c.Times)) > 0.03*mean || quantile(counts, 0.9) > 2*quantile(counts, 0.1) {
		c.Times = counts[0]
		return append([]Call{c.repeated(parallel)}, further(c, counts, visits, parallel)...)
	}
	// A few workers take the calls one by one.
	if workers := int64(math.Ceil(lanes)); parallel && workers <= 10 && c.Times >= 2*workers && c.Chance == 1 && 10*a.limited >= 9*a.repeated {
		all := make([]Call, workers)
		for i := range all {
			all[i] = c
			all[i].Times, all[i].Together = min(timesMax, (c.Times+workers-1-int64(i))/workers), c.Together || i > 0
		}
		all[0].Workers = workers
		return all
	}
	return []Call{c.repeated(parallel)}
}

// further returns the calls beyond those that each visit makes. One call has the mean of their sorted counts. If these
// spread more than it would, each of their binary digits is a call, which is exact for a geometric distribution.
func further(c Call, counts []int64, visits int, parallel bool) (all []Call) {
	var sum, squares, some float64
	for _, n := range counts {
		extra := float64(n - c.Times)
		sum, squares, some = sum+extra, squares+extra*extra, some+min(1, extra)
	}
	least, most := c.Times, counts[len(counts)-1]-c.Times
	c.Together = parallel
	if squares < 1.1*sum*sum/some || len(counts) < 20 {
		c.Times = int64(math.Ceil(sum / some))
		c.Chance = sum / float64(c.Times) / float64(visits)
		return []Call{c.repeated(parallel)}
	}
	const digits = 5
	unit := 1 + most>>digits
	for bit := range digits {
		c.Times, c.Chance = unit<<bit, 0
		for _, n := range counts {
			c.Chance += float64(min((n-least+unit/2)/unit, 1<<digits-1)>>bit&1) / float64(visits)
		}
		if c.Chance > 0 {
			all = append(all, c.repeated(parallel))
		}
	}
	return all
}

func (c Call) repeated(parallel bool) Call {
	c.Times, c.Parallel = min(c.Times, timesMax), parallel && c.Times > 1 && !c.Detached
	return c
}
