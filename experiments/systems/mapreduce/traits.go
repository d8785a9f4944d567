package mapreduce

import "nines/experiments/internal/scenarios/traits"

// Traits implements traits.Described.
func (*options) Traits() traits.Traits {
	return traits.Traits{IgnoresPatience: true}
}
