package multi

import "nines/experiments/internal/verdicts/judge"

var _ judge.Promising = (*options)(nil)

// Promises says that no confirmed data is lost.
func (*options) Promises() []string { return []string{judge.NoLoss} }
