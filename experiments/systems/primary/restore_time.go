package primary

import (
	"time"

	"nines/experiments/internal/vocabulary/contract"
	"nines/sim/dist"
)

var _ contract.Recovering = (*options)(nil)

// RestoreTime returns the mean time until people begin a restore, and the time that it takes.
func (c *copies) RestoreTime() time.Duration {
	if !c.any() {
		return 0
	}
	return time.Duration(dist.Saturate(c.operator().After.Mean() + float64(c.usualRestore())))
}
