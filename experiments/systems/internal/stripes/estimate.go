package stripes

import (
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

// Why there is no estimate.
const (
	tooBusy       = "repair is busy more than half of the time, which stripes do not model; speed it up with streams and work, or simulate a few days with fidelity: counters"
	ordersExpire  = "repairs take longer than copy-timeout, so the NameNode orders them again, which stripes do not model; raise copy-timeout"
	rareLayouts   = "a fault strikes several racks at once, and layouts that are crowded there are too rare to be sampled"
	rareLengths   = "much of a fault's downtime comes from its longest occurrences, which are too rare to be sampled; make them a fault of their own"
	tooMany       = "a block meets too many faults to follow; shorten measure.to"
	unseen        = "none of the sampled combinations of faults leads to it"
	doubtful      = "it depends too much on how long repairs wait, which stripes only approximate"
	noisy         = "it rests on too few of the sampled histories"
	unitsCross    = "the targets of two faults overlap, and neither contains the other"
	burstsOfDisks = "it is not computed for bursts of disk failures on DataNodes with several disks"
	manyShocks    = "too many occurrences of faults with hits can be in force at once"
)

// How much work an estimate gets. A step is one change of a block, and takes a few microseconds.
const (
	stepsPerHazard = 10_000 // of a batch, for up to hazardsCounted
	hazardsCounted = 2
	pilotBatches   = 4  // they only teach the strata
	usualBatches   = 20 // as many follow if an estimate is rough
	stepsMax       = 8_000_000

	// errorRough is half the width of a rough interval from sampling, over its value.
	errorRough = 0.15
	// spreadMax is by which factor an end of an interval may differ from its value.
	spreadMax = 10
)

// Estimate follows a block through the fleet's life. Its only error is sim.ErrInterrupted.
// interrupted may be nil.
func (f *Fleet) Estimate(seed uint64, confidence float64, interrupted func() bool) (Result, error) {
	m := newModel(f)
	s, r := m.newSampler(), Result{Unwritable: m.unwritable()}
	repeated, crowding := m.repeatedOrders()
	switch {
	case m.queue.busy > busyMax:
		return r.withholding(tooBusy), nil
	case crowding:
		return r.withholding(ordersExpire), nil
	case slices.ContainsFunc(m.hazards, m.hasRareLengths):
		return r.withholding(rareLengths), nil
	case !s.layouts.survey(m):
		return r.withholding(rareLayouts), nil
	}
	key := sim.NewKey(seed, 0, "stripes", sim.NoEntity)
	var batches []tally
	for n := uint64(0); !areEnough(batches); n++ {
		if interrupted != nil && interrupted() {
			return Result{}, sim.ErrInterrupted
		}
		s.draws = key.At(0, n)
		t := s.batch()
		if s.gaveUp() {
			return r.withholding(tooMany), nil
		}
		s.strata.learn(&t, s.batchSteps)
		if n >= pilotBatches {
			batches = append(batches, t)
		}
	}
	m.addLostBlocks(batches)
	r.Unreadable, r.Degraded = m.estimate(batches, unreadable, confidence), m.estimate(batches, degraded, confidence)
	r.Losses = m.estimate(batches, losses, confidence)
	r.Traffic = m.estimate(batches, traffic, confidence).times(float64(m.planner.ReplicaBytes) / float64(m.planner.Bytes))
	if repeated {
		r.Traffic = Estimate{Withheld: ordersExpire}
	}
	r.Drifts = s.drifts
	return r, nil
}

// withholding returns a result without the estimates that come from histories.
func (r Result) withholding(reason string) Result {
	none := Estimate{Withheld: reason}
	r.Unreadable, r.Degraded, r.Losses, r.Traffic = none, none, none, none
	return r
}

// areEnough tells whether sampling can stop: after the usual batches if no estimate is rough, and
// otherwise after twice as many.
func areEnough(batches []tally) bool {
	if len(batches) != usualBatches {
		return len(batches) == 2*usualBatches
	}
	for quantity := range quantities {
		i := sampled(batches, quantity, stats.Confidence)
		if i.High-i.Low > 2*errorRough*i.Value {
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

func pooled(batches []tally) (all tally) {
	for i := range batches {
		all.add(&batches[i])
	}
	return all
}

// addLostBlocks counts the time for which blocks are lost, because histories end with the loss.
func (m *model) addLostBlocks(batches []tally) {
	all := pooled(batches)
	if all.of[losses].value == 0 {
		return
	}
	const points = 64 // of the midpoint rule
	rate, lost := all.of[losses].value/all.time, 0.0
	for i := range points {
		age := m.from + float64((m.to-m.from)*(float64(i)+0.5)/points)
		lost += float64(dist.ChanceOf(float64(rate*age)) / points)
	}
	for i := range batches {
		loss := batches[i].of[losses].times(lost / rate)
		for _, quantity := range []int{unreadable, degraded} {
			batches[i].of[quantity] = batches[i].of[quantity].times(1 - lost).plus(loss)
		}
	}
}

// estimate sums up the batches. The interval is that of the sampling, widened by the doubt.
func (m *model) estimate(batches []tally, quantity int, confidence float64) Estimate {
	all := pooled(batches).of[quantity]
	switch {
	case m.isImpossible(quantity):
		return Estimate{Exact: true}
	case all.value == 0:
		return Estimate{Withheld: unseen}
	}
	const looks = 2 // areEnough stops at the first if the interval looks narrow, so they share the risk
	i, down, up := sampled(batches, quantity, 1-float64((1-confidence)/looks)), all.value/all.low, all.high/all.value
	e := Estimate{Value: i.Value, Low: i.Low / down, High: i.High * up, Samples: int64(len(batches))}
	if quantity == unreadable || quantity == degraded {
		e.High = min(e.High, 1)
	}
	isNarrow := e.Low*spreadMax >= e.Value && e.High <= e.Value*spreadMax
	doubtPrevails := up >= i.High/i.Value && i.Low > 0
	switch {
	case isNarrow:
		return e
	case doubtPrevails:
		return Estimate{Withheld: doubtful}
	}
	return Estimate{Withheld: noisy}
}

// isImpossible tells whether no fault can cause a quantity.
func (m *model) isImpossible(quantity int) bool {
	return !slices.ContainsFunc(m.hazards, func(z hazard) bool {
		switch quantity {
		case losses:
			return z.Harm != Silences
		case traffic:
			return m.startsRepairs(&z)
		}
		return true
	})
}

func (e Estimate) times(factor float64) Estimate {
	e.Value, e.Low, e.High = e.Value*factor, e.Low*factor, e.High*factor
	return e
}
