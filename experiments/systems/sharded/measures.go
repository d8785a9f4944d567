package sharded

import (
	"fmt"
	"slices"
	"time"

	"nines/experiments"
	"nines/experiments/internal/scenarios/schedule"
	"nines/experiments/internal/vocabulary/fates"
	"nines/experiments/measures"
	"nines/nodes/ask"
	protocol "nines/nodes/transactions/sharded"
	"nines/sim"
	"nines/sim/words"
)

type (
	observation = experiments.Observation
	arguments   = experiments.Arguments
	quantity    = experiments.Quantity
)

// ofTransactions returns the measures of aborts, locks and load.
func ofTransactions() []*experiments.Measure {
	plain := []experiments.Arg{measures.System, measures.When}
	cause := experiments.Arg{Name: "cause", Type: experiments.ArgText, Optional: true, Doc: words.List(causes(), "or") + "; default: all but rollback"}
	ofCause := []experiments.Arg{measures.System, cause, measures.When}
	waits := lengths(func(a account) []protocol.Spell { return a.Ledger.Waits })
	return []*experiments.Measure{
		{Name: "aborts", Args: ofCause, Unit: experiments.Count, Counts: "transactions", Whole: true, Check: checkCause,
			Evaluate: func(o *observation, args arguments) quantity {
				return quantity{Unit: experiments.Count, Num: aborts(o, args).Num}
			},
			Clause: "the system SYSTEM had VALUE CAUSE aborts WHEN", Label: "CAUSE aborts in SYSTEM WHEN",
			Title: "CAUSE aborts", Example: "aborts(db, deadlock)",
			Doc: "How many transactions were aborted, optionally for one cause. `write-conflict`: another " +
				"transaction wrote one of the same keys after this one took its snapshot. `read-conflict`: another transaction " +
				"wrote a key that this one read, or has voted to commit on a key that this one writes. " +
				"`deadlock` and `lock-timeout`: the transaction was aborted while waiting for a lock. `timeout`: its deadline passed, or a " +
				"shard did not respond. `unavailable`: a shard rejected it or had lost its locks, or its coordinator stepped down. " +
				"`presumed`: recovery found no commit decision for it (presumed abort). `rollback`: it requested a rollback, would have " +
				"overdrawn an account, or was a compare-and-set that found a different value. Clients count a rollback as a success."},
		{Name: "abort-rate", Args: ofCause, Unit: experiments.Share, Whole: true, Check: checkCause, Evaluate: aborts,
			Clause: "VALUE of the transactions of SYSTEM ended in CAUSE aborts WHEN", Label: "transactions of SYSTEM that end in CAUSE aborts WHEN",
			Title: "transactions that end in CAUSE aborts", Example: "abort-rate(db)",
			Doc: "The share of transactions that were aborted, among those whose outcome a coordinator knows. Each attempt counts as a " +
				"transaction, and so does a standalone read or write, including the final read of a workload's `schedule` of scripted transactions. See `aborts` for the causes."},
		{Name: "lock-waits", Args: plain, Unit: experiments.Count, Counts: "statements", Whole: true,
			Evaluate: func(o *observation, args arguments) quantity {
				return quantity{Unit: experiments.Count, Num: int64(len(waits.Values(o, args)))}
			},
			Clause: "VALUE statements of SYSTEM waited for a lock WHEN", Label: "statements of SYSTEM that wait for a lock WHEN",
			Title: "statements that wait for a lock", Example: "lock-waits(db)",
			Doc: "How many statements had to wait for another transaction. A write waits for the lock on its " +
				"key. A read waits for the outcome of a transaction that may already have committed."},
		times("lock-wait", "wait for a lock", waits, "How long statements waited for a lock: the mean, or a "+
			"percentile. Statements that did not wait are excluded. Waits that ended in an abort are included."),
		{Name: "number", Args: []experiments.Arg{measures.System, {Name: "key", Type: experiments.ArgText, Doc: "the key, written as in a workload's `schedule`: x or 17"}}, Unit: experiments.Count, Whole: true, Histories: true,
			Check: func(_ *experiments.Scenario, args arguments) error {
				_, err := schedule.Key(args["key"])
				return err
			},
			Evaluate: number, Clause: "the key KEY of SYSTEM held VALUE at the end", Label: "final value of key KEY of SYSTEM",
			Title: "number at key KEY", Example: "number(db, x)",
			Doc: "The final value of a key, as returned by its last committed read. A workload's `schedule` of scripted transactions " +
				"ends with such a read. The measure has no value if that read missed a committed write."},
		{Name: "shard-load", Args: []experiments.Arg{measures.System, {Name: "shard", Type: experiments.ArgCount, Optional: true, Doc: "the number of the shard, starting at 1; default: the busiest shard"}, measures.When},
			Unit: experiments.Share, Whole: true, Check: checkShard, Evaluate: load,
			Clause: "VALUE of the statements of SYSTEM went to one shard SHARD WHEN", Label: "statements of SYSTEM at one shard SHARD WHEN",
			Title: "statements at one shard SHARD", Example: "shard-load(db, 2)",
			Doc: "The share of all reads and writes that went to the given shard, or by default to the busiest. With n evenly loaded shards it is 1/n."},
	}
}

// ofCommits returns the measures of two-phase commit.
func ofCommits() []*experiments.Measure {
	plain := []experiments.Arg{measures.System, measures.When}
	doubt := times("in-doubt", "time in doubt", lengths(doubts),
		"How long transactions were in doubt in two-phase commit: the mean, or a percentile (p100 is the longest). A transaction is in doubt from the "+
			"moment a shard votes yes until that shard learns the outcome. Meanwhile the shard can neither commit nor abort it, and keeps its locks. "+
			fates.WaitedDoc)
	return []*experiments.Measure{
		doubt,
		times("commit-time", "time to decide a two-phase commit", lengths(func(a account) []protocol.Spell { return a.Ledger.Decisions }),
			"The time from the first prepare message until the commit decision is on the coordinator's disk: the mean, or a "+
				"percentile. The coordinator responds to the client at that moment. Single-shard transactions are excluded."),
		times("completion-time", "time to complete a two-phase commit", lengths(func(a account) []protocol.Spell { return a.Ledger.Rounds }),
			"The time from the first prepare message until all shards have acknowledged the commit: the "+
				"mean, or a percentile. Transactions whose coordinator crashed in between are excluded."),
		{Name: "blocked", Args: plain, Unit: experiments.Share, Whole: true, Evaluate: blocked,
			Clause: "a transaction of SYSTEM was in doubt without its coordinator for VALUE of the time WHEN", Label: "time in which SYSTEM has a blocked transaction WHEN",
			Title: "time with a blocked transaction", Example: "blocked(db, during crash)",
			Doc: "The share of the time during which two-phase commit is blocked: at least one prepared transaction is waiting " +
				"for a coordinator that is down, paused or without a leader. The keys of a blocked transaction can be neither read nor written."},
		{Name: "doubtful", Args: plain, Unit: experiments.PerOperation, Counts: "transactions", Whole: true, Evaluate: doubtful,
			Clause: "on average VALUE transactions of SYSTEM were in doubt WHEN", Label: "transactions of SYSTEM in doubt WHEN",
			Title: "transactions in doubt", Example: "doubtful(db, during crash)",
			Doc: "The number of transactions in doubt, averaged over time. A transaction is in doubt while a shard has voted yes but does not know the outcome."},
		{Name: "forced-writes", Args: []experiments.Arg{measures.System}, Unit: experiments.PerOperation, Whole: true, Evaluate: forced,
			Clause: "a transaction of SYSTEM took VALUE forced writes", Label: "forced writes per transaction of SYSTEM",
			Title: "forced writes per transaction", Example: "forced-writes(db)",
			Doc: "The mean number of forced log writes per transaction, at its coordinator and its shards together, over " +
				"the whole run. A forced write is a record that must be on disk before the transaction can continue. " +
				"Each record counts once, even if several replicas write it or several records share one disk sync."},
	}
}

func times(name, noun string, values fates.Waited, doc string) *experiments.Measure {
	return &experiments.Measure{
		Name: name, Args: []experiments.Arg{measures.System, measures.Percentile, measures.When}, Unit: experiments.Span, Whole: true, Evaluate: values.Evaluate, Values: values.Values,
		Clause: "the PERCENTILE " + noun + " in SYSTEM WHEN was VALUE", Label: "PERCENTILE " + noun + " in SYSTEM WHEN", Title: "PERCENTILE " + noun, Example: name + "(db, p99)", Doc: doc,
	}
}

// lengths returns those of the spells that reach into the measured part of a run.
// The spells that matter during a fault have begun just before it.
func lengths(of func(account) []protocol.Spell) fates.Waited {
	return func(o *observation, args arguments) (took, ages []time.Duration) {
		windows := o.Measured(args)
		for _, s := range of(accountOf(o, args)) {
			for _, w := range windows {
				if s.From < w.To && s.To >= w.From {
					if s.To <= o.End {
						took = append(took, s.To.Sub(s.From))
					} else {
						ages = append(ages, o.End.Sub(s.From))
					}
					break
				}
			}
		}
		return took, ages
	}
}

func doubts(a account) (all []protocol.Spell) {
	for _, d := range a.Ledger.Doubts {
		all = append(all, d.Spell)
	}
	return all
}

func causes() (names []string) {
	for c := protocol.NoCause + 1; c <= protocol.RolledBack; c++ {
		names = append(names, c.String())
	}
	return names
}

func checkCause(_ *experiments.Scenario, args arguments) error {
	if cause := args["cause"]; cause != "" && !slices.Contains(causes(), cause) {
		return fmt.Errorf("%.40q is not a cause of aborts: choose %s", cause, words.List(causes(), "or"))
	}
	return nil
}

func aborts(o *observation, args arguments) quantity {
	ends := measures.Began(o, args, accountOf(o, args).Ledger.Ends, func(e *protocol.End) sim.Time { return e.At })
	return measures.ShareOf(ends, func(e *protocol.End) bool {
		involuntary := e.Cause != protocol.NoCause && e.Cause != protocol.RolledBack
		return e.Cause.String() == args["cause"] || args["cause"] == "" && involuntary
	})
}

func number(o *observation, args arguments) quantity {
	key, _ := schedule.Key(args["key"]) // it was checked
	var read *ask.Statement
	var written []ask.Value
	for _, op := range transactions(o, args) {
		for i, s := range op.Transaction.Statements {
			switch {
			case s.Key != key || !committed(op):
			case s.Action.Reads() && !s.Own:
				read = &op.Transaction.Statements[i]
			case s.Action.Writes():
				written = append(written, op.Arg)
			}
		}
	}
	if read == nil {
		return quantity{Unit: experiments.Count, Missing: true}
	}
	seen := slices.Sorted(slices.Values(read.List))
	outdated := slices.ContainsFunc(written, func(v ask.Value) bool {
		_, found := slices.BinarySearch(seen, v)
		return !found
	})
	return quantity{Unit: experiments.Count, Num: read.Number, Missing: outdated, Unknown: outdated}
}

func checkShard(s *experiments.Scenario, args arguments) error {
	if shards := int64(len(s.System(args["system"]).Options.(*options).shardGroups)); args["shard"] != "" && args.Count("shard") > shards {
		return fmt.Errorf("system %q has no shard %s: its last is %d", args["system"], args["shard"], shards)
	}
	return nil
}

func load(o *observation, args arguments) quantity {
	a, q := accountOf(o, args), quantity{Unit: experiments.Share}
	counts := make([]int64, len(a.Shards))
	for w := range measures.Began(o, args, a.Ledger.Work, func(w *protocol.Work) sim.Time { return w.At }) {
		counts[w.Shard], q.Den = counts[w.Shard]+int64(w.Keys), q.Den+int64(w.Keys)
	}
	if q.Num = slices.Max(counts); args["shard"] != "" {
		q.Num = counts[args.Count("shard")-1]
	}
	return q
}

func forced(o *observation, args arguments) quantity {
	l := accountOf(o, args).Ledger
	return quantity{Unit: experiments.PerOperation, Num: l.Forced, Den: int64(len(l.Ends))}
}
