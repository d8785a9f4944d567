package cache

import "nines/experiments/internal/scenarios/traits"

// Traits implements traits.Described. Without a store behind it, a cache has the only copy.
func (o *options) Traits() traits.Traits {
	return traits.Traits{HoldsCopies: len(o.calls) > 0}
}
