package callgraph

import (
	"cmp"
	"math"
	"slices"
	"time"
)

// clockStep is how far times in one process may be off, because some libraries round them to milliseconds.
const clockStep = int64(time.Millisecond)

// overlap tells whether two calls were under way together, and not only rounded so.
func overlap(aStart, aEnd, bStart, bEnd int64) bool {
	shared := min(aEnd, bEnd) - max(aStart, bStart)
	return shared > 0 && shared > min(clockStep, min(aEnd-aStart, bEnd-bStart)/4)
}

// evidence is what the calls of one endpoint to another show of their policy.
type evidence struct {
	calls, outlived     int // of visits that succeeded
	tolerated, fatal    int // calls that failed, by the outcome of their visit
	retries             int64
	repeats             bool    // a call after a failed one is the next of a loop
	pauses              []int64 // before first retries
	timeouts, successes []int64 // durations of attempts
}

// foldRetries joins the attempts of each call of a visit. An attempt is a retry if the last one
// to the same endpoint has failed before it began.
func (v *visit) foldRetries(of func(*Endpoint) *evidence) {
	type open struct {
		index   int
		retries int64
	}
	var failed map[*Endpoint][]open
	folded := v.calls[:0]
	for _, c := range v.calls {
		to := c.to.endpoint
		seen, at := of(to), open{index: len(folded)}
		if c.timedOut && !v.abandoned {
			seen.timeouts = append(seen.timeouts, c.end-c.start)
		} else if !c.failed {
			seen.successes = append(seen.successes, c.end-c.start)
		}
		if waiting := failed[to]; len(waiting) > 0 && folded[waiting[0].index].end <= c.start+clockStep/10 {
			at, failed[to] = waiting[0], waiting[1:]
			if at.retries++; at.retries == 1 {
				seen.pauses = append(seen.pauses, max(0, c.start-folded[at.index].end))
			}
			seen.retries, c.start = max(seen.retries, at.retries), folded[at.index].start
			folded[at.index] = c
		} else {
			folded = append(folded, c)
		}
		if c.failed && !seen.repeats {
			if failed == nil {
				failed = map[*Endpoint][]open{}
			}
			failed[to] = append(failed[to], at)
		}
	}
	v.calls = folded
}

// loopsWithoutRetries returns the endpoints that visits call repeatedly even without a failure, and whose first failure
// is sometimes the last call to them. A retry would follow it, so the call after other failures is the next of a loop.
func (e *Endpoint) loopsWithoutRetries() (all []*Endpoint) {
	type tally struct{ last, followed, once, repeated int }
	tallies := map[*Endpoint]tally{}
	if !slices.ContainsFunc(e.visits, func(v *visit) bool { return slices.ContainsFunc(v.calls, call.hasFailed) }) {
		return nil
	}
	for _, v := range e.visits {
		inARow, successes := map[*Endpoint]int{}, map[*Endpoint]int{}
		for i := 0; i < len(v.calls) && !v.failed; i++ {
			to := v.calls[i].to.endpoint
			t := tallies[to]
			if inARow[to] == 1 {
				t.followed++
			}
			if tallies[to], inARow[to] = t, inARow[to]+1; !v.calls[i].failed {
				inARow[to], successes[to] = 0, successes[to]+1
			}
		}
		for to, failures := range inARow {
			t := tallies[to]
			if failures == 1 {
				t.last++
			}
			if successes[to] > 1 {
				t.repeated++
			} else {
				t.once++
			}
			tallies[to] = t
		}
	}
	for to, t := range tallies {
		if 200*t.last > t.followed && 4*t.repeated > t.once {
			all = append(all, to)
		}
	}
	return all
}

func (c call) hasFailed() bool { return c.failed }

// fallbacksOf returns the endpoints that nearly always follow a failed call to another, and hardly ever one that succeeds.
func (e *Endpoint) fallbacksOf(to *Endpoint) (all []*Endpoint) {
	visits, next := map[bool]int{}, map[bool]map[*Endpoint]int{true: {}, false: {}} // by whether the call has failed
	for _, v := range e.visits {
		first := slices.IndexFunc(v.calls, func(c call) bool { return c.to.endpoint == to })
		if first < 0 || v.failed {
			continue
		}
		failed, later := slices.ContainsFunc(v.calls, func(c call) bool { return c.to.endpoint == to && c.failed }), map[*Endpoint]bool{to: true}
		visits[failed]++
		for _, c := range v.calls[first:] {
			if other := c.to.endpoint; !later[other] && c.start >= v.calls[first].end-clockStep/10 {
				later[other], next[failed][other] = true, next[failed][other]+1
			}
		}
	}
	for other, n := range next[true] {
		if 10*n >= 9*visits[true] && visits[false] >= 5 && 10*next[false][other] <= min(n, visits[false]) {
			all = append(all, other)
		}
	}
	slices.SortFunc(all, func(a, b *Endpoint) int {
		return cmp.Or(cmp.Compare(a.System.Name, b.System.Name), cmp.Compare(a.Name, b.Name))
	})
	return all
}

// policies returns the policy of the calls to each endpoint, and folds the retries of all visits.
func (e *Endpoint) policies() map[*Endpoint]Policy {
	all := map[*Endpoint]*evidence{}
	of := func(to *Endpoint) *evidence {
		if all[to] == nil {
			all[to] = new(evidence)
		}
		return all[to]
	}
	for _, v := range e.visits {
		slices.SortStableFunc(v.calls, func(a, b call) int { return cmp.Compare(a.start, b.start) })
	}
	for _, to := range e.loopsWithoutRetries() {
		of(to).repeats = true
	}
	for _, v := range e.visits {
		v.foldRetries(of)
		for _, c := range v.calls {
			seen := of(c.to.endpoint)
			if c.failed && !v.failed && !v.declined {
				seen.tolerated++
			} else if c.failed && !v.abandoned {
				seen.fatal++
			}
			if !v.failed && !v.partial {
				if seen.calls++; c.follows || c.end > v.end+clockStep && !c.failed {
					seen.outlived++
				}
			}
		}
	}
	policies := make(map[*Endpoint]Policy, len(all))
	for to, seen := range all {
		p := seen.policy()
		if seen.tolerated > 0 && !p.Detached {
			p.Fallbacks = e.fallbacksOf(to)
		}
		p.Optional = p.Optional && p.Fallbacks == nil
		policies[to] = p
	}
	return policies
}

// policyOf returns that of the calls to an endpoint. The parts of a split one share it.
func (e *Endpoint) policyOf(to *Endpoint) Policy { return e.policy[to.Whole()] }

func (e *Endpoint) fallsBackTo(to *Endpoint) bool {
	for _, p := range e.policy {
		if slices.Contains(p.Fallbacks, to) {
			return true
		}
	}
	return false
}

// countErrors finds the share of the requests whose failure begins at the endpoint.
func (e *Endpoint) countErrors() {
	isFatal := func(c call) bool {
		p := e.policyOf(c.to.endpoint)
		return c.failed && !p.Optional && !p.Detached
	}
	failures := e.refused
	for _, v := range e.visits {
		if v.failed && !v.abandoned && !slices.ContainsFunc(v.calls, isFatal) {
			failures++
		}
	}
	e.Errors = float64(failures) / float64(max(1, len(e.visits)+e.refused))
}

func (seen *evidence) policy() Policy {
	// An awaited call never outlives its visit. One that is not awaited often ends in time by chance.
	p := Policy{Detached: 5*seen.outlived > seen.calls, Retries: min(seen.retries, 100)}
	// A visit may fail for a reason of its own beside an optional call. In doubt a call is required.
	p.Optional = seen.tolerated > 0 && seen.tolerated >= 5*seen.fatal && !p.Detached
	for _, pause := range seen.pauses {
		p.Backoff += time.Duration(pause / int64(len(seen.pauses)))
	}
	if slices.Sort(seen.pauses); len(seen.pauses) >= 5 {
		p.Steady = 4*quantile(seen.pauses, 0.9) < 5*quantile(seen.pauses, 0.1)
	}
	if len(seen.timeouts) == 0 {
		return p
	}
	// A time-out cuts calls at one length, and hardly any success is longer. A cancellation from above cuts at any.
	limit := median(seen.timeouts)
	longer := 0
	for _, d := range seen.successes {
		if d > limit+limit/20 {
			longer++
		}
	}
	agree := len(seen.timeouts) >= 3 && 10*quantile(seen.timeouts, 0.7) <= 11*quantile(seen.timeouts, 0.3)
	if limit >= clockStep && (longer == 0 || agree && 200*longer <= len(seen.successes)) && limit <= int64(24*time.Hour) {
		p.Timeout = time.Duration(math.Round(Round(float64(limit), 0.03)))
	}
	return p
}
