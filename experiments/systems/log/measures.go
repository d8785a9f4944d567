package log

import (
	"cmp"
	"fmt"
	"iter"
	"slices"
	"time"

	"nines/experiments"
	"nines/experiments/internal/vocabulary/contract"
	"nines/experiments/internal/vocabulary/fates"
	"nines/experiments/measures"
	"nines/experiments/param"
	"nines/nodes/ask"
	protocol "nines/nodes/messaging/log"
	"nines/sim"
	"nines/sim/words"
)

type (
	observation = experiments.Observation
	arguments   = experiments.Arguments
	quantity    = experiments.Quantity
	entry       = protocol.Entry
)

// The ways in which a record is lost.
const (
	gone    = "gone"
	skipped = "skipped"
	expired = "expired"
)

// harms returns the measures of what must not happen.
func harms() []*experiments.Measure {
	system, when := []experiments.Arg{measures.System}, []experiments.Arg{measures.System, measures.When}
	how := experiments.Arg{Name: "how", Type: experiments.ArgText, Optional: true, Doc: "the type of loss: `gone`, `skipped` or `expired`; default: all three"}
	return []*experiments.Measure{
		{Name: "lost", Args: []experiments.Arg{measures.System, how}, Unit: experiments.Count, Counts: "records", Whole: true, Check: checkHow, Evaluate: lost,
			Clause: "log SYSTEM lost VALUE acknowledged HOW records", Label: "acknowledged HOW records that SYSTEM lost",
			Title: "acknowledged HOW records lost", Example: "lost(events)",
			Doc: "How many acknowledged records were lost. " +
				"A record is `gone` if the latest leader of its partition does not have it at the end of the run, even if a consumer read it earlier. " +
				"It is `skipped` if a consumer group moved past it without handling it. " +
				"It is `expired` if its retention ended before a group fetched it, or if an older record expired and `offset-reset: latest` made the group jump past it.\n\n" +
				"If a partition's leader has stopped and has no successor, a record is `gone` only if no replica has it, counting the disks of replicas that are down. " +
				"If no record is gone in that case, but some replicas lack a record, the result is unknown."},
		{Name: "duplicates", Args: when, Unit: experiments.Count, Counts: "records", Evaluate: duplicates,
			Clause: "log SYSTEM has VALUE duplicate records WHEN", Label: "duplicate records in SYSTEM WHEN",
			Title: "duplicate records", Example: "duplicates(events)",
			Doc: "How many records in the log are duplicates, caused by retries of the producer or its caller. A record counts in the period in which it was published."},
		{Name: "copies", Args: when, Unit: experiments.PerOperation, Evaluate: copies,
			Clause: "a published record appears VALUE times in log SYSTEM on average WHEN", Label: "copies per published record in SYSTEM WHEN",
			Title: "copies per published record", Example: "copies(events)",
			Doc: "How many times a published record appears in the log, on average. Records that are not in the log at all do not count."},
		{Name: "reordered", Args: when, Unit: experiments.Count, Counts: "records", Evaluate: counting(func(e *entry) bool { return e.Overtaken }),
			Clause: "VALUE records of SYSTEM were out of order WHEN", Label: "records of SYSTEM out of order WHEN",
			Title: "records out of order", Example: "reordered(events)",
			Doc: "How many records were overtaken by a later record from the same producer to the same partition. This can happen in the log or in a consumer group. " +
				"Duplicates and repeated handling are ignored."},
		{Name: "ghosts", Args: when, Unit: experiments.Count, Counts: "records", Evaluate: counting(func(e *entry) bool { return e.Told == ask.Fail && e.Committed != sim.Never }),
			Clause: "log SYSTEM committed VALUE records that were reported as failed WHEN", Label: "records committed in SYSTEM but reported as failed WHEN",
			Title: "records committed but reported as failed", Example: "ghosts(events)",
			Doc: "How many records were committed although their producer reported a definite failure. A timeout does not count, because it reports an unknown outcome."},
		{Name: "reused-offsets", Args: system, Unit: experiments.Count, Counts: "offsets", Whole: true,
			Evaluate: func(o *observation, args arguments) quantity {
				return quantity{Unit: experiments.Count, Num: accountOf(o, args).Reused}
			},
			Clause: "log SYSTEM reused VALUE committed offsets for different records", Label: "offsets of SYSTEM with two records",
			Title: "offsets with two records", Example: "reused-offsets(events)",
			Doc: "How many times an offset was committed with one record, and later with another. Two consumers can then read different records at one offset."},
	}
}

// ofGroups returns the measures of consumers.
func ofGroups() []*experiments.Measure {
	group := experiments.Arg{Name: "group", Type: experiments.ArgText, Optional: true, Doc: "a consumer group; default: all"}
	args := []experiments.Arg{measures.System, group, measures.When}
	return []*experiments.Measure{
		{Name: "repeated", Args: args, Unit: experiments.Count, Counts: "records", Check: checkGroup, Evaluate: repeated,
			Clause: "the GROUP consumers of SYSTEM may have handled VALUE records more than once WHEN", Label: "records of SYSTEM that GROUP consumers may have handled twice WHEN",
			Title: "records that consumers may have handled twice", Example: "repeated(events)",
			Doc: "How many published records a consumer group may have handled more than once. " +
				"Either the log contains duplicates, or a consumer processed a record again after a crash, a rebalance or a call with an unknown outcome. " +
				"A record counts in the period in which it was published."},
		{Name: "handled", Args: args, Unit: experiments.Count, Counts: "records", Check: checkGroup, Evaluate: handled,
			Clause: "the GROUP consumers of SYSTEM handled VALUE records WHEN", Label: "records of SYSTEM that GROUP consumers handled WHEN",
			Title: "records that consumers handled", Example: "handled(events)",
			Doc: "How many records were handled for the first time in the measured period. With several consumer groups, a record counts once the last group has handled it."},
		{Name: "backlog", Args: args, Unit: experiments.PerOperation, Counts: "records", Check: checkGroup, Evaluate: backlog,
			Clause: "on average, the GROUP consumers of SYSTEM were VALUE records behind WHEN", Label: "lag of the GROUP consumers of SYSTEM WHEN",
			Title: "backlog", Example: "backlog(events)",
			Doc: "The time-averaged consumer lag: the number of records in the log that at least one consumer group has not yet handled. " +
				"Kafka's tools measure lag from the committed offset, so they report higher values."},
		{Name: "catch-up", Args: []experiments.Arg{measures.System, {Name: "fault", Type: experiments.ArgFault}, group}, Unit: experiments.Recovery, Whole: true, Check: checkGroup, Evaluate: catchUp,
			Clause: "the catch-up time of the GROUP consumers of SYSTEM after fault FAULT was VALUE", Label: "time until the GROUP consumers of SYSTEM have caught up after FAULT",
			Title: "time until consumers catch up", Example: "catch-up(events, outage)",
			Doc: "The median time from the end of a fault until the consumer lag is zero. If the run ends first, the time is censored: it counts as longer than was observed."},
		{Name: "sojourn", Args: []experiments.Arg{measures.System, measures.Percentile, group, measures.When}, Unit: experiments.Span, Check: checkGroup, Evaluate: fates.Waited(sojourns).Evaluate, Values: fates.Waited(sojourns).Values,
			Clause: "the PERCENTILE time of a record in SYSTEM until GROUP consumers had handled it WHEN was VALUE", Label: "PERCENTILE time in SYSTEM until GROUP consumers are done WHEN",
			Title: "PERCENTILE time in the system", Example: "sojourn(events, p99)",
			Doc: "How long records waited: the mean, or a percentile. The time runs from the append until every consumer group has handled the record. " + fates.WaitedDoc +
				" Lost records do not count. A record counts in the period in which it was published."},
	}
}

func checkHow(_ *experiments.Scenario, args arguments) error {
	if ways := []string{gone, skipped, expired}; args["how"] != "" && !slices.Contains(ways, args["how"]) {
		return fmt.Errorf("%q is not a type of loss: choose %s", args["how"], words.List(ways, "or"))
	}
	return nil
}

func checkGroup(s *experiments.Scenario, args arguments) error {
	if o, ok := s.System(args["system"]).Options.(*options); ok && args["group"] != "" && o.group(args["group"]) < 0 {
		return fmt.Errorf("log %q has no consumer group %q", args["system"], args["group"])
	}
	return nil
}

func (o *options) group(name string) int {
	return slices.IndexFunc(o.groups, func(g param.Named[group]) bool { return g.Name == name })
}

// fates returns what selects the fates of the groups that the arguments speak of.
func (a account) fates(args arguments) func(*entry) []protocol.Fate {
	if i := a.group(args["group"]); i >= 0 {
		return func(e *entry) []protocol.Fate { return e.Fates[i : i+1] }
	}
	return func(e *entry) []protocol.Fate { return e.Fates }
}

// done returns when the last of some groups handled a record, and when it was no longer waiting for any.
func done(fates []protocol.Fate) (handled, left sim.Time) {
	if len(fates) == 0 {
		return sim.Never, sim.Start
	}
	for _, f := range fates {
		handled, left = max(handled, f.Handled), max(left, f.Left)
	}
	return handled, left
}

// published returns the records of the parts of the run that the arguments speak of.
func published(o *observation, args arguments) iter.Seq[*entry] {
	return func(yield func(*entry) bool) {
		for e := range measures.Began(o, args, accountOf(o, args).Entries, func(e **entry) sim.Time { return (*e).Sent }) {
			if !yield(*e) {
				return
			}
		}
	}
}

func counting(such func(*entry) bool) func(*observation, arguments) quantity {
	return func(o *observation, args arguments) quantity {
		return quantity{Unit: experiments.Count, Num: measures.ShareOf(published(o, args), such).Num}
	}
}

func lost(o *observation, args arguments) quantity {
	a, how := accountOf(o, args), args["how"]
	var count int64
	passed := func(f protocol.Fate) bool {
		return isPassedOver(f) && (how == "" || how == expired && f.Expired || how == skipped && !f.Expired)
	}
	inDoubt, countsGone := false, how == "" || how == gone
	for _, e := range a.Entries {
		switch left := a.stored(e); {
		case e.Told != ask.OK:
		case left.Most == 0 && countsGone, left.Most > 0 && slices.ContainsFunc(e.Fates, passed):
			count++
		case left.Least == 0 && countsGone:
			inDoubt = true
		}
	}
	return contract.CountLost(count, inDoubt)
}

// copies counts all attempts of a publication together.
func copies(o *observation, args arguments) quantity {
	q, seen := quantity{Unit: experiments.PerOperation}, make(map[ask.Value]bool)
	for e := range published(o, args) {
		if e.Copies > 0 {
			q.Num, seen[e.Value.Operation()] = q.Num+e.Copies, true
		}
	}
	q.Den = int64(len(seen))
	return q
}

func duplicates(o *observation, args arguments) quantity {
	q := copies(o, args)
	return quantity{Unit: experiments.Count, Num: q.Num - q.Den}
}

func repeated(o *observation, args arguments) quantity {
	type delivery struct {
		publication ask.Value
		group       int
	}
	fates, times, twice := accountOf(o, args).fates(args), make(map[delivery]int64), make(map[ask.Value]bool)
	for e := range published(o, args) {
		for group, f := range fates(e) {
			d := delivery{e.Value.Operation(), group}
			if times[d] += f.Deliveries; times[d] > 1 {
				twice[d.publication] = true
			}
		}
	}
	return quantity{Unit: experiments.Count, Num: int64(len(twice))}
}

func handled(o *observation, args arguments) quantity {
	a, q := accountOf(o, args), quantity{Unit: experiments.Count}
	fates := a.fates(args)
	for _, w := range o.Measured(args) {
		for _, e := range a.Entries {
			if at, _ := done(fates(e)); w.From <= at && at < w.To {
				q.Num++
			}
		}
	}
	return q
}

// backlog adds up in microseconds, so that a long run does not overflow.
func backlog(o *observation, args arguments) quantity {
	a, q := accountOf(o, args), quantity{Unit: experiments.PerOperation}
	fates := a.fates(args)
	for _, w := range o.Measured(args) {
		q.Den += w.To.Sub(w.From).Microseconds()
		for _, e := range a.Entries {
			_, left := done(fates(e))
			if from, to := max(e.Appended, w.From), min(left, e.Removed, w.To); from < to {
				q.Num += to.Sub(from).Microseconds()
			}
		}
	}
	return q
}

func catchUp(o *observation, args arguments) quantity {
	a, q := accountOf(o, args), quantity{Unit: experiments.Recovery}
	fates := a.fates(args)
	appended := slices.SortedFunc(slices.Values(a.Entries), func(a, b *entry) int { return cmp.Compare(a.Appended, b.Appended) })
	for _, p := range o.Episodes {
		if p.Fault != args["fault"] || p.Missed || p.To >= o.End {
			continue
		}
		empty := p.To
		for i := 0; i < len(appended) && appended[i].Appended <= min(empty, o.End); i++ {
			_, left := done(fates(appended[i]))
			empty = max(empty, min(left, appended[i].Removed))
		}
		q.Spells = append(q.Spells, experiments.Spell{Length: min(empty, o.End).Sub(p.To), Ended: empty != sim.Never})
	}
	return q
}

func sojourns(o *observation, args arguments) (took, ages []time.Duration) {
	fates := accountOf(o, args).fates(args)
	for e := range published(o, args) {
		if at, left := done(fates(e)); at != sim.Never && e.Appended <= at {
			took = append(took, at.Sub(e.Appended))
		} else if min(left, e.Removed) == sim.Never && e.Appended <= o.End {
			ages = append(ages, o.End.Sub(e.Appended))
		}
	}
	return took, ages
}
