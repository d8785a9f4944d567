package fleet

import (
	"errors"
	"iter"
	"math"
	"slices"
	"time"

	"nines/experiments/internal/scenarios/outages"
	"nines/sim/dist"
)

// Fit is what is kept of a log.
type Fit struct {
	Machines, Outages int64
	Length            Seconds // 0: it is not known, and neither are Machines and Outages

	Whole  Model
	Halves []Model // of the first and the second half of the time; nil: they are not known
	// MayBeChance is set if the shock matters, but independent machines could have overlapped as much.
	MayBeChance bool

	overlap overlap // nil: it is not known
}

// ErrNoDowntime is the error of a log from which no repair time follows.
var ErrNoDowntime = errors.New("no outage in the log has a length, so there is nothing to fit")

// Of fits the log of a fleet, which has at least the machines that the log names. Each outage
// ends after longest, unless that is 0.
func Of(log *outages.Log, machines int64, longest time.Duration) (*Fit, error) {
	halves := halvesOf(log, machines, longest)
	whole := joined(halves)
	if whole.repair() == 0 {
		return nil, ErrNoDowntime
	}
	f := &Fit{
		Machines: machines, Outages: whole.failures, Length: Seconds(log.Length.Seconds()).rounded(),
		Whole: whole.fit(), Halves: []Model{halves[0].fit(), halves[1].fit()}, overlap: whole.overlap(),
	}
	f.MayBeChance = f.shockMatters() && !f.beatsChance(log, longest)
	return f, nil
}

// The quorums that the fit looks at.
var (
	single      = Quorum{1, 1}
	pair        = Quorum{2, 2}
	triple      = Quorum{3, 3}
	twoOfThree  = Quorum{2, 3}
	threeOfFive = Quorum{3, 5}
)

// aims are the quorums that choose the size of a shock.
var aims = []Quorum{pair, triple, threeOfFive}

const (
	// excessMin is the factor by which a log must exceed independent failures, for any aim, to get a shock.
	excessMin = 1.1
	// shocksMax limits the shocks in force at once. More and smaller ones would cost events, and change little.
	shocksMax = 1
	// aloneMin is the least part of a machine's downtime that counts as its own, so that its life is finite.
	aloneMin = 1e-3
	// downMax is the most that a machine counts as down, so that its life is positive.
	downMax = 0.999
)

// fit returns the rounded model of a period. Both parts get the mean repair time of all outages, so
// machines also fail as often as in the log.
func (c census) fit() Model {
	repair := c.repair().rounded()
	if repair == 0 {
		return Model{}
	}
	s := c.overlap().fit()
	m := Model{Life: (repair * Seconds((1-s.alone)/s.alone)).rounded(), Repair: repair}
	if s.shocks > 0 {
		m.Every, m.Hits = (repair / Seconds(s.shocks)).rounded(), Share(s.hits)
	}
	return m
}

// fit tries each size of a shock, with the frequency at which one machine and a majority of three
// are down as long as in the log. So no result lies outside the valid range.
func (o overlap) fit() state {
	independent := state{alone: min(o.downtime(single), downMax)}
	var goals []goal
	for _, aim := range aims {
		if o.has(aim) {
			// No shock takes a quorum below independence, and a short log may never have seen it.
			goals = append(goals, goal{aim, max(o.downtime(aim), independent.downtime(aim))})
		}
	}
	if !slices.ContainsFunc(goals, func(g goal) bool { return g.downtime > excessMin*independent.downtime(g.Quorum) }) {
		return independent
	}
	exact := twoOfThree
	if !o.has(exact) {
		exact = pair
	}
	wanted := o.downtime(exact)
	best, least := independent, math.Inf(1)
	for hits := range sizes() {
		s, reaches := shockFor(independent.alone, hits, exact, wanted)
		if !reaches && least < math.Inf(1) {
			break // nor do smaller ones
		}
		// Of equally good sizes the largest wins, which is the safe side for a fleet of two.
		const tie = 1e-6
		if e := s.errorAt(goals); e < least-tie {
			best, least = s, e
		}
	}
	return best
}

// goal is an aim with the downtime that the model should give it.
type goal struct {
	Quorum
	downtime float64
}

// errorAt adds up the squared errors of the logarithms.
//
// If all shocks have one size, that size matches every quorum. But where rare outages of the whole fleet come
// beside small bursts, the size that matches pairs and triples overstates the downtime of 3 of 5, in theory up
// to tenfold. Most questions are about majorities, so there an error beyond some slack counts far more.
func (s state) errorAt(goals []goal) (sum float64) {
	const (
		slack  = 0.18 // a factor of 1.2
		weight = 100
	)
	for _, g := range goals {
		miss := math.Abs(dist.Log(s.downtime(g.Quorum) / g.downtime))
		sum += float64(miss * miss)
		if g.Quorum == threeOfFive && miss > slack {
			sum += float64(weight * (miss - slack) * (miss - slack))
		}
	}
	return sum
}

// sizes yields the shares with two significant digits, from 100% down to 0.001%.
func sizes() iter.Seq[float64] {
	return func(yield func(float64) bool) {
		for whole := 100.0; whole <= 1e6; whole *= 10 {
			for part := 100.0; part > 10; part-- {
				if !yield(part / whole) {
					return
				}
			}
		}
	}
}

// shockFor returns the state in which a machine is down for a share of the time, and a quorum has
// the wanted downtime. If shocks of this size cannot reach that, it has as many as possible.
func shockFor(down, hits float64, q Quorum, wanted float64) (s state, reaches bool) {
	// A machine is up with probability (1-alone) exp(-shocks hits). So the logarithms of both parts add up.
	all := -logOnePlus(-down)
	with := func(shocks float64) state {
		return state{alone: oneMinusExp(all - float64(shocks*hits)), shocks: shocks, hits: hits}
	}
	low, high := 0.0, min(shocksMax, (1-aloneMin)*all/hits)
	if with(high).downtime(q) < wanted {
		return with(high), false
	}
	if with(low).downtime(q) >= wanted {
		return with(low), true
	}
	const precision = 1e-5
	for high-low > precision*high {
		if middle := (low + high) / 2; with(middle).downtime(q) < wanted {
			low = middle
		} else {
			high = middle
		}
	}
	return with(high), true
}

// tiny is where the first term of a series is more precise than a difference from 1.
const tiny = 1e-8

// logOnePlus returns log(1+x).
func logOnePlus(x float64) float64 {
	if math.Abs(x) < tiny {
		return x
	}
	return dist.Log(1 + x)
}

// oneMinusExp returns 1-exp(-x).
func oneMinusExp(x float64) float64 {
	if x < tiny {
		return x
	}
	return 1 - dist.Exp(-x)
}
