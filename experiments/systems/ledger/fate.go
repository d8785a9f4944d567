package ledger

import "nines/experiments/internal/judge"

var _ judge.Declining = (*options)(nil)

// MayDecline tells whether items can be sold out, or a share of the operations gets a no.
func (o *options) MayDecline() bool { return o.Stock != nil || o.Declines > 0 }
