package callgraph

import (
	"cmp"
	"math"
	"slices"

	"nines/experiments/internal/importer/spans"
)

// This file infers the order and number of an endpoint's calls. A visit is one traced request or message that a
// service handled. A run is a series of consecutive or overlapping calls from one visit to one endpoint. A stage is a
// set of call sites that start together. A Detached call is one that the caller does not wait for.

const (
	runsMax  = 4         // more runs from one visit to one endpoint are treated as a loop, with one call site
	timesMax = 1000      // the largest value that a scenario accepts for `times`
	pairsMax = 5_000_000 // bounds the work of countPairs, which samples the visits beyond this
)

// callSite is a place in the traced program that calls an endpoint, with statistics over the runs assigned to it.
type callSite struct {
	use                 // the callee, and the visits that reached this site
	nth         int     // its index among the sites that call the same endpoint
	counts      []int64 // the number of calls in each visit that reached it
	usualCount  int64   // the number of calls in the first visit that reached all sites of the same callee
	repeated    int     // how many runs had several calls
	concurrency float64 // the mean number of calls in flight, summed over the repeated runs
	limited     int     // how many repeated runs started a call after another had ended, as a worker pool does
	position    float64 // its index among the runs of a visit, summed over the visits
}

// pair records the relative order of two call sites, A and B.
type pair struct {
	both   int // visits that reached both sites
	first  int // those in which A started first
	serial int // those in which A also ended before B started
}

// nearlyAll reports whether part is at least 90% of total. This heuristic tolerates a few irregular traces.
func nearlyAll(part, total int) bool { return 10*part >= 9*total }

// isSequential reports whether B nearly always starts after A has ended.
func (p pair) isSequential() bool { return p.both > 0 && nearlyAll(p.serial, p.both) }

// sequence holds the working state for inferring the call order of one endpoint.
type sequence struct {
	policyOf func(*Endpoint) Policy
	runs     [][]run                   // by visit
	sites    map[*Endpoint][]*callSite // by callee, in program order
	pairs    map[[2]*callSite]pair
	votes    map[siteSet]int // how often align found each subset to be the unique best
}

// findCalls sets e.Calls and e.Choices. It uses the successful visits, because a failed visit may have stopped before
// making all its calls. A failed visit is used only if it calls an endpoint that no successful visit calls. The parts
// of a split endpoint count as one (Whole). needs tells, for each system, what share of an endpoint's requests depend
// on it.
func (e *Endpoint) findCalls(needs []need) {
	s := &sequence{policyOf: e.policyOf, sites: map[*Endpoint][]*callSite{}, pairs: map[[2]*callSite]pair{}, votes: map[siteSet]int{}}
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
	var stage []*callSite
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
		e.Calls = append(e.Calls, next.calls(Call{To: next.to, Together: together, Policy: policy, site: next}, len(s.runs))...)
	}
	e.findChoices(order, len(s.runs), needs)
}

// assign creates the call sites, assigns one to every run, and collects their statistics. Visits that reached all
// sites of a callee are unambiguous, so they establish the usual order. The other visits are aligned with it.
func (s *sequence) assign() {
	most := s.mostRuns()
	for to, n := range most {
		for nth := range n {
			s.sites[to] = append(s.sites[to], &callSite{use: use{to: to}, nth: nth})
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
				r.site = s.sites[r.to][next[r.to]]
				next[r.to]++
				r.site.usualCount = cmp.Or(r.site.usualCount, r.count)
			}
		}
	}
	s.countPairs()
	for _, i := range incomplete { // this first pass only collects the votes that break ties in the second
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
			r.site.visits = append(r.site.visits, i)
			r.site.counts = append(r.site.counts, r.count)
			r.site.position += float64(j)
			showsConcurrency := r.count > 1 && r.end > r.start && !r.hasEstimatedTimes
			if showsConcurrency {
				r.site.repeated++
				r.site.concurrency += float64(r.summedDurations) / float64(r.end-r.start)
				if r.lastStart > r.firstEnd+clockResolution {
					r.site.limited++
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

// loopRunsMin is the number of runs from which alternating callees (A B A B A B) count as a loop. It is a
// heuristic.
const loopRunsMin = 3

// mostRuns returns the number of call sites for each callee, which is the largest number of runs that one visit
// has to it. A callee that appears to be called in a loop gets one site.
func (s *sequence) mostRuns() map[*Endpoint]int {
	most := map[*Endpoint]int{}
	for _, runs := range s.runs {
		for to, n := range countRuns(runs) {
			most[to] = max(most[to], n)
		}
	}
	often := 0
	for _, n := range most {
		if n >= loopRunsMin {
			often++
		}
	}
	for to, n := range most {
		alternates := n >= loopRunsMin && often > 1
		if n > runsMax || alternates {
			most[to] = 1
		}
	}
	return most
}

// joinLoops merges all runs to a callee that has only one call site into the first of them, in place. most is the
// result of mostRuns.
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

// countPairs records in s.pairs the relative order of every two call sites within a visit. It skips unassigned
// runs.
func (s *sequence) countPairs() {
	work := 0
	for _, runs := range s.runs {
		work += len(runs) * len(runs)
	}
	for i := 0; i < len(s.runs); i += 1 + work/pairsMax {
		for j, a := range s.runs[i] {
			for _, b := range s.runs[i][j+1:] {
				if a.site == nil || b.site == nil {
					continue
				}
				ab, ba := s.pairs[[2]*callSite{a.site, b.site}], s.pairs[[2]*callSite{b.site, a.site}]
				ab.both, ba.both, ab.first = ab.both+1, ba.both+1, ab.first+1
				if !overlap(a.start, a.end, b.start, b.end) {
					ab.serial++
				}
				s.pairs[[2]*callSite{a.site, b.site}], s.pairs[[2]*callSite{b.site, a.site}] = ab, ba
			}
		}
	}
}

// ordered returns the call sites in program order. It is a topological sort that tolerates cycles: each step picks
// the site with the fewest usual predecessors left. Ties, such as sites in different branches, go to a site that
// overlaps the previous pick.
func (s *sequence) ordered() (order []*callSite) {
	var left []*callSite
	for _, sites := range s.sites {
		left = append(left, sites...)
	}
	precede := map[*callSite]int{}
	for between, p := range s.pairs {
		if 2*p.first > p.both {
			precede[between[1]]++
		}
	}
	place := func(a *callSite) float64 { return a.position / float64(len(a.counts)) }
	beside := func(a *callSite) bool { return s.overlaps(order[max(0, len(order)-1):], a) }
	for len(left) > 0 {
		next := slices.MinFunc(left, func(a, b *callSite) int {
			return cmp.Or(cmp.Compare(precede[a], precede[b]), spans.CompareBool(beside(b), beside(a)), cmp.Compare(place(a), place(b)),
				cmp.Compare(a.to.System.Name, b.to.System.Name), cmp.Compare(a.to.Name, b.to.Name), cmp.Compare(a.nth, b.nth))
		})
		order, left = append(order, next), slices.DeleteFunc(left, func(a *callSite) bool { return a == next })
		for _, a := range left {
			if p := s.pairs[[2]*callSite{next, a}]; 2*p.first > p.both {
				precede[a]--
			}
		}
	}
	return order
}

// continues reports whether rest[0] starts together with the call sites in stage. If no visit reached both it and
// the stage, it is in another branch, and the next site in rest that does occur with the stage decides.
func (s *sequence) continues(stage, rest []*callSite) bool {
	for i, next := range rest {
		if slices.ContainsFunc(stage, func(member *callSite) bool { return s.pairs[[2]*callSite{member, next}].both > 0 }) {
			return s.overlaps(slices.Concat(stage, rest[:i]), next)
		}
	}
	return false
}

// overlaps reports whether next runs concurrently with stage: it occurs with at least one member, and is
// sequential with none.
func (s *sequence) overlaps(stage []*callSite, next *callSite) bool {
	met := false
	for _, member := range stage {
		p := s.pairs[[2]*callSite{member, next}]
		if p.serial += s.pairs[[2]*callSite{next, member}].serial; p.isSequential() { // in either order
			return false
		}
		met = met || p.both > 0
	}
	return met
}

const (
	// parallelAbove is the mean concurrency above which repeated calls count as parallel. These are all heuristics.
	parallelAbove = 1.05
	// countErrorMax is the relative difference between the median and the mean count up to which a count is constant.
	countErrorMax = 0.03
	// countSpreadMax is the ratio of the p90 to the p10 count up to which a count is constant.
	countSpreadMax = 2
	// workersMax is the largest worker pool that is written as one call per worker.
	workersMax = 10
)

// calls returns the scenario calls that reproduce the mean number of calls made at this site. c is their template,
// and visits is the total number of visits. A constant count gives one call, a varying count gives a base call
// plus probabilistic extra calls, and a worker pool gives one concurrent call per worker. It sorts a.counts.
func (a *callSite) calls(c Call, visits int) []Call {
	counts := a.counts
	c.Times, c.Chance = median(counts), float64(len(counts))/float64(visits)
	var total int64
	for _, n := range counts {
		total += n
	}
	concurrency := a.concurrency / float64(max(1, a.repeated))
	parallel := concurrency > parallelAbove
	mean := float64(total) / float64(len(counts))
	countVaries := math.Abs(mean-float64(c.Times)) > countErrorMax*mean || quantile(counts, 0.9) > countSpreadMax*quantile(counts, 0.1)
	if countVaries {
		c.Times = counts[0]
		return append([]Call{c.withParallel(parallel)}, extraCalls(c, counts, visits, parallel)...)
	}
	workers := int64(math.Ceil(concurrency))
	hasFewWorkers := parallel && workers <= workersMax && c.Times >= 2*workers
	isWorkerPool := hasFewWorkers && c.Chance == 1 && nearlyAll(a.limited, a.repeated)
	if isWorkerPool {
		all := make([]Call, workers)
		for i := range all {
			all[i] = c
			all[i].Times, all[i].Together = min(timesMax, (c.Times+workers-1-int64(i))/workers), c.Together || i > 0
		}
		all[0].Workers = workers
		return all
	}
	return []Call{c.withParallel(parallel)}
}

// steadyMomentRatio is the ratio E[X²]/E[X]² below which a count is treated as nearly constant. It is a heuristic.
const steadyMomentRatio = 1.1

// extraCalls returns probabilistic calls for the part of the sorted counts that exceeds their minimum, c.Times. If
// the nonzero excess is nearly constant, one call reproduces its mean. Otherwise each binary digit of the excess
// becomes an independent call, which is exact for a geometric distribution.
func extraCalls(c Call, counts []int64, visits int, parallel bool) (all []Call) {
	var sum, squares, some float64
	for _, n := range counts {
		extra := float64(n - c.Times)
		sum, squares, some = sum+extra, squares+extra*extra, some+min(1, extra)
	}
	least, most := c.Times, counts[len(counts)-1]-c.Times
	c.Together = parallel
	if squares < steadyMomentRatio*sum*sum/some || len(counts) < samplesToFitShape {
		c.Times = int64(math.Ceil(sum / some))
		c.Chance = sum / float64(c.Times) / float64(visits)
		return []Call{c.withParallel(parallel)}
	}
	const digits = 5 // limits the number of extra calls
	unit := 1 + most>>digits
	for bit := range digits {
		c.Times, c.Chance = unit<<bit, 0
		for _, n := range counts {
			c.Chance += float64(min((n-least+unit/2)/unit, 1<<digits-1)>>bit&1) / float64(visits)
		}
		if c.Chance > 0 {
			all = append(all, c.withParallel(parallel))
		}
	}
	return all
}

// withParallel returns c with Times capped at timesMax. It marks c as parallel only if c is repeated and awaited.
func (c Call) withParallel(parallel bool) Call {
	c.Times, c.Parallel = min(c.Times, timesMax), parallel && c.Times > 1 && !c.Detached
	return c
}
