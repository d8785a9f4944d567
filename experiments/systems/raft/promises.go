package raft

import "nines/experiments/internal/judge"

var _ judge.Promising = (*Options)(nil)

// Promises says that no confirmed data is lost.
func (*Options) Promises() []string { return []string{judge.NoLoss} }
