package saga

import (
	"nines/experiments/internal/judge"
	"nines/workloads/history"
)

var _ judge.Keeper = account{}

// Surviving tells whether the orchestrator still has an order that it must keep.
func (a account) Surviving(write *history.Op) judge.Effects {
	switch o := a.Journal.Order(write.ID); {
	case o == nil:
		return judge.Effects{}
	case a.Volatile || o.Declined:
		return judge.Once(o.Declined || !a.unfinished(o) || !a.forgotten[o.ID], false)
	default:
		e := a.logs.Has(o.ID)
		return judge.Once(e.Least > 0, e.Most > 0)
	}
}
