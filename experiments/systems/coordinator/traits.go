package coordinator

import "nines/experiments/internal/scenarios/traits"

// Traits implements traits.Described.
func (o *workerOptions) Traits() traits.Traits {
	return traits.Traits{ReliesOn: []string{o.coordinator}}
}
