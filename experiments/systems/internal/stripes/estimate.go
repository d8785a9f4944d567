package stripes

import (
	"fmt"
	"slices"

	"nines/experiments/stats"
	"nines/sim"
	"nines/sim/dist"
)

// Result is what happens to the blocks of a fleet in the measured window.
type Result struct {
	// Shares of the time. A lost block is unreadable and degraded for the rest of the window.
	Unreadable, Unwritable, Degraded Estimate
	Losses                           Estimate // per block and second
	Traffic                          Estimate // bytes that repairs read and write, per second and byte of users' data
	// Drifts tells that repairs leave layouts more crowded than they were, so that the result depends
	// on the window.
	Drifts bool
}

// Estimate is a value with its interval, which holds the sampling error and the doubt of the model.
type Estimate struct {
	Value, Low, High float64
	Exact            bool
	Samples          int64
	Withheld         string // why there is no estimate; the numbers then mean nothing
}

// How much work an estimate gets, in steps of about a microsecond.
const (
	batchSteps   = 30_000
	pilotBatches = 4  // only teach the strata
	batchesMin   = 20 // then the precision is looked at, and again after as many
	usualSteps   = 1_500_000
	stepsMax     = 8_000_000
)

// Estimate follows a block through the fleet's life. Its only error is sim.ErrInterrupted.
// interrupted may be nil.
func (f *Fleet) Estimate(seed uint64, confidence float64, interrupted func() bool) (Result, error) {
	m := newModel(f)
	r := Result{Unwritable: m.unwritable()}
	if m.queue.busy > busyMax {
		r.withhold(fmt.Sprintf("repair is busy more than %.0f%% of the time", 100*busyMax))
		return r, nil
	}
	s, key := m.newSampler(), sim.NewKey(seed, 0, "stripes", sim.NoEntity)
	var batches []tally
	for n := uint64(0); !s.hasEnough(batches); n++ {
		if interrupted != nil && interrupted() {
			return Result{}, sim.ErrInterrupted
		}
		s.draws = key.At(0, n)
		t := s.batch()
		if s.gaveUp() {
			r.withhold("faults are so frequent that a block is hardly ever whole")
			return r, nil
		}
		s.strata.learn(&t, batchSteps)
		if n >= pilotBatches {
			batches = append(batches, t)
		}
	}
	m.addLostBlocks(batches)
	r.Unreadable, r.Degraded = s.estimate(batches, unreadable, confidence), s.estimate(batches, degraded, confidence)
	r.Losses = s.estimate(batches, losses, confidence)
	r.Traffic = s.estimate(batches, traffic, confidence).times(float64(m.planner.ReplicaBytes) / float64(m.planner.Bytes))
	r.Drifts = s.drifts
	return r, nil
}

func (r *Result) withhold(reason string) {
	for _, e := range []*Estimate{&r.Unreadable, &r.Degraded, &r.Losses, &r.Traffic} {
		*e = Estimate{Withheld: reason}
	}
}

func (m *model) newSampler() *sampler {
	s := &sampler{mover: mover{model: m}, layouts: m.newLayouts(), stepsMax: stepsMax}
	s.strata.byKey = make(map[stratumKey]*stratum)
	s.draws = sim.NewKey(0, 0, "stripes.layouts", sim.NoEntity).At(0, 0)
	s.least = newSamplerLeast(s)
	return s
}

func newSamplerLeast(s *sampler) int {
	least := s.planner.Width
	for range 16 {
		least = min(least, s.layouts.crowding(newBlock(s.planner.Place(&s.draws))))
	}
	return least
}

// hasEnough tells whether the estimates are precise, or have had their share of work.
func (s *sampler) hasEnough(batches []tally) bool {
	const errorWanted = 0.02 // half the interval over the value
	if len(batches) < batchesMin {
		return false
	}
	if s.steps >= usualSteps {
		return true
	}
	if len(batches)%batchesMin != 0 {
		return false
	}
	for quantity := range quantities {
		i := sampled(batches, quantity, 0.95)
		if i.High-i.Low > 2*errorWanted*i.Value {
			return false
		}
	}
	return true
}

func sampled(batches []tally, quantity int, confidence float64) stats.Interval {
	var values, times []float64
	for _, t := range batches {
		values, times = append(values, t.of[quantity].value), append(times, t.time)
	}
	return stats.RatioOfSums(values, times, confidence)
}

// addLostBlocks counts the time for which blocks are lost, because histories end with the loss.
func (m *model) addLostBlocks(batches []tally) {
	var all tally
	for i := range batches {
		all.add(&batches[i])
	}
	rate := all.of[losses].value / all.time
	if !(rate > 0) {
		return
	}
	const points = 64 // of the midpoint rule
	lost := 0.0
	for i := range points {
		age := m.from + (m.to-m.from)*(float64(i)+0.5)/points
		lost += dist.ChanceOf(rate*age) / points
	}
	for i := range batches {
		loss := batches[i].of[losses].times(lost / rate)
		for _, quantity := range []int{unreadable, degraded} {
			batches[i].of[quantity] = batches[i].of[quantity].times(1 - lost).plus(loss)
		}
	}
}

// estimate sums up the batches. The interval is that of the sampling, widened by the doubt.
func (s *sampler) estimate(batches []tally, quantity int, confidence float64) Estimate {
	const doubtMax = 2
	var all sum
	for i := range batches {
		all = all.plus(batches[i].of[quantity])
	}
	switch {
	case s.isImpossible(quantity):
		return Estimate{Exact: true}
	case all.value == 0:
		return Estimate{Withheld: "none of the sampled combinations of faults leads to it"}
	case all.high > doubtMax*all.value:
		return Estimate{Withheld: "it depends too much on the wait for repair", Value: sampled(batches, quantity, confidence).Value, High: all.high / all.value}
	}
	i := sampled(batches, quantity, confidence)
	return Estimate{Value: i.Value, Low: i.Low * all.low / all.value, High: i.High * all.high / all.value, Samples: int64(len(batches))}
}

// isImpossible tells whether no fault can cause a quantity.
func (m *model) isImpossible(quantity int) bool {
	return !slices.ContainsFunc(m.hazards, func(z hazard) bool {
		switch {
		case z.Harm != Silences:
			return true
		case quantity == traffic:
			return seconds(dist.Largest(z.Length)) > (m.planner.DeadAfter - m.Heartbeat).Seconds()
		}
		return quantity != losses
	})
}

func (e Estimate) times(factor float64) Estimate {
	e.Value, e.Low, e.High = e.Value*factor, e.Low*factor, e.High*factor
	return e
}
