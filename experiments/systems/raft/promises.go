package raft

import "nines/experiments/internal/vocabulary/contract"

var _ contract.Promising = (*Options)(nil)

// Promises says that no confirmed data is lost.
func (*Options) Promises() []string { return []string{contract.NoLoss} }
