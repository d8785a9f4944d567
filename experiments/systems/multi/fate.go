package multi

import (
	"nines/experiments/internal/vocabulary/contract"
	"nines/experiments/internal/vocabulary/fates"
	"nines/nodes/ask"
	protocol "nines/nodes/replication/multi"
	"nines/sim"
)

var (
	_ fates.DecliningByResult = (*options)(nil)
	_ contract.Stocked        = (*built)(nil)
)

// Declines tells whether a buyer has got nothing.
func (o *options) Declines(v *ask.Verb, result ask.Value) bool {
	return v == protocol.Buy && result == 0
}

type sale struct {
	at  sim.Time
	key uint64
}

// Sales counts the items that the primaries have sold.
func (b *built) Sales(since sim.Time) (stock int64, taken map[uint64]int64) {
	taken = make(map[uint64]int64)
	for _, s := range b.sales {
		if s.at >= since {
			taken[s.key]++
		}
	}
	return b.stock, taken
}
