package raid

import "nines/experiments/internal/scenarios/traits"

// Traits implements traits.Described. There is only one controller, so no request is resent to another.
func (*options) Traits() traits.Traits {
	return traits.Traits{Promises: []string{traits.NoLoss}, IgnoresPatience: true}
}
