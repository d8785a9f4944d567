package queue

import "nines/experiments/internal/scenarios/traits"

// Traits implements traits.Described.
func (o *options) Traits() traits.Traits {
	return traits.Traits{Promises: []string{traits.NoLoss}, Managed: o.managed}
}
