package service

import (
	"nines/experiments/internal/vocabulary/contract"
	"nines/nodes"
)

var _ contract.Interchangeable = (*farm)(nil)

// Interchangeable returns the machines, unless a hash or lasting connections give each of them its own clients.
func (f *farm) Interchangeable() []nodes.ID {
	if f.options.balance == "ip-hash" || f.options.binds() {
		return nil
	}
	return f.machines
}
