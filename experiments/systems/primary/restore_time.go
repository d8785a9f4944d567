package primary

import (
	"time"

	"nines/sim/dist"
)

// restoreTime returns the mean time until people begin a restore, and the time that it takes.
func (c *copies) restoreTime() time.Duration {
	isMalformed := c.restore != nil && c.restore.After == nil // the decoder is about to reject it
	if !c.any() || isMalformed {
		return 0
	}
	return time.Duration(dist.Saturate(c.operator().After.Mean() + float64(c.usualRestore())))
}
