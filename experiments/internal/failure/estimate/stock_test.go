package estimate

import (
	"math"
	"math/rand/v2"
	"slices"
	"testing"

	"nines/experiments/internal/failure/trial"
)

// The truth follows from the chances of the keys. The estimate may be too low,
// but it must see a stock that runs out and trust one that is ample.
func TestTheShareThatAStockCovers(t *testing.T) {
	const yearly = 1e9
	for _, keys := range []uint64{1, 10, 1000, 100_000} {
		for _, skew := range []float64{0, 0.5, 1, 1.5} {
			for _, sample := range []int{1000, 30_000} {
				cumulative, total := make([]float64, keys), 0.0
				for k := range cumulative {
					total += math.Pow(float64(k+1), -skew)
					cumulative[k] = total
				}
				random := rand.New(rand.NewPCG(keys, 1))
				sold := trial.StockUse{Taken: make(map[uint64]int64), Years: float64(sample) / yearly}
				for range sample {
					key, _ := slices.BinarySearch(cumulative, total*random.Float64())
					sold.Taken[uint64(key)]++
				}
				for sold.Stock = 1; sold.Stock <= 10*yearly; sold.Stock *= 10 {
					var truth, before float64
					for _, c := range cumulative {
						truth += min((c-before)/total, float64(sold.Stock)/yearly)
						before = c
					}
					ample := float64(sold.Stock) >= 10*yearly/total
					if got := covered(sold); got > 1.1*truth || ample && got < 1 {
						t.Errorf("%d keys, skew %v, %d sales, stock %d: got %.3g, want %.3g", keys, skew, sample, sold.Stock, got, truth)
					}
				}
			}
		}
	}
}
