package estimate

import (
	"fmt"
	"maps"
	"slices"

	"nines/experiments/internal/failure/ledger"
	"nines/experiments/internal/failure/modes"
	"nines/experiments/internal/failure/trial"
	"nines/experiments/internal/verdicts/caveat"
	"nines/experiments/internal/vocabulary/fates"
)

// Stocks returns the least share of a year's demand that any stock covers, and a caveat on each
// stock that does not outlast the year.
func (t *Table) Stocks() (least float64, scarce caveat.List) {
	least = 1
	for i, system := range t.Facts.Systems {
		all := trial.StockUse{Taken: make(map[uint64]int64)}
		for n := range t.calm().Samples {
			if sales := t.calm().Samples[n].Sales; sales != nil {
				all.Stock, all.Years = sales[i].Stock, all.Years+sales[i].Years
				for key, units := range sales[i].Taken {
					all.Taken[key] += units
				}
			}
		}
		if share := covered(all); share < 1 {
			least = min(least, share)
			scarce = append(scarce, caveat.About(caveat.ScarceStock, system, fmt.Sprintf("%.2g%%", min(100*share, 99))))
		}
	}
	return least, scarce
}

// covered returns the share of a year's demand that the stock covers. A key that was seldom taken
// says little about its own rate. The mean rate of such keys follows from how often they came
// again (Robbins's formula), with some repeats on top that chance may have withheld.
func covered(a trial.StockUse) float64 {
	const seldom, withheld = 10, 6
	lacking := func(rate float64) float64 { return max(0, 1-float64(a.Stock)*a.Years/rate) }
	var all, rare, repeats, declined, singly float64
	for _, units := range slices.Sorted(maps.Values(a.Taken)) {
		n := float64(max(0, units))
		all += n
		if n > seldom {
			declined += float64(n * lacking(n))
		} else {
			rare += n
			if n > 1 {
				singly += float64(n * lacking(n-1))
			}
		}
		if n <= seldom+1 {
			repeats += float64(n * (n - 1))
		}
	}
	pooled := float64(rare * lacking((repeats+withheld)/max(1, rare)))
	if declined+pooled == 0 {
		return 1
	}
	// Some key runs out. The mean hides the busiest of the rare ones, so each is also judged by its own repeats.
	return 1 - (declined+max(pooled, singly))/max(1, all)
}

// stockDoubt is that of a harm if a stock covers only a share of the demand. Requests that would be
// declined can still fail, and then count among the fewer that are judged.
func stockDoubt(h ledger.Harm, covered float64, calm bool) ledger.Doubt {
	switch {
	case covered >= fates.TestedMin && covered < 1:
		return ledger.Doubt{More: float64(max(0, h.Seconds+h.More) * (1/covered - 1)), Why: ledger.WhySoldOut, Wants: ledger.Never}
	case covered < fates.TestedMin && calm:
		return ledger.Doubt{More: modes.Year, Why: ledger.WhySoldOut, Wants: ledger.Never}
	}
	return ledger.Doubt{}
}
