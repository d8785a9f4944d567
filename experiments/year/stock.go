package year

import (
	"fmt"
	"maps"
	"slices"

	"nines/experiments/internal/verdicts/caveat"
	"nines/experiments/internal/verdicts/judge"
	"nines/sim"
	"nines/workloads/measure"
)

// Each episode begins with a full stock, but nothing refills that of the year. The episodes
// without a fault tell how much of the year's demand it covers. The rest is declined.

// stockUse are what some runs have taken from the stock of one system.
type stockUse struct {
	stock int64            // of each key
	taken map[uint64]int64 // by key
	years float64          // that have as many requests as these runs
}

// countSales returns those of the run since its start, by system.
func (w *watch) countSales() []stockUse {
	var requests int
	for i, d := range w.demands {
		if d.counted {
			requests += len(measure.Within(w.world.Groups[i].Journal().Entries, measure.Window{From: w.start, To: sim.Never}, 0))
		}
	}
	all := make([]stockUse, len(w.world.Systems))
	for i, built := range w.world.Systems {
		if stocked, ok := built.Instance.(judge.Stocked); ok {
			stock, taken := stocked.Sales(w.start)
			all[i] = stockUse{stock, taken, float64(requests) / w.rate / seconds}
		}
	}
	return all
}

func (a *stockUse) add(b stockUse) {
	if a.stock, a.years = b.stock, a.years+b.years; a.taken == nil {
		a.taken = make(map[uint64]int64)
	}
	for key, units := range b.taken {
		a.taken[key] += units
	}
}

// covered returns the share of a year's demand that the stock covers. A key that was seldom taken
// says little about its own rate. The mean rate of such keys follows from how often they came
// again (Robbins's formula), with some repeats on top that chance may have withheld.
func (a stockUse) covered() float64 {
	const seldom, withheld = 10, 6
	lacking := func(rate float64) float64 { return max(0, 1-float64(a.stock)*a.years/rate) }
	var all, rare, repeats, declined, singly float64
	for _, units := range slices.Sorted(maps.Values(a.taken)) {
		n := float64(max(0, units))
		if all += n; n > seldom {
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

// scarcest returns the least share of its demand that any stock covers, and a remark on each
// stock that does not outlast the year.
func (s *Study) scarcest() (least float64, remarks caveat.List) {
	least = 1
	for i, sold := range s.sold {
		if covered := sold.covered(); covered < 1 {
			least = min(least, covered)
			remarks = append(remarks, caveat.About(caveat.ScarceStock, s.stage.Systems[i].Name, fmt.Sprintf("%.2g%%", min(100*covered, 99))))
		}
	}
	return least, remarks
}

// addStockDoubt adds the doubt of a stock that covers only a share of the demand. Requests that would be
// declined can still fail, and then count among the fewer that are judged.
func (e *episode) addStockDoubt(covered float64) {
	switch {
	case covered >= judge.TestedMin && covered < 1:
		e.add(doubt{more: float64(max(0, e.bad+e.more) * (1/covered - 1)), why: soldOutWhy, wants: never})
	case covered < judge.TestedMin && e.incidents == nil:
		e.add(doubt{more: seconds, why: soldOutWhy, wants: never})
	}
}
