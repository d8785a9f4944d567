package raft

import "nines/experiments/internal/scenarios/traits"

var _ traits.Promising = (*Options)(nil)

// Promises says that no confirmed data is lost.
func (*Options) Promises() []string { return []string{traits.NoLoss} }
