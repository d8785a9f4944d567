package ledger

import (
	"sync"

	"nines/experiments/internal/vocabulary/contract"
	"nines/experiments/systems/internal/shared"
	"nines/nodes/ask"
	protocol "nines/nodes/transactions/ledger"
	"nines/workloads/history"
)

// survivingState is what the machines of a ledger have left.
type survivingState struct {
	logs    shared.Replicas[ask.ID]
	effects func() map[ask.ID][]ask.ID // by operation: its attempts that took or gave back a unit
}

func (b instance) survey() contract.Keeper {
	entries := b.settings.Books.Entries
	return survivingState{shared.OfGroup(b.world, b.machines, protocol.Logged), sync.OnceValue(func() map[ask.ID][]ask.ID {
		all := make(map[ask.ID][]ask.ID)
		for _, e := range entries {
			if e.Units() != 0 {
				all[e.ID.Operation()] = append(all[e.ID.Operation()], e.ID)
			}
		}
		return all
	})}
}

// Surviving tells whether the log has an effect of an operation. One without any, such as a no, cannot be lost.
func (r survivingState) Surviving(write *history.Op) contract.Effects {
	attempts := r.effects()[write.ID.Operation()]
	surely, possibly := attempts == nil, false
	for _, id := range attempts {
		e := r.logs.Has(id)
		surely, possibly = surely || e.Least > 0, possibly || e.Most > 0
	}
	return contract.Once(surely, possibly)
}
