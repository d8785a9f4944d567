package product

import (
	"slices"
	"time"

	"nines/experiments/internal/scenarios/faultkind"
	"nines/nodes"
	"nines/nodes/ask"
	"nines/nodes/resilience/guard"
	"nines/sim"
)

// stuckMin is how long a call must have been seen to wait, before it is taken to wait through skipped time too.
const stuckMin = sim.Time(5 * time.Second)

// hungCall returns the longest time that a call of the system has waited in vain for a system that a
// fault has silenced.
func (o observed) hungCall() (longest sim.Time) {
	for _, a := range o.Askings {
		if a.From == o.system.Name && o.onsets((*faultkind.Traits).Silences, a.To) != nil {
			longest = max(longest, o.longestWait(a.Journal.Entries))
		}
	}
	return longest
}

// longestWait returns that of the calls without success.
func (o observed) longestWait(calls []ask.Entry) (longest sim.Time) {
	var slowestEnded sim.Time
	for i := range calls {
		if c := &calls[i]; c.Ended != guard.UnderWay && !c.Succeeded() {
			slowestEnded = max(slowestEnded, c.Return-c.Invoke)
		}
	}
	stops := o.onsets((*faultkind.Traits).EndsProcess, o.system.Name)
	for i := range calls {
		c := &calls[i]
		if c.Ended != guard.UnderWay {
			continue
		}
		end := min(c.Return, o.End) // Return is its deadline
		// The call of a crashed caller stays under way in the journal, which does not say whose it was.
		if next, _ := slices.BinarySearch(stops, c.Invoke); next < len(stops) {
			end = min(end, stops[next])
		}
		waited := end - c.Invoke
		if outlastsTimeouts := waited > max(stuckMin, slowestEnded); outlastsTimeouts && c.Return == sim.Never {
			waited = o.unskipped(end) - o.unskipped(c.Invoke)
		}
		longest = max(longest, waited)
	}
	return max(longest, slowestEnded)
}

// onsets returns when faults with a trait struck a machine of a system, in order.
func (o observed) onsets(has func(*faultkind.Traits) bool, system string) (times []sim.Time) {
	var hosts map[nodes.ID]bool
	for _, p := range o.Episodes {
		if p.As == nil || !has(&p.As.Kind.Traits) {
			continue
		}
		if hosts == nil {
			hosts = o.hosts(system, "")
		}
		if slices.ContainsFunc(slices.Concat(p.Targets...), func(id nodes.ID) bool { return hosts[o.Homes[id].Host] }) {
			times = append(times, p.From)
		}
	}
	return times
}

// brokenWrites counts the writes to the system that ended with an unknown outcome after one attempt,
// and in half the time of the slowest call or less. So there was time to try them again.
func (o observed) brokenWrites() (count int) {
	for _, a := range o.Askings {
		if a.To != o.system.Name {
			continue
		}
		var slowest sim.Time
		var broken []sim.Time
		for i := range a.Journal.Entries {
			c := &a.Journal.Entries[i]
			if c.Ended == guard.UnderWay {
				continue
			}
			slowest = max(slowest, c.Return-c.Invoke)
			if c.Outcome == ask.Unknown && c.Verb.Mutates && c.Attempts == 1 {
				broken = append(broken, c.Return-c.Invoke)
			}
		}
		count += len(slices.DeleteFunc(broken, func(took sim.Time) bool { return took > slowest/2 }))
	}
	return count
}

// failedCalls counts the calls to the system that have failed or are stuck, and for which no fallback has answered.
func (o observed) failedCalls() (count int) {
	for _, a := range o.Askings {
		if a.To != o.system.Name {
			continue
		}
		for i := range a.Journal.Entries {
			c := &a.Journal.Entries[i]
			mayStillSucceed := c.Ended == guard.UnderWay && o.End-c.Invoke < stuckMin
			if !c.Succeeded() && !mayStillSucceed {
				count++
			}
		}
	}
	return count
}
