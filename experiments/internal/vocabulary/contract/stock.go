package contract

import "nines/sim"

// Stocked is a system that declines the requests for a key once its stock is used up.
type Stocked interface {
	// Sales returns the stock that each key began with, and by how much those of the keys have
	// shrunk since an instant. taken is empty if there is no limit.
	Sales(since sim.Time) (stock int64, taken map[uint64]int64)
}
