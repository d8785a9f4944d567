package callgraph

import (
	"cmp"
	"math"
	"slices"
	"time"
)

// This file infers timeouts, retries and fallbacks. A visit is one traced request or message that a service handled.
// A Detached call is one that the caller does not wait for. A Steady backoff has no jitter.

// clockResolution is how far times in one process may be off, because some libraries round them to milliseconds.
const clockResolution = int64(time.Millisecond)

// overlap reports whether two calls were in flight together for longer than rounded timestamps could explain.
func overlap(aStart, aEnd, bStart, bEnd int64) bool {
	shared := min(aEnd, bEnd) - max(aStart, bStart)
	return shared > 0 && shared > min(clockResolution, min(aEnd-aStart, bEnd-bStart)/4)
}

// evidence holds the observations from which the Policy for one caller and callee is inferred.
type evidence struct {
	calls, outlived     int     // the calls of complete, successful visits, and how many of them were not awaited
	tolerated, fatal    int     // the failed calls whose visit succeeded, and those whose visit did not
	retries             int64   // the most retries seen for one call
	repeats             bool    // a call after a failure is the next iteration of a loop, not a retry
	pauses              []int64 // the backoff before each first retry
	timeouts, successes []int64 // durations of attempts
}

// foldRetries merges the attempts of each call in v into one call, with the start of the first attempt and the
// outcome of the last. An attempt is a retry if an earlier attempt to the same endpoint failed before it started.
// Observations are added to the evidence that evidenceFor returns. v.calls must be sorted by start time.
func (v *visit) foldRetries(evidenceFor func(*Endpoint) *evidence) {
	type open struct { // a failed call that may still be retried
		index   int
		retries int64
	}
	var failed map[*Endpoint][]open
	folded := v.calls[:0]
	for _, c := range v.calls {
		to := c.to.endpoint
		seen, at := evidenceFor(to), open{index: len(folded)}
		if c.timedOut && !v.callerTimedOut {
			seen.timeouts = append(seen.timeouts, c.end-c.start)
		} else if !c.failed {
			seen.successes = append(seen.successes, c.end-c.start)
		}
		if waiting := failed[to]; len(waiting) > 0 && folded[waiting[0].index].end <= c.start+clockResolution/10 {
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

// loopsWithoutRetries returns the callees for which a call after a failure is a loop iteration, not a retry. Two
// signs are required: visits often call the callee successfully more than once, and a first failure is sometimes
// not followed by another call, as it would be with retries.
func (e *Endpoint) loopsWithoutRetries() (all []*Endpoint) {
	type tally struct {
		last, followed int // first failures without and with a later call
		once, repeated int // visits with at most one successful call, and with several
	}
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
			tallies[to] = t
			inARow[to]++
			if !v.calls[i].failed {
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
		const followedPerLast, oncePerRepeated = 200, 4 // heuristic ratios
		sometimesGivesUp := followedPerLast*t.last > t.followed
		oftenRepeats := oncePerRepeated*t.repeated > t.once
		if sometimesGivesUp && oftenRepeats {
			all = append(all, to)
		}
	}
	return all
}

func (c call) hasFailed() bool { return c.failed }

const (
	// fallbackSuccessesMin is how many successful calls are needed for comparison. It is a heuristic.
	fallbackSuccessesMin = 5
	// fallbackRarity is how many times rarer a fallback must be after a success. It is a heuristic.
	fallbackRarity = 10
)

// fallbacksOf returns the endpoints that e nearly always calls after a failed call to the endpoint to, and hardly
// ever after a successful one.
func (e *Endpoint) fallbacksOf(to *Endpoint) (all []*Endpoint) {
	visits, next := map[bool]int{}, map[bool]map[*Endpoint]int{true: {}, false: {}} // by whether the call has failed
	for _, v := range e.visits {
		first := slices.IndexFunc(v.calls, func(c call) bool { return c.to.endpoint == to })
		if first < 0 || v.failed {
			continue
		}
		failed := slices.ContainsFunc(v.calls, func(c call) bool { return c.to.endpoint == to && c.failed })
		later := map[*Endpoint]bool{to: true}
		visits[failed]++
		for _, c := range v.calls[first:] {
			if other := c.to.endpoint; !later[other] && c.start >= v.calls[first].end-clockResolution/10 {
				later[other], next[failed][other] = true, next[failed][other]+1
			}
		}
	}
	for other, n := range next[true] {
		isRareAfterSuccess := visits[false] >= fallbackSuccessesMin && fallbackRarity*next[false][other] <= min(n, visits[false])
		if nearlyAll(n, visits[true]) && isRareAfterSuccess {
			all = append(all, other)
		}
	}
	slices.SortFunc(all, func(a, b *Endpoint) int {
		return cmp.Or(cmp.Compare(a.System.Name, b.System.Name), cmp.Compare(a.Name, b.Name))
	})
	return all
}

// policies infers the Policy for each callee of e. As a side effect, it sorts the calls of every visit by start
// time and merges their retries, which later steps rely on.
func (e *Endpoint) policies() map[*Endpoint]Policy {
	all := map[*Endpoint]*evidence{}
	evidenceFor := func(to *Endpoint) *evidence {
		if all[to] == nil {
			all[to] = new(evidence)
		}
		return all[to]
	}
	for _, v := range e.visits {
		slices.SortStableFunc(v.calls, func(a, b call) int { return cmp.Compare(a.start, b.start) })
	}
	for _, to := range e.loopsWithoutRetries() {
		evidenceFor(to).repeats = true
	}
	for _, v := range e.visits {
		v.foldRetries(evidenceFor)
		for _, c := range v.calls {
			seen := evidenceFor(c.to.endpoint)
			visitSucceeded := !v.failed && !v.returned4xx
			if c.failed && visitSucceeded {
				seen.tolerated++
			} else if c.failed && !v.callerTimedOut {
				seen.fatal++
			}
			if !v.failed && !v.isIncomplete {
				seen.calls++
				endsAfterVisit := c.end > v.end+clockResolution && !c.failed
				if c.notAwaited || endsAfterVisit {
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

// policyOf returns the policy of e's calls to an endpoint. All parts of a split endpoint share one policy.
func (e *Endpoint) policyOf(to *Endpoint) Policy { return e.policy[to.Whole()] }

func (e *Endpoint) fallsBackTo(to *Endpoint) bool {
	for _, p := range e.policy {
		if slices.Contains(p.Fallbacks, to) {
			return true
		}
	}
	return false
}

// countErrors sets e.Errors to the share of requests whose failure originates at e, not in a call that it awaits.
func (e *Endpoint) countErrors() {
	isFatal := func(c call) bool {
		p := e.policyOf(c.to.endpoint)
		return c.failed && !p.Optional && !p.Detached
	}
	failures := e.clientOnlyFailures
	for _, v := range e.visits {
		failedByItself := v.failed && !v.callerTimedOut && !slices.ContainsFunc(v.calls, isFatal)
		if failedByItself {
			failures++
		}
	}
	e.Errors = float64(failures) / float64(max(1, len(e.visits)+e.clientOnlyFailures))
}

const (
	// detachedOneIn makes a call asynchronous if more than one in this many were not awaited. These are all
	// heuristics.
	detachedOneIn = 5
	// toleratedPerFatal is how many tolerated failures an optional call needs for each fatal one.
	toleratedPerFatal = 5
	// retriesMax caps the inferred number of retries.
	retriesMax = 100
	// backoffSamplesMin is how many backoffs are needed to rule out jitter.
	backoffSamplesMin = 5
	// timeoutSamplesMin is how many timeouts of similar length are needed to outweigh a few slower successes.
	timeoutSamplesMin = 3
	// slowSuccessOneIn limits these slower successes to one in this many.
	slowSuccessOneIn = 200
)

// policy infers whether the call is asynchronous or optional, and its retries, backoff and timeout.
func (seen *evidence) policy() Policy {
	// An awaited call never outlives its visit. One that is not awaited often ends in time by chance.
	p := Policy{Detached: detachedOneIn*seen.outlived > seen.calls, Retries: min(seen.retries, retriesMax)}
	// A visit may fail for a reason of its own beside an optional call. In doubt a call is required.
	p.Optional = seen.tolerated > 0 && seen.tolerated >= toleratedPerFatal*seen.fatal && !p.Detached
	for _, pause := range seen.pauses {
		p.Backoff += time.Duration(pause / int64(len(seen.pauses)))
	}
	if slices.Sort(seen.pauses); len(seen.pauses) >= backoffSamplesMin {
		p.Steady = 4*quantile(seen.pauses, 0.9) < 5*quantile(seen.pauses, 0.1) // the p90 is within 25% of the p10
	}
	if len(seen.timeouts) == 0 {
		return p
	}
	// A timeout ends calls after a fixed duration, and hardly any success takes longer. A cancellation by an
	// upstream caller can end them after any duration.
	limit := median(seen.timeouts)
	longer := 0
	for _, d := range seen.successes {
		if d > limit+limit/20 { // allow a timer to fire 5% late
			longer++
		}
	}
	// The timeouts agree if their p70 is within 10% of their p30.
	agree := len(seen.timeouts) >= timeoutSamplesMin && 10*quantile(seen.timeouts, 0.7) <= 11*quantile(seen.timeouts, 0.3)
	boundsSuccesses := longer == 0 || agree && slowSuccessOneIn*longer <= len(seen.successes)
	isPlausible := limit >= clockResolution && limit <= int64(24*time.Hour)
	if isPlausible && boundsSuccesses {
		p.Timeout = time.Duration(math.Round(Round(float64(limit), timeoutRounding)))
	}
	return p
}
