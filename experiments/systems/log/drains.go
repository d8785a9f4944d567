package log

import (
	"fmt"
	"slices"
	"time"

	"nines/experiments"
	"nines/experiments/internal/verdicts/judge"
	"nines/experiments/measures"
	protocol "nines/nodes/messaging/log"
	"nines/sim"
)

func drains() *experiments.Measure {
	return &experiments.Measure{
		Name: "drains", Args: []experiments.Arg{measures.System}, Unit: experiments.Judgement, Whole: true, Progress: true, Evaluate: drained,
		Example: "drains(events)",
		Doc: "Whether a log works off its backlog after the last fault. It holds if all records that were appended by the middle of the time from then to the end of the run are committed, and every group is done with them. A record that is lost no longer waits, so ask for lost too. " +
			"It is violated if a record stays uncommitted, or a group leaves a partition alone, for twice as long as all time-outs together. It is also violated if a partition goes round in rebalances, and none of its records is new. " +
			"Otherwise it is undecided: the consumers are overloaded, their calls fail, or the run needs a longer measure.drain. A run is not judged if a fault never ends. Without a group, it can be violated but does not hold. The command hunt applies this rule to every log.",
	}
}

func drained(o *observation, args arguments) quantity {
	a, healed := accountOf(o, args), judge.LastHealing(o)
	q := quantity{Unit: experiments.Judgement, Verdict: experiments.Holds}
	if q.Missing = healed == sim.Never || o.Ruined() || len(a.Entries) == 0; q.Missing {
		return q
	}
	middle := healed.Add(o.End.Sub(healed) / 2)
	for p := range a.Books {
		b := &a.Books[p]
		if reason := a.stuck(b, healed, o.End); reason != "" {
			q.Verdict, q.Reason = experiments.Violated, fmt.Sprintf("no fault was left after %v, but at %v partition %d of %s %s", healed, o.End, p+1, args["system"], reason)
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
		return fmt.Sprintf("had not committed a record of %v", b.Log[i].Appended)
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
			return fmt.Sprintf("had given the group %s the same records again and again since %v", g.Name, r.Progressed)
		case neglected && (!elsewhere || overdue(max(since, b.Log[i].Appended).Add(g.Options.PollInterval*time.Duration(len(a.Books))))):
			return fmt.Sprintf("was not read by the group %s, although a record had waited since %v", g.Name, b.Log[i].Appended)
		}
	}
	return ""
}
