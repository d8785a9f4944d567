package multi

import (
	"nines/experiments/internal/scenarios/traits"
	protocol "nines/nodes/replication/multi"
)

// Traits implements traits.Described. Only a stock can be sold out.
func (o *options) Traits() traits.Traits {
	t := traits.Traits{Promises: []string{traits.NoLoss}}
	if o.Data == protocol.Stock {
		t.MayDecline, t.Shortcuts = true, []traits.Shortcut{traits.EndlessStock}
	}
	return t
}
