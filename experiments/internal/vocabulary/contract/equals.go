package contract

import "nines/nodes"

// Interchangeable is an Instance with machines that differ in nothing but their place. None of
// them has data, clients or a duty of its own, and no setting names one.
type Interchangeable interface {
	// Interchangeable returns these machines. It must not act on the world.
	Interchangeable() []nodes.ID
}
