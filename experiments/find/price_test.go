package find

import (
	"math"
	"math/rand/v2"
	"slices"
	"testing"

	"nines/experiments/stats"
)

// bill is a cost with normal noise, of which all designs share the larger part.
type bill struct {
	mean        float64
	shared, own *rand.Rand
	samples     []float64
}

func (b *bill) read(confidence float64) (Price, int64, error) {
	fresh := max(runsFirst, len(b.samples))
	for range fresh {
		b.samples = append(b.samples, b.mean+20*b.shared.NormFloat64()+5*b.own.NormFloat64())
	}
	i := stats.Mean(b.samples, stats.Confidence)
	return Price{Interval: i, bounds: stats.Mean(b.samples, confidence), byRun: b.samples, work: i.N}, int64(fresh), nil
}

func billed(seed uint64, work int64, costs []float64, boxes []box) *Search {
	s := searchOf(seed, work, make([]float64, len(costs)), boxes)
	for i, c := range s.valid {
		c.Cost, c.Price = math.Inf(-1), new(Price)
		c.meter = &bill{mean: costs[i], shared: rand.New(rand.NewPCG(seed, 100)), own: rand.New(rand.NewPCG(seed, 101+uint64(i)))}
	}
	return s
}

// The cheapest design of all misses the goal. The next is the right answer, by a gap.
func TestMeasuredCostsAreToldApartOnlyIfTheyDiffer(t *testing.T) {
	good := box{mean: 0.5}
	for _, c := range []struct {
		gap         float64
		least, most int // searches of 20 that name the right design without a rival
	}{{3, 19, 20}, {0, 0, 1}} {
		sure, wrong := 0, 0
		for seed := range uint64(20) {
			s := billed(seed, 20_000, []float64{130, 100 + c.gap, 50, 100}, []box{good, good, {mean: 3}, good})
			r, err := s.Run()
			switch {
			case err != nil || r.Status != Met || r.Work > 20_000:
				t.Fatalf("%+v, %v", r, err)
			case r.Best == s.valid[3] && r.Rivals == nil:
				sure++
			case r.Best != s.valid[3] && !slices.Contains(r.Rivals, s.valid[3]):
				wrong++
			}
		}
		t.Logf("gap %v: %d sure, %d wrong", c.gap, sure, wrong)
		if sure < c.least || sure > c.most || wrong > 1 {
			t.Errorf("gap %v: %d sure and %d wrong of 20", c.gap, sure, wrong)
		}
	}
}

func TestAnUnpricedDesignLeavesTheAnswerOpen(t *testing.T) {
	s := billed(1, 1, []float64{100, 1}, []box{{mean: 0.5}, {mean: 0.5}})
	s.done = s.room() - 1
	r, err := s.Run()
	if err != nil || r.Status != Undecided || r.Best != s.valid[0] || r.Open != s.valid[1] || !r.Open.Unpriced() {
		t.Errorf("%+v, %v", r, err)
	}
}
