package sharded

import (
	"sync"

	"nines/experiments"
	"nines/experiments/internal/vocabulary/contract"
	"nines/experiments/systems/internal/shared"
	"nines/nodes/ask"
	"nines/nodes/consensus/host"
	protocol "nines/nodes/transactions/sharded"
	"nines/workloads/history"
)

func lost() *experiments.Measure {
	return contract.LostMeasure("writes", "A write or transaction is lost if one of its shards does not have it at the end of the "+
		"run. If a shard has only prepared the transaction, it is lost if the coordinator has lost the commit decision.")
}

// survivingState is what the machines have left. It is empty in a run without histories.
type survivingState struct {
	shards []shared.Replicas[protocol.Write]
	writes func() map[ask.ID][]protocol.Write // by attempt, if they came to a commit
}

var _ contract.Keeper = account{}

func (s *store) survey() (r survivingState) {
	writes := s.Ledger.Writes
	if writes == nil {
		return r
	}
	var decisions []shared.Replicas[protocol.Write]
	for _, group := range s.Coordinators {
		decisions = append(decisions, shared.OfLogs(host.Survey(s.world.Cluster, group, nil), func(l *host.Log) func(protocol.Write) contract.Effects {
			commits := protocol.ReadCoordinator(l)
			return func(w protocol.Write) contract.Effects { return contract.Once(commits(w), false) }
		}))
	}
	for _, group := range s.Shards {
		r.shards = append(r.shards, shared.OfLogs(host.Survey(s.world.Cluster, group, nil), func(l *host.Log) func(protocol.Write) contract.Effects {
			has := protocol.ReadShard(l)
			return func(w protocol.Write) contract.Effects {
				if committed, prepared := has(w); committed || !prepared {
					return contract.Once(committed, false)
				}
				return decisions[w.Coordinator()].Has(w)
			}
		}))
	}
	r.writes = sync.OnceValue(func() map[ask.ID][]protocol.Write {
		all := make(map[ask.ID][]protocol.Write)
		for _, w := range writes {
			if w.Stamp() != 0 {
				all[w.Attempt()] = append(all[w.Attempt()], w)
			}
		}
		return all
	})
	return r
}

// Surviving counts the transactions of an attempt that are left at all of their shards. A request
// that arrives twice runs twice, with two stamps.
func (r survivingState) Surviving(op *history.Op) (left contract.Effects) {
	writes := r.writes()[op.ID]
	if writes == nil {
		return contract.Once(op.Outcome == ask.OK, false) // one that only read has nothing to lose
	}
	partial := make(map[int64]contract.Effects, 1)
	for _, w := range writes {
		e := r.shards[w.Shard].Has(w)
		if others, ok := partial[w.Stamp()]; ok {
			e = contract.Effects{Least: min(e.Least, others.Least), Most: min(e.Most, others.Most)}
		}
		partial[w.Stamp()] = e
	}
	for stamp, e := range partial {
		if e.Most > 0 {
			left = contract.Effects{Least: left.Least + e.Least, Most: left.Most + e.Most, Place: max(left.Place, stamp)}
		}
	}
	return left
}
