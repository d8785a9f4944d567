package service

import (
	"nines/experiments/internal/judge"
	"nines/nodes"
)

var _ judge.Interchangeable = (*farm)(nil)

// Interchangeable returns the machines, unless a hash gives each of them its own clients.
func (f *farm) Interchangeable() []nodes.ID {
	if f.options.balance == "ip-hash" {
		return nil
	}
	return f.machines
}
