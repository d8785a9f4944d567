package lent

import "nines/experiments/internal/scenarios/traits"

// Traits implements traits.Described.
func (*options) Traits() traits.Traits {
	return traits.Traits{Promises: []string{traits.NoLoss}, IgnoresPatience: true}
}
