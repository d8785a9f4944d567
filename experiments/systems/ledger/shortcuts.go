package ledger

import "nines/experiments/internal/vocabulary/contract"

var _ contract.Slow = (*options)(nil)

// Shortcuts keep the items from selling out, because a no costs the other systems nothing.
func (o *options) Shortcuts() []contract.Shortcut {
	if o.Stock == nil || *o.Stock == 0 {
		return nil
	}
	return []contract.Shortcut{contract.EndlessStock}
}
