package callgraph

import "slices"

// This file groups repeated calls: A A B A are three runs. A visit is one traced request or message that a service
// handled. A Detached call is one that the caller does not wait for. Times are in nanoseconds.

// nearby is how many earlier calls runsOf examines for each call. The limit keeps its running time linear.
const nearby = 64

// run is a series of consecutive or overlapping calls from one visit to one endpoint.
type run struct {
	to                *Endpoint
	start, end        int64
	count             int64
	summedDurations   int64     // of its calls
	lastStart         int64     // when its last call began
	firstEnd          int64     // when the first of them ended
	hasEstimatedTimes bool      // align cut it from a longer run
	site              *callSite // nil until it is assigned
}

// runsOf groups the calls of v into runs. A call extends the latest run to the same endpoint, unless the visit
// waited for another call in between, or the call starts together with a new run to another endpoint. Asynchronous
// calls count as taking no time.
func (s *sequence) runsOf(v *visit) (runs []run) {
	calls := make([]run, len(v.calls))
	for i, c := range v.calls {
		if calls[i] = (run{to: c.to.endpoint, start: c.start, end: c.end, count: 1}); s.policyOf(c.to.endpoint).Detached {
			calls[i].end = c.start
		}
		calls[i].summedDurations, calls[i].lastStart, calls[i].firstEnd = calls[i].end-c.start, c.start, calls[i].end
	}
	latest := map[*Endpoint]int{} // in runs
	extendsRun := func(i int) bool {
		j, ok := latest[calls[i].to]
		cameBetween := func(other run) bool { return other.separates(runs[j], calls[i]) }
		return ok && !slices.ContainsFunc(calls[max(0, i-nearby):i], cameBetween)
	}
	for i, c := range calls {
		joins := extendsRun(i)
		// Check two calls on either side: starting together with a new run marks a new stage of the program.
		for k := max(0, i-2); joins && k < min(len(calls), i+3); k++ {
			other, before := calls[k], runs[latest[c.to]]
			openedRun := k < i && runs[latest[other.to]].start == other.start
			willOpenRun := k > i && !extendsRun(k)
			startGap := max(other.start-c.start, c.start-other.start)
			startTogether := startGap <= clockResolution && overlap(c.start, c.end, other.start, other.end)
			bothFollowRun := c.start >= before.end && other.start >= before.end
			opensOtherRun := other.to != c.to && (openedRun || willOpenRun)
			startsNewStage := bothFollowRun && startTogether && opensOtherRun
			joins = !startsNewStage
		}
		if joins {
			runs[latest[c.to]].add(c)
		} else {
			latest[c.to], runs = len(runs), append(runs, c)
		}
	}
	return runs
}

// separates reports whether the visit waited for the call r between the run before and the call next, which both
// go to one endpoint. If so, next starts a new run.
func (r run) separates(before, next run) bool {
	nextOverlapsRun := next.start < before.end-clockResolution || overlap(before.start, before.end, next.start, next.end)
	isConcurrent := nextOverlapsRun || overlap(r.start, r.end, next.start, next.end)
	if r.to == next.to || isConcurrent {
		return false
	}
	followsRun := r.start > before.lastStart && !overlap(before.start, before.end, r.start, r.end)
	outlastsRun := r.end > before.end+clockResolution
	return outlastsRun || followsRun
}

func (r *run) add(other run) {
	r.end, r.count, r.summedDurations = max(r.end, other.end), r.count+other.count, r.summedDurations+other.summedDurations
	r.lastStart, r.firstEnd = max(r.lastStart, other.lastStart), min(r.firstEnd, other.firstEnd)
}
