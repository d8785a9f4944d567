package hdfs

import (
	"fmt"
	"slices"
	"time"

	"nines/experiments"
	"nines/experiments/internal/scenarios/faultkind"
	"nines/experiments/measures"
	protocol "nines/nodes/storage/hdfs"
	"nines/sim"
	"nines/sim/words"
)

func accountOf(o *experiments.Observation, args experiments.Arguments) *account {
	return o.Account(args["system"]).(*account)
}

// audits are the measures of the true state at the end of a run.
func audits() []*experiments.Measure {
	audit := func(name, counts, clause, label, title, doc string, of func(*account) int64) *experiments.Measure {
		return &experiments.Measure{
			Name: name, Args: []experiments.Arg{measures.System}, Unit: experiments.Count, Counts: counts, Whole: true, Clause: clause, Label: label, Title: title, Example: name + "(fs)", Doc: doc,
			Evaluate: func(o *experiments.Observation, args experiments.Arguments) experiments.Quantity {
				return experiments.Quantity{Unit: experiments.Count, Num: of(accountOf(o, args))}
			},
		}
	}
	return []*experiments.Measure{
		audit("lost", "blocks", "the system SYSTEM lost VALUE blocks", "blocks that SYSTEM lost", "blocks lost",
			"How many blocks were permanently lost. A block is lost if too few intact replicas remain on disk at the end of the "+
				"run, whether or not the NameNode knows. A lost block still counts if its file was overwritten later. A crashed machine keeps "+
				"its disks, so its blocks are not lost: see `missing`. If the edit log is lost, all blocks are lost.",
			func(a *account) int64 { return a.Lost + a.Gone }),
		audit("missing", "blocks", "in the end SYSTEM was missing VALUE blocks", "blocks of SYSTEM that cannot be read", "unreadable blocks",
			"How many blocks cannot be read at the end of the run. They are either lost, or their intact replicas are on failed disks or on DataNodes that are down. "+
				"With `erasure.read`, a block also counts if fewer fragments than that are left.",
			func(a *account) int64 { return a.Missing }),
		audit("corrupt", "blocks", "in the end SYSTEM had VALUE blocks with a corrupt replica", "blocks of SYSTEM with a corrupt replica", "blocks with a corrupt replica",
			"How many blocks have a corrupt replica at the end of the run, whether or not it has been "+
				"detected. count(corrupt-replica) gives the number of corrupt replicas that were detected.",
			func(a *account) int64 { return a.Corrupt }),
		audit("lost-writes", "writes", "the system SYSTEM lost VALUE writes that it had acknowledged", "acknowledged writes that SYSTEM lost", "acknowledged writes lost",
			"How many writes and deletions a NameNode acknowledged that the next active NameNode would not find in the edit log.",
			func(a *account) int64 { return a.LostWrites }),
	}
}

// rules are the judgements.
func rules() []*experiments.Measure {
	rule := func(name, doc string, judge func(*experiments.Observation, *account) experiments.Quantity) *experiments.Measure {
		return &experiments.Measure{
			Name: name, Args: []experiments.Arg{measures.System}, Unit: experiments.Judgement, Whole: true, Example: name + "(fs)", Doc: doc,
			Evaluate: func(o *experiments.Observation, args experiments.Arguments) experiments.Quantity {
				return judge(o, accountOf(o, args))
			},
		}
	}
	progress := rule("replicated", "Checks that, after the last fault, every readable block returns to full replication "+
		"on as many racks as the key `placement` requires. If too few racks are up, all racks that are up are enough. "+
		"The result is undecided while the NameNode may still finish the repairs, or while the block scanner has yet to detect bit rot. A "+
		"run is not evaluated if it ends without a working NameNode, with a fault that obstructs re-replication, with missing blocks, or with too "+
		"few DataNodes or too little space for all replicas. `nines hunt` applies this check to every `hdfs` system.", replicated)
	progress.Progress = true
	return []*experiments.Measure{
		rule("intact", "Checks that every read returned the data that was written. With "+
			"`fidelity: counters`, a faster and less detailed mode, no data is stored, so the check always passes.", func(_ *experiments.Observation, a *account) experiments.Quantity {
			if a.WrongReads > 0 {
				return verdict("clients read data that differs from what was written, in " + words.Count(a.WrongReads, "block"))
			}
			return verdict("")
		}),
		rule("invariants", "Checks that the edit log has exactly one edit per transaction ID "+
			"(txid), and that each NameNode that becomes active finds all committed edits.", func(_ *experiments.Observation, a *account) experiments.Quantity {
			return verdict(a.Fork)
		}),
		progress,
	}
}

// verdict returns a violation, or that the rule holds if there is no reason.
func verdict(reason string) experiments.Quantity {
	if reason == "" {
		return experiments.Quantity{Unit: experiments.Judgement, Verdict: experiments.Holds}
	}
	return experiments.Quantity{Unit: experiments.Judgement, Verdict: experiments.Violated, Reason: reason}
}

// leadsToRepair tells whether the NameNode makes new copies of the blocks that a fault takes away.
func leadsToRepair(f *experiments.Fault) bool {
	t := &f.Kind.Traits
	_, retires := f.Harm.(decommission)
	return retires || t.EndsProcess() || t.Disk == faultkind.DiskFailed || t.Disk == faultkind.DiskDead
}

func replicated(o *experiments.Observation, a *account) experiments.Quantity {
	hinders := func(p *experiments.Episode) bool {
		lasts := p.To == sim.Never && p.As != nil && !p.As.Kind.Instant
		return lasts && !leadsToRepair(p.As)
	}
	hindered := slices.ContainsFunc(o.Episodes, hinders)
	noNameNode := a.Short > 0 && !a.Serving && a.Until <= o.End
	beyondRepair := a.Short == 0 && a.Thin+a.Missing > 0
	switch {
	case hindered || noNameNode || beyondRepair:
		return experiments.Quantity{Unit: experiments.Judgement, Missing: true, Unknown: !hindered && a.Short > 0}
	case a.Short == 0:
		return verdict("")
	case a.Until > o.End || a.Short == a.Unnoticed && a.scanned > o.End:
		return experiments.Quantity{Unit: experiments.Judgement}
	}
	return verdict(fmt.Sprintf("at %v, %s had too few replicas or racks, and the NameNode had stopped repairing", o.End, words.Count(a.Short, "block")))
}

// histories are the measures of what happened in time.
func histories() []*experiments.Measure {
	fault := []experiments.Arg{measures.System, {Name: "fault", Type: experiments.ArgFault}}
	return []*experiments.Measure{
		{Name: "under-replicated", Args: []experiments.Arg{measures.System, measures.When}, Unit: experiments.PerOperation, Counts: "blocks", Evaluate: underReplicated,
			Clause: "on average, SYSTEM knew of VALUE blocks with too few replicas WHEN", Label: "under-replicated blocks of SYSTEM WHEN",
			Title: "under-replicated blocks", Example: "under-replicated(fs)",
			Doc: "The number of blocks that the active NameNode knows to need re-replication, averaged over time. These blocks are still readable, " +
				"but have too few replicas or are on too few racks. The blocks of an unresponsive DataNode count only once it is declared dead."},
		{Name: "detection", Args: fault, Unit: experiments.Span, Whole: true, Evaluate: detection,
			Clause: "the time for the NameNode of SYSTEM to declare a DataNode dead after fault FAULT was VALUE", Label: "time from FAULT until SYSTEM declares a DataNode dead",
			Title: "time to declare a DataNode dead", Example: "detection(fs, crash)",
			Doc: "The time from the first occurrence of a fault until the active NameNode next declares a DataNode dead. The value is unknown if no DataNode is declared dead."},
		{Name: "replication-time", Args: fault, Unit: experiments.Recovery, Whole: true, Evaluate: replicationTime,
			Clause: "the time from fault FAULT to the full replication of all blocks of SYSTEM was VALUE", Label: "time from FAULT to full replication of SYSTEM",
			Title: "time to full replication", Example: "replication-time(fs, crash)",
			Doc: "The median time from an occurrence of a fault until all blocks are fully replicated again, " +
				"including the time that the NameNode needs to detect the failure. The clock keeps running while a block is " +
				"missing or the damage is undetected. For the copying alone, use duration(re-replication)."},
		{Name: "throughput", Args: []experiments.Arg{measures.System, {Name: "kind", Type: experiments.ArgKind, Optional: true}, measures.When}, Unit: experiments.PerOperation, Counts: "MB/s", Evaluate: throughput,
			Clause: "the KIND of SYSTEM moved VALUE MB per second WHEN", Label: "data moved by the KIND of SYSTEM WHEN, MB/s",
			Title: "throughput of KIND, MB/s", Example: "throughput(fs, reads)",
			Doc: "Megabytes (10^6 bytes) per second that clients read or wrote. Each block counts once, when its transfer " +
				"completes, even if the operation fails later. Re-replication traffic is excluded: see `transferred`."},
	}
}

// underReplicated adds up in milliseconds, so that a large cluster does not overflow.
func underReplicated(o *experiments.Observation, args experiments.Arguments) experiments.Quantity {
	q, samples := experiments.Quantity{Unit: experiments.PerOperation}, accountOf(o, args).Samples
	for _, w := range o.Measured(args) {
		q.Den += w.To.Sub(w.From).Milliseconds()
		for i, s := range samples {
			end := w.To
			if i+1 < len(samples) {
				end = min(end, samples[i+1].At)
			}
			q.Num += s.UnderReplicated * max(0, end.Sub(max(s.At, w.From)).Milliseconds())
		}
	}
	return q
}

func detection(o *experiments.Observation, args experiments.Arguments) experiments.Quantity {
	strikes := measures.Strikes(o, args["fault"])
	for _, c := range o.Occurrences {
		if strikes != nil && c.System == args["system"] && c.Event == protocol.Dead.Name && c.From >= strikes[0].From {
			return experiments.Quantity{Unit: experiments.Span, Num: int64(c.From.Sub(strikes[0].From))}
		}
	}
	return experiments.Quantity{Unit: experiments.Span, Missing: true, Unknown: strikes != nil}
}

func replicationTime(o *experiments.Observation, args experiments.Arguments) experiments.Quantity {
	q, a := experiments.Quantity{Unit: experiments.Recovery}, accountOf(o, args)
	rots := slices.ContainsFunc(o.Episodes, func(p *experiments.Episode) bool {
		return p.Fault == args["fault"] && p.As != nil && p.As.Kind.Traits.Corrupts()
	})
	for _, strike := range measures.Strikes(o, args["fault"]) {
		spell := experiments.Spell{Length: o.End.Sub(strike.From)}
		for i, s := range a.Samples[1:] {
			// This may be the end of earlier trouble, before the NameNode has felt the strike.
			premature := i+2 < len(a.Samples) && a.Samples[i+2].At <= strike.From.Add(a.notice)
			becomesWhole := s.At > strike.From && s.Whole && !a.Samples[i].Whole
			rotten := s.Rotten && rots
			if becomesWhole && !rotten && !premature {
				spell = experiments.Spell{Length: s.At.Sub(strike.From), Ended: true}
				break
			}
		}
		q.Spells = append(q.Spells, spell)
	}
	return q
}

// throughput: a byte a microsecond is a megabyte a second.
func throughput(o *experiments.Observation, args experiments.Arguments) experiments.Quantity {
	q := experiments.Quantity{Unit: experiments.PerOperation}
	for _, w := range o.Measured(args) {
		q.Den += int64(w.To.Sub(w.From) / time.Microsecond)
	}
	for m := range measures.Began(o, args, accountOf(o, args).Moves, func(m *protocol.Move) sim.Time { return m.At }) {
		if kind := args["kind"]; kind == "" || m.Write == (kind == "writes") {
			q.Num += m.Bytes
		}
	}
	return q
}
