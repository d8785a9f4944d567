package log

import (
	"fmt"
	"slices"
	"time"

	"nines/experiments"
	"nines/experiments/internal/vocabulary/contract"
	"nines/experiments/measures"
	protocol "nines/nodes/messaging/log"
	"nines/sim"
)

func drains() *experiments.Measure {
	return &experiments.Measure{
		Name: "drains", Args: []experiments.Arg{measures.System}, Unit: experiments.Judgement, Whole: true, Progress: true, Evaluate: drained,
		Example: "drains(events)",
		Doc: "Whether a log's consumers clear their backlog after the last fault. " +
			"Take the midpoint between the end of that fault and the end of the run: the check holds if all records appended by then are committed, and every consumer group has finished with them. " +
			"Lost records are not part of the backlog, so check the measure `lost` as well.\n\n" +
			"The check is violated if a topic partition has no leader, a record stays uncommitted, or a group does not read a partition, for twice as long as recovery should take. " +
			"That time is estimated from the timeouts and the disk settings, plus 5s. " +
			"The check is also violated by a rebalance loop, in which a group keeps receiving the same records. " +
			"Otherwise the result is undecided: the consumers are overloaded, their calls fail, or the run needs more time after the last request (`measure.drain`).\n\n" +
			"A run is not checked if a fault never ends, or after a fatal data loss (see `recovers`). For a log without consumer groups, the check can be violated, but is never reported to hold. " +
			"`nines hunt` applies this check to every log.",
	}
}

func drained(o *observation, args arguments) quantity {
	a, healed := accountOf(o, args), contract.LastHealing(o)
	q := quantity{Unit: experiments.Judgement, Verdict: experiments.Holds}
	if q.Missing = healed == sim.Never || o.Ruined() || len(a.Entries) == 0; q.Missing {
		return q
	}
	middle := healed.Add(o.End.Sub(healed) / 2)
	for p := range a.Books {
		b := &a.Books[p]
		if reason := a.stuck(b, healed, o.End); reason != "" {
			q.Verdict, q.Reason = experiments.Violated, fmt.Sprintf("all faults had ended by %v, but at %v partition %d of log %q %s", healed, o.End, p+1, args["system"], reason)
			return q
		}
		if !b.Serving || slices.ContainsFunc(b.Log, func(e *entry) bool {
			_, left := done(e.Fates)
			return e.Appended <= middle && max(left, e.Committed) == sim.Never
		}) {
			q.Verdict = experiments.Undecided
		}
	}
	if len(a.groups) == 0 && q.Verdict == experiments.Holds { // nothing was worked off
		return quantity{Unit: experiments.Judgement, Missing: true}
	}
	return q
}

// stuck says how a partition has stopped for good, or returns "".
func (a account) stuck(b *protocol.Book, healed, end sim.Time) string {
	overdue := func(since sim.Time) bool { return end.Sub(max(healed, since)) > 2*a.settling() }
	if !b.Serving && overdue(healed) {
		return "had no leader"
	}
	if i := slices.IndexFunc(b.Log, func(e *entry) bool { return e.Committed == sim.Never }); i >= 0 && overdue(b.Log[i].Appended) {
		return fmt.Sprintf("had not committed a record appended at %v", b.Log[i].Appended)
	}
	for group, r := range b.Readers {
		g := &a.groups[group]
		i := slices.IndexFunc(b.Log, func(e *entry) bool { return e.Fates[group].Left == sim.Never })
		elsewhere := slices.ContainsFunc(a.Books, func(other protocol.Book) bool { // a long batch of another partition may hold up this one
			return other.Readers[group].Open > 0 || !overdue(other.Readers[group].Active)
		})
		waits, since := i >= 0, max(healed, r.Active)
		// The group has got the partition twice since its last progress, and has worked on it.
		circles := r.Assigned[0] > max(healed, r.Progressed) && r.Active > r.Assigned[0] && overdue(r.Progressed)
		neglected := waits && r.Open == 0 && overdue(since)
		switch {
		case waits && !overdue(b.Log[i].Appended): // it is too early to tell
		case !waits && overdue(r.Active): // the group is done, and at rest
		case circles:
			return fmt.Sprintf("had given group %q the same records again and again since %v", g.Name, r.Progressed)
		case neglected && (!elsewhere || overdue(max(since, b.Log[i].Appended).Add(g.Options.PollInterval*time.Duration(len(a.Books))))):
			return fmt.Sprintf("was not read by group %q, although a record had waited since %v", g.Name, b.Log[i].Appended)
		}
	}
	return ""
}
