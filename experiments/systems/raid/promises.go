package raid

import "nines/experiments/internal/vocabulary/contract"

var _ contract.Promising = (*options)(nil)

// Promises says that no confirmed data is lost.
func (*options) Promises() []string { return []string{contract.NoLoss} }
