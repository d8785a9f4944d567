package convergence

import (
	"fmt"
	"iter"
	"time"

	"nines/experiments"
	"nines/experiments/internal/vocabulary/contract"
	"nines/experiments/measures"
	"nines/nodes/ask"
	"nines/sim"
	"nines/workloads/history"
)

// Account is what a store leaves for the measures, as an experiments.Accountant.
type Account struct {
	Spells []Spell
	// Lost and Discarded judge an acknowledged write by the store's rule for conflicts.
	Lost, Discarded func(write *history.Op) bool
	Partial         bool // a machine is down, and may hold what seems lost
}

// Measures returns the measures of a kind of system that leaves an Account.
func Measures() []*experiments.Measure {
	fault := experiments.Arg{Name: "fault", Type: experiments.ArgFault}
	grace := experiments.Arg{Name: "grace", Type: experiments.ArgSpan, Doc: "how long the replicas may take to converge"}
	return []*experiments.Measure{
		{Name: "divergent", Args: []experiments.Arg{measures.System, measures.When}, Unit: experiments.PerOperation, Counts: "keys", Evaluate: divergent,
			Clause:  "on average, VALUE keys of SYSTEM differed between replicas WHEN",
			Label:   "keys of SYSTEM whose replicas differ WHEN",
			Title:   "keys whose replicas differ",
			Example: "divergent(store, after cut)",
			Doc: "The number of keys whose replicas differ, averaged over time. A key also counts while a write to it is still being " +
				"replicated. For a machine that is down, the data that it last held is compared."},
		{Name: "unrepaired", Args: []experiments.Arg{measures.System}, Unit: experiments.Count, Counts: "keys", Whole: true, Evaluate: unrepaired,
			Clause:  "at the end, VALUE keys of SYSTEM differed between replicas",
			Label:   "keys of SYSTEM whose replicas differ at the end",
			Title:   "keys whose replicas differ at the end",
			Example: "unrepaired(store)",
			Doc:     "How many keys differ between replicas at the end of the run."},
		{Name: "convergence", Args: []experiments.Arg{measures.System, fault}, Unit: experiments.Recovery, Whole: true, Evaluate: convergence, Values: convergenceTimes,
			Clause:  "the convergence time of SYSTEM after the end of fault FAULT was VALUE",
			Label:   "time from the end of FAULT until the replicas of SYSTEM converge",
			Title:   "time until the replicas converge",
			Example: "convergence(store, cut)",
			Doc: "The median time from the end of a fault until the replicas have converged. They have converged when each key that " +
				"differed at the end of the fault has been equal on all its replicas at least once. A key that is written continuously may never " +
				"converge. If the run ends or the fault occurs again first, the time is treated as a lower bound (censored; Kaplan and Meier, 1958)."},
		{Name: "converges", Args: []experiments.Arg{measures.System, grace}, Unit: experiments.Judgement, Whole: true, Evaluate: converges,
			Example: "converges(store, 5s)",
			Doc: "Eventual consistency with a time limit. The check is violated if the replicas of a key still differ when the grace " +
				"period has passed since both the last fault and the key's last write. A new write can hide an earlier divergence, so use many keys. A " +
				"run is not checked if it ends less than the grace period after its last fault, or with a machine down."},
		contract.LostMeasure("writes", "A write is lost if no machine holds either that write or one that supersedes it. Writing the same "+
			"key after the loss does not undo the loss."),
		{Name: "discarded", Args: []experiments.Arg{measures.System}, Unit: experiments.Count, Counts: "writes", Whole: true, Histories: true, ByKeys: true, Evaluate: discarded,
			Clause:  "the system SYSTEM discarded VALUE acknowledged writes in conflicts",
			Label:   "acknowledged writes that SYSTEM discarded",
			Title:   "acknowledged writes discarded",
			Example: "discarded(store)",
			Doc: "How many acknowledged writes were discarded to resolve a conflict. A write is discarded when it loses to another write " +
				"that was accepted without knowledge of it. With last-writer-wins, this happens when both sides of a network partition write the same " +
				"key, or when clock skew lets an older write win. A write does not count if it had already been overwritten on its own side of the " +
				"partition. In a `quorum` store, it also does not count if a concurrent write superseded it before it was acknowledged. Siblings (concurrent values that are all kept), " +
				"counters and sets discard nothing."},
	}
}

// account lets a store embed an Account in one with more in it.
func (a Account) account() Account { return a }

func accountOf(o *experiments.Observation, args experiments.Arguments) Account {
	return o.Account(args["system"]).(interface{ account() Account }).account()
}

// divergent adds up in microseconds, so that a long run does not overflow.
func divergent(o *experiments.Observation, args experiments.Arguments) experiments.Quantity {
	q := experiments.Quantity{Unit: experiments.PerOperation}
	for _, w := range o.Measured(args) {
		q.Den += w.To.Sub(w.From).Microseconds()
		for _, s := range accountOf(o, args).Spells {
			q.Num += max(0, min(s.To, w.To).Sub(max(s.From, w.From))).Microseconds()
		}
	}
	return q
}

func unrepaired(o *experiments.Observation, args experiments.Arguments) experiments.Quantity {
	q := experiments.Quantity{Unit: experiments.Count}
	for _, s := range accountOf(o, args).Spells {
		if s.To == sim.Never {
			q.Num++
		}
	}
	return q
}

func convergence(o *experiments.Observation, args experiments.Arguments) experiments.Quantity {
	q, strikes := experiments.Quantity{Unit: experiments.Recovery}, o.Windows("during "+args["fault"])
	for i, strike := range strikes {
		healed, agreed, limit := strike.To, strike.To, o.End
		if i+1 < len(strikes) {
			limit = strikes[i+1].From
		}
		for _, s := range accountOf(o, args).Spells {
			if s.From <= healed {
				agreed = max(agreed, s.To)
			}
		}
		if healed < limit {
			q.Spells = append(q.Spells, experiments.Spell{Length: min(agreed, limit).Sub(healed), Ended: agreed <= limit})
		}
	}
	return q
}

func convergenceTimes(o *experiments.Observation, args experiments.Arguments) []time.Duration {
	return measures.Ended(convergence(o, args))
}

func converges(o *experiments.Observation, args experiments.Arguments) experiments.Quantity {
	healed, grace := contract.LastHealing(o), args.Span("grace")
	if o.End.Sub(healed) <= grace || accountOf(o, args).Partial {
		return experiments.Quantity{Unit: experiments.Judgement, Missing: true, Unknown: o.End.Sub(healed) > grace}
	}
	for _, s := range accountOf(o, args).Spells {
		if quiet := max(healed, s.Written); min(s.To, o.End).Sub(quiet) > grace {
			return experiments.Quantity{Unit: experiments.Judgement, Verdict: experiments.Violated,
				Reason: fmt.Sprintf("the replicas of key %d still differed at %v, with no fault and no new value since %v", s.Key, quiet.Add(grace), quiet)}
		}
	}
	return experiments.Quantity{Unit: experiments.Judgement, Verdict: experiments.Holds}
}

var _ contract.Keeper = Account{}

// Surviving tells the measures what the store has left of a write, as far as Lost and Partial say it.
func (a Account) Surviving(write *history.Op) contract.Effects {
	if write.Outcome != ask.OK || a.Lost == nil {
		return contract.Once(false, true)
	}
	return contract.Once(!a.Lost(write), a.Partial)
}

func discarded(o *experiments.Observation, args experiments.Arguments) experiments.Quantity {
	return acknowledged(o.AskedByKeys(args["system"]), accountOf(o, args).Discarded)
}

// acknowledged counts the acknowledged writes that match.
func acknowledged(parts iter.Seq[history.History], match func(*history.Op) bool) experiments.Quantity {
	q := experiments.Quantity{Unit: experiments.Count}
	for h := range parts {
		for i := range h {
			if op := &h[i]; op.Verb.Mutates && op.Outcome == ask.OK && match(op) {
				q.Num++
			}
		}
	}
	return q
}
