package trial

import (
	"nines/experiments/internal/vocabulary/contract"
	"nines/sim"
	"nines/workloads/measure"
)

// Each trial begins with a full stock, but nothing refills that of the year. The trials
// without a fault tell how much of the year's demand it covers. The rest is declined.

// StockUse are what some runs have taken from the stock of one system.
type StockUse struct {
	Stock int64            // of each key
	Taken map[uint64]int64 // by key
	Years float64          // that have as many requests as these runs
}

// countSales returns those of the run since its start, by system.
func (w *watch) countSales() []StockUse {
	var requests int
	for i, d := range w.stage.demands {
		if d.counted {
			requests += len(measure.Within(w.world.Groups[i].Journal().Entries, measure.Window{From: w.start, To: sim.Never}, 0))
		}
	}
	all := make([]StockUse, len(w.world.Systems))
	for i, built := range w.world.Systems {
		if stocked, ok := built.Instance.(contract.Stocked); ok {
			stock, taken := stocked.Sales(w.start)
			all[i] = StockUse{stock, taken, float64(requests) / w.stage.rate / seconds}
		}
	}
	return all
}
