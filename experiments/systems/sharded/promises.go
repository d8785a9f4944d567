package sharded

import "nines/experiments/internal/judge"

var _ judge.Promising = (*options)(nil)

// Promises says that no confirmed data is lost.
func (*options) Promises() []string { return []string{judge.NoLoss} }
