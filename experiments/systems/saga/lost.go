package saga

import (
	"nines/experiments/internal/vocabulary/contract"
	"nines/workloads/history"
)

var _ contract.Keeper = account{}

// Surviving tells whether the orchestrator still has an order that it must keep.
func (a account) Surviving(write *history.Op) contract.Effects {
	switch o := a.Journal.Order(write.ID); {
	case o == nil:
		return contract.Effects{}
	case a.Volatile || o.Declined:
		return contract.Once(o.Declined || !a.unfinished(o) || !a.forgotten[o.ID], false)
	default:
		e := a.logs.Has(o.ID)
		return contract.Once(e.Least > 0, e.Most > 0)
	}
}
