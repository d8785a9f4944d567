package log

import (
	"slices"
	"sync"

	"nines/experiments/internal/vocabulary/contract"
	"nines/experiments/systems/internal/shared"
	"nines/nodes/ask"
	"nines/nodes/disk"
	protocol "nines/nodes/messaging/log"
	"nines/sim"
	"nines/workloads/history"
)

var _ contract.Keeper = account{}

// survivingState is what the brokers have left.
type survivingState struct {
	leaderless map[*protocol.Entry]contract.Effects // the records of partitions whose latest leader has stopped
	records    func() map[ask.Value][]*protocol.Entry
}

// survey takes any replica of a partition for its next leader.
func (s *system) survey(l *protocol.Ledger) survivingState {
	r := survivingState{make(map[*protocol.Entry]contract.Effects), sync.OnceValue(func() map[ask.Value][]*protocol.Entry {
		all := make(map[ask.Value][]*protocol.Entry, len(l.Entries))
		for _, e := range l.Entries {
			all[e.Value] = append(all[e.Value], e)
		}
		return all
	})}
	brokers := make(map[int64]shared.Replica[*protocol.Entry])
	for p, b := range l.Books {
		if b.Serving {
			continue
		}
		var replicas shared.Replicas[*protocol.Entry]
		for _, number := range s.log.Replicas[p] {
			if brokers[number].Has == nil {
				brokers[number] = s.surveyBroker(number)
			}
			replicas = append(replicas, brokers[number])
		}
		for _, e := range b.Log {
			r.leaderless[e] = replicas.Has(e)
		}
	}
	return r
}

func (s *system) surveyBroker(number int64) shared.Replica[*protocol.Entry] {
	records, health := s.log.Survey(s.world.Cluster.Node(s.log.Brokers[number]))
	return shared.Replica[*protocol.Entry]{
		Has:       func(e *protocol.Entry) contract.Effects { return contract.Once(records[e], false) },
		Electable: health != disk.Damaged, Damaged: health == disk.Damaged,
	}
}

// stored tells whether a record is in its partition.
func (r survivingState) stored(e *protocol.Entry) contract.Effects {
	if left, ok := r.leaderless[e]; ok {
		return left
	}
	return contract.Once(e.Copies > 0, false)
}

// Surviving tells whether a record has reached its groups, or still can. Unlike the measure "lost" it
// does not miss one that all groups have handled, because its work is done.
func (r survivingState) Surviving(op *history.Op) contract.Effects {
	surely, possibly := false, false
	for _, e := range r.records()[op.Arg] {
		left := r.stored(e)
		if len(e.Fates) > 0 && !slices.ContainsFunc(e.Fates, func(f protocol.Fate) bool { return f.Handled == sim.Never }) {
			surely = true
		} else if !slices.ContainsFunc(e.Fates, isPassedOver) {
			surely, possibly = surely || left.Least > 0, possibly || left.Most > 0
		}
	}
	return contract.Once(surely, possibly)
}

func isPassedOver(f protocol.Fate) bool {
	return f.Handled == sim.Never && f.Left != sim.Never && f.Open == 0
}
