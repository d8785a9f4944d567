package ledger

import (
	"nines/experiments/internal/vocabulary/contract"
	"nines/sim"
)

var _ contract.Stocked = instance{}

// Sales goes by the books, so a unit that was given back does not count.
func (b instance) Sales(since sim.Time) (stock int64, taken map[uint64]int64) {
	if b.settings.Stock == nil {
		return 0, nil
	}
	taken = make(map[uint64]int64)
	for _, e := range b.settings.Books.Entries {
		if e.At >= since {
			taken[e.Key] += e.Units()
		}
	}
	return *b.settings.Stock, taken
}
