package shared

import (
	"nines/experiments"
	"nines/nodes"
)

// Switchable is an Instance that obeys the fault transfer, although it is no consensus group.
type Switchable interface {
	// Transfer moves the lead to one of some machines. It misses if none of them is its own.
	Transfer(f *experiments.Fault, to []nodes.ID) experiments.Strike
}

// SwitchableOptions are the options that build a Switchable.
type SwitchableOptions interface {
	// AcceptTransfer notes that the scenario has such a fault. It returns why the lead cannot move, or nil.
	AcceptTransfer() error
}
