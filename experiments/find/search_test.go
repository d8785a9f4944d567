package find

import (
	"errors"
	"math"
	"math/rand/v2"
	"testing"

	"nines/experiments"
	"nines/experiments/stats"
	"nines/sim"
)

// box is a design whose runs lose a known share on average, with lognormal noise.
type box struct {
	mean, variation float64
	draws           *rand.Rand
	samples         []float64
	lasts           int // after so many samples a look fails with err
	err             error
}

func (b *box) look(_ Goal, confidence float64) (Estimate, error) {
	if b.err != nil && len(b.samples) >= b.lasts {
		return Estimate{}, b.err
	}
	sigma := math.Sqrt(math.Log1p(b.variation * b.variation))
	for range max(runsFirst, len(b.samples)) {
		b.samples = append(b.samples, b.mean*math.Exp(sigma*b.draws.NormFloat64()-sigma*sigma/2))
	}
	i := stats.Mean(b.samples, confidence).Complement()
	return Estimate{Interval: i, bounds: i, work: i.N}, nil
}

func (b *box) minus(trial) stats.Interval { return stats.Interval{} }

// budget is the share that the goal of searchOf lets fail.
const budget = 0.001

func searchOf(seed uint64, work int64, costs []float64, boxes []box) *Search {
	share := experiments.Expression{Measure: &experiments.Measure{Unit: experiments.Share}}
	goal := Goal{Expectation: experiments.Expectation{Expression: share, Relation: ">=", Value: 1 - budget}, zone: 0.1}
	s := &Search{options: Options{Work: work}, goals: []Goal{goal}}
	for i, b := range boxes {
		b.mean, b.draws = b.mean*budget, rand.New(rand.NewPCG(seed, uint64(i)))
		s.valid = append(s.valid, &Candidate{Cost: costs[i], trials: []trial{&b}})
	}
	return s
}

// Of 60 designs, dearer ones tend to be better, from 30 budgets down to a thirtieth. Each
// seed has other designs. A sweep gives 400 runs to each.
func TestSixtyBlackBoxes(t *testing.T) {
	const sweep = 60 * 400
	var right, exact, undecided, runs int64
	for seed := range uint64(100) {
		draws, costs, boxes, winner := rand.New(rand.NewPCG(seed, 99)), make([]float64, 60), make([]box, 60), 0
		for i := 59; i >= 0; i-- {
			costs[i], boxes[i] = float64(i), box{mean: math.Pow(30, 1-float64(i)/30) * math.Exp(draws.NormFloat64()/2), variation: 1.5}
			if boxes[i].mean <= 1 {
				winner = i
			}
		}
		s := searchOf(seed, sweep, costs, boxes)
		r, _ := s.Run()
		if runs += s.done; r.Status != Met {
			undecided++
		} else if i := int(r.Best.Cost); i <= winner && boxes[i].mean <= 1.1 {
			if right++; i == winner {
				exact++
			}
		}
	}
	t.Logf("%d right, %d of them exactly; %d undecided; %d runs a search", right, exact, undecided, runs/100)
	if right < 95 || runs/100 > sweep/5 {
		t.Errorf("want 95 right with at most %d runs", sweep/5)
	}
}

func TestAnswers(t *testing.T) {
	never, near := refusal{errors.New("never heals")}, box{mean: 1.05, variation: 1.5}
	for _, c := range []struct {
		name             string
		costs            []float64
		boxes            []box
		status           Status
		best, next, nine int // from 1; 0: none
	}{
		{"dearer is not always better", []float64{4, 3, 2, 1}, []box{{mean: 0.01}, {mean: 5}, {mean: 0.5}, {mean: 2}}, Met, 3, 1, 1},
		{"a tie goes to the better", []float64{1, 1, 1}, []box{{mean: 0.5}, {mean: 0.3}, {mean: 0.2}}, Met, 3, 2, 0},
		{"none", []float64{1, 2, 3}, []box{{mean: 3}, {mean: 2}, {mean: 4}}, Missed, 0, 2, 0},
		{"a certain miss within the zone", []float64{1}, []box{{mean: 1.05}}, Missed, 0, 1, 0},
		{"a cheaper one is open", []float64{1, 2}, []box{near, {mean: 0.5}}, Undecided, 2, 1, 0},
		{"an equal one is open", []float64{1, 1}, []box{near, {mean: 0.5}}, Met, 2, 1, 0},
		{"refused", []float64{1, 2}, []box{{err: never}, {mean: 0.5}}, Met, 2, 0, 0},
		{"refused after it was met", []float64{1, 2}, []box{{mean: 0.105, variation: 0.5, lasts: 20, err: never}, {mean: 0.5}}, Met, 2, 0, 0},
		{"interrupted", []float64{1, 2}, []box{{mean: 2}, {err: sim.ErrInterrupted}}, Undecided, 0, 1, 0},
	} {
		s := searchOf(1, 400, c.costs, c.boxes)
		r, err := s.Run()
		all := append([]*Candidate{nil}, s.valid...)
		if r.Status != c.status || r.Best != all[c.best] || r.Next != all[c.next] || r.Best != nil && r.Nine.Best != all[c.nine] {
			t.Errorf("%s: %+v", c.name, r)
		}
		if (err != nil) != (c.name == "interrupted") || s.done > 400 {
			t.Errorf("%s: error %v after %d runs", c.name, err, s.done)
		}
	}
}
