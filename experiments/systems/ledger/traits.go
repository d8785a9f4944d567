package ledger

import "nines/experiments/internal/scenarios/traits"

// Traits implements traits.Described.
func (o *options) Traits() traits.Traits {
	t := traits.Traits{Promises: []string{traits.NoLoss}, MayDecline: o.Stock != nil || o.Declines > 0}
	if o.Stock != nil && *o.Stock != 0 { // a request for a sold-out item costs the other systems nothing
		t.Shortcuts = []traits.Shortcut{traits.EndlessStock}
	}
	return t
}
