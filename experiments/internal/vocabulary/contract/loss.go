package contract

import (
	"iter"
	"slices"

	"nines/experiments"
	"nines/nodes/ask"
	"nines/workloads/history"
)

// This file counts acknowledged writes that a store has lost. An Observation is what a run has
// recorded, and an account is one system's part of that. A history lists the operations that a system
// received (was Asked), with their outcomes.

// Keeper is implemented by the account of a system that stores data. It is consulted only in runs
// that record operation histories.
type Keeper interface {
	// Surviving reports whether a write from Observation.Asked, acknowledged or not, is still in effect
	// at the end of the run. A write that a later one overwrote counts as surviving.
	Surviving(write *history.Op) Effects
}

// Delivering is a Keeper that need not keep what a client has received from it.
type Delivering interface {
	// Delivered returns the value that an operation has received, or ask.Nil.
	Delivered(op *history.Op) ask.Value
}

// Effects bounds the number of times that a write has taken effect. The bounds differ if that
// depends on events after the run, such as who wins the next election. The zero value is a lost
// write.
type Effects struct {
	Least, Most int64
	Place       int64 // of the last one in the store's order of the key's writes; 0: not known
}

// Once returns the effects of a write that surely or possibly survives, and is not repeated.
func Once(surely, possibly bool) (e Effects) {
	if surely {
		e.Least = 1
	}
	if surely || possibly {
		e.Most = 1
	}
	return e
}

// Loss lists the acknowledged writes that a system has lost.
type Loss struct {
	Writes   history.History // definitely lost
	InDoubt  bool            // further writes may be lost
	Doubtful []ask.ID        // those further writes, where they can be identified
}

// LossOf compares the writes that a system acknowledged with what it still stores. The result is
// cached per run. It is InDoubt if the system is no Keeper or its history was not recorded.
func LossOf(o *experiments.Observation, system string) Loss {
	return experiments.Once(o, "loss of "+system, func(whole *experiments.Observation) Loss {
		s := whole.Scenario
		keeper, ok := whole.Account(system).(Keeper)
		recorded := s.KeepsHistories() && (s.Recorded == nil || slices.Contains(s.Recorded, system)) // nil: all systems
		if !ok || !recorded {
			return Loss{InDoubt: true}
		}
		return lossIn(whole.AskedByKeys(system), keeper)
	})
}

// lossIn finds the lost writes in a history that is split by key. A value that was delivered to a
// client, such as a consumed message, is not lost.
func lossIn(parts iter.Seq[history.History], keeper Keeper) (l Loss) {
	delivering, _ := keeper.(Delivering)
	delivered, doubtful := make(map[ask.Value]bool), []ask.Value(nil)
	for part := range parts {
		for i := range part {
			op := &part[i]
			if delivering != nil {
				delivered[delivering.Delivered(op)] = true
			}
			if !op.Mutates() || op.Outcome != ask.OK {
				continue
			}
			if e := keeper.Surviving(op); e.Most == 0 {
				l.Writes = append(l.Writes, *op)
			} else if e.Least == 0 {
				doubtful, l.Doubtful = append(doubtful, op.Arg), append(l.Doubtful, op.ID) // Arg: the value written
			}
		}
	}
	l.Writes = slices.DeleteFunc(l.Writes, func(op history.Op) bool { return delivered[op.Arg] })
	l.InDoubt = slices.ContainsFunc(doubtful, func(v ask.Value) bool { return !delivered[v] })
	l.Writes.Sort()
	return l
}

// CountLost returns the value of a measure of losses. Certain ones are reported even if others are in doubt.
func CountLost(certain int64, inDoubt bool) experiments.Quantity {
	if inDoubt && certain == 0 {
		return experiments.Quantity{Unit: experiments.Count, Missing: true, Unknown: true, Reason: "it depends on a damaged disk, an election or a restore"}
	}
	return experiments.Quantity{Unit: experiments.Count, Num: certain}
}

// LostMeasure returns the measure "lost" of a kind whose account is a Keeper. things names its writes,
// and doc says when one is lost.
func LostMeasure(things, doc string) *experiments.Measure {
	return &experiments.Measure{
		Name: "lost", Args: []experiments.Arg{{Name: "system", Type: experiments.ArgSystem}},
		// It is defined only for a Whole run, and needs Histories, which it reads key by key.
		Unit: experiments.Count, Counts: things, Whole: true, Histories: true, ByKeys: true,
		Clause:  "the system SYSTEM lost VALUE " + things + " that it had acknowledged",
		Label:   "acknowledged " + things + " that SYSTEM lost",
		Title:   "acknowledged " + things + " lost",
		Example: "lost(store)",
		Doc: "How many acknowledged " + things + " were lost. " + doc + " Data on the disk of a machine that is down is not lost. " +
			"Only definite losses are counted. If there are none, but the outcome depends on a damaged disk or on the next election, the number is unknown.",
		Evaluate: func(o *experiments.Observation, args experiments.Arguments) experiments.Quantity {
			l := LossOf(o, args["system"])
			return CountLost(int64(len(l.Writes)), l.InDoubt)
		},
	}
}
