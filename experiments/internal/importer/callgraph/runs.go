package callgraph

import "slices"

// nearby is how many calls before and after one are looked at, so that time grows in proportion.
const nearby = 64

type run struct {
	to         *Endpoint
	start, end int64
	count      int64
	busy       int64 // the sum of its calls' durations
	last       int64 // when its last call began
	firstEnd   int64 // when the first of them ended
	split      bool  // it is a part of one, so its times are estimates
	slot       *slot
}

// runsOf joins the calls to one endpoint that overlap, or between which the visit waits for nothing else.
func (s *sequence) runsOf(v *visit) (runs []run) {
	calls := make([]run, len(v.calls))
	for i, c := range v.calls {
		if calls[i] = (run{to: c.to.endpoint, start: c.start, end: c.end, count: 1}); s.policyOf(c.to.endpoint).Detached {
			calls[i].end = c.start
		}
		calls[i].busy, calls[i].last, calls[i].firstEnd = calls[i].end-c.start, c.start, calls[i].end
	}
	latest := map[*Endpoint]int{} // in runs
	goesOn := func(i int) bool {
		j, ok := latest[calls[i].to]
		return ok && !slices.ContainsFunc(calls[max(0, i-nearby):i], func(other run) bool { return other.separates(runs[j], calls[i]) })
	}
	for i, c := range calls {
		joins := goesOn(i)
		// If it begins together with something new, that is a new step of the program.
		for k := max(0, i-2); joins && k < min(len(calls), i+3); k++ {
			other, before := calls[k], runs[latest[c.to]]
			isNew := k < i && runs[latest[other.to]].start == other.start || k > i && !goesOn(k)
			together := other.start >= before.end && max(other.start-c.start, c.start-other.start) <= clockStep && overlap(c.start, c.end, other.start, other.end)
			joins = other.to == c.to || c.start < before.end || !together || !isNew
		}
		if joins {
			runs[latest[c.to]].add(c)
		} else {
			latest[c.to], runs = len(runs), append(runs, c)
		}
	}
	return runs
}

// separates tells whether the visit has waited for a call between a run and the next call to the run's endpoint.
func (r run) separates(before, next run) bool {
	if r.to == next.to || next.start < before.end-clockStep || overlap(before.start, before.end, next.start, next.end) || overlap(r.start, r.end, next.start, next.end) {
		return false
	}
	return r.end > before.end+clockStep || r.start > before.last && !overlap(before.start, before.end, r.start, r.end)
}

func (r *run) add(other run) {
	r.end, r.count, r.busy = max(r.end, other.end), r.count+other.count, r.busy+other.busy
	r.last, r.firstEnd = max(r.last, other.last), min(r.firstEnd, other.firstEnd)
}
