package ledger

import "nines/experiments/internal/judge"

var _ judge.Slow = (*options)(nil)

// Shortcuts keep the items from selling out, because a no costs the other systems nothing.
func (o *options) Shortcuts() []judge.Shortcut {
	if o.Stock == nil || *o.Stock == 0 {
		return nil
	}
	return []judge.Shortcut{judge.EndlessStock}
}
