package raid

import (
	"cmp"
	"errors"
	"fmt"
	"slices"

	"nines/nodes/storage/durability"
	"nines/sim/dist"

	"gonum.org/v1/gonum/mat"
)

// chain is the Markov chain over the missing disks of a group. Without shocks it is a birth–death chain.
type chain struct {
	disks, tolerates int64
	mttf, mttr       float64 // ns; 0 if disks do not wear
	unreadable       float64 // the chance of a read error when no redundancy is left
	repairers        int64   // 0: as many as there are worn disks
	shocks           []durability.Shock
	groups           int64 // of an array
	arrays           int64
	renewed          bool // an array that has lost data begins anew

	states []state // in which no data is lost; the first is whole
}

// state says why disks are missing.
type state struct {
	worn    int64
	batches []batch // in ascending order
}

// batch is an occurrence of a shock that is in force. Its disks come back together. One without disks
// is kept only if it holds up the next occurrence.
type batch struct {
	shock int
	disks int64
}

// shockStatesMax bounds the time to solve a chain with shocks, which grows with the fourth power of
// its states. With wear and one shock, it allows for seven parity disks.
const shockStatesMax = 128

// chain returns the chain of an array, or the reason why none is exact. One is exact if
//
//   - lives, repairs and the gaps and lengths of shocks are exponential
//   - a repair waits for no spare, no rebuild and no other group
//   - no group shares a disk or a shock with another one, and no error is latent
//   - only the number of missing disks matters, which rules out local groups
func (o *options) chain(why causes) (chain, error) {
	l, repair := o.layout(), why.repair()
	groups := l.Groups()
	c := chain{
		disks: int64(len(groups[0])), tolerates: l.Tolerates(), repairers: repair.AtOnce(), shocks: why.shocks,
		groups: int64(len(groups)), arrays: o.arrays, renewed: o.renew,
	}
	c.unreadable = dist.ChanceOf(float64(float64(c.disks-c.tolerates) * dist.HazardOf(o.unreadableDisk())))
	hasMemory := why.wear != nil && !(dist.IsExponential(why.wear.Life) && dist.IsExponential(why.wear.Mend))
	waits := repair.Delivery != nil || c.repairers > 0 && c.groups > 1
	switch {
	case o.LocalGroups > 0:
		return c, errors.New("the exact Markov chain only counts the failed disks, but with `groups` it matters which disks fail")
	case hasMemory || waits || c.disks*c.groups != l.Disks || o.latent != nil:
		return c, errors.New("the exact Markov chain needs exponential lifetimes and repair times, no delivery time, no " +
			"latent sector errors, and redundancy groups that share neither disks nor a serial repair")
	case c.shocks != nil && c.groups*c.arrays > 1:
		return c, errors.New("the exact Markov chain needs independent arrays and mirrors, but a fault with `hits` strikes them all at once")
	case slices.ContainsFunc(c.shocks, c.cannotFollow):
		return c, errors.New("the exact Markov chain needs `hits` on all disks, with an exponential `every` or `life`, an exponential `repair`, and neither `at` nor `until`")
	case why.wear == nil && o.spares > 0:
		return c, errors.New("the exact Markov chain cannot follow a rebuild on a spare, which takes a fixed time")
	}
	if why.wear != nil {
		c.mttf, c.mttr = why.wear.Life.Mean(), why.wear.Mend.Mean()
	}
	return c, c.explore()
}

// cannotFollow tells whether a shock has a memory, or tells disks apart.
func (c chain) cannotFollow(k durability.Shock) bool {
	isSteady := dist.IsExponential(k.First) && k.Start == 0 && k.Until == 0
	return !isSteady || !dist.IsExponential(k.Length) || int64(len(k.Places)) < c.disks
}

// explore lists the states.
func (c *chain) explore() error {
	c.states = []state{{}}
	for i := 0; i < len(c.states); i++ {
		for _, m := range c.moves(c.states[i]) {
			if m.to.missing() > c.tolerates {
				m.to = c.anew(m.to)
			}
			if c.index(m.to) < 0 {
				c.states = append(c.states, m.to)
			}
		}
		if c.shocks != nil && len(c.states) > shockStatesMax {
			return fmt.Errorf("the exact Markov chain would have more than %d states", shockStatesMax)
		}
	}
	return nil
}

func (c chain) index(s state) int {
	return slices.IndexFunc(c.states, func(other state) bool { return s.worn == other.worn && slices.Equal(s.batches, other.batches) })
}

func (s state) missing() int64 {
	disks := s.worn
	for _, b := range s.batches {
		disks += b.disks
	}
	return disks
}

// with returns the state after a shock has struck some disks.
func (c chain) with(s state, b batch) state {
	if b.disks > 0 || !c.shocks[b.shock].Overlaps {
		s.batches = append(slices.Clone(s.batches), b)
		slices.SortFunc(s.batches, func(a, b batch) int { return cmp.Or(cmp.Compare(a.shock, b.shock), cmp.Compare(a.disks, b.disks)) })
	}
	return s
}

// anew returns the state after a renewal, which brings new disks but ends no shock.
func (c chain) anew(old state) (s state) {
	for _, b := range old.batches {
		s = c.with(s, batch{shock: b.shock})
	}
	return s
}

// move is a change of state, and its rate. It may lead to more missing disks than are tolerated.
type move struct {
	to   state
	rate float64
}

// moves returns all that can happen in a state.
func (c chain) moves(s state) (all []move) {
	working := c.disks - s.missing()
	if s.worn > 0 {
		all = append(all, move{state{s.worn - 1, s.batches}, c.repairing(s.worn)})
	}
	if c.mttf > 0 {
		all = append(all, move{state{s.worn + 1, s.batches}, float64(working) / c.mttf})
	}
	for i, b := range s.batches {
		all = append(all, move{state{s.worn, slices.Delete(slices.Clone(s.batches), i, i+1)}, 1 / c.shocks[b.shock].Length.Mean()})
	}
	for i, k := range c.shocks {
		isInForce := slices.ContainsFunc(s.batches, func(b batch) bool { return b.shock == i })
		if isInForce && !k.Overlaps {
			continue
		}
		for disks, chance := range dist.BinomialChances(int(working), k.Hits) {
			if disks > 0 || !k.Overlaps {
				all = append(all, move{c.with(s, batch{i, int64(disks)}), chance / k.Gap.Mean()})
			}
		}
	}
	return all
}

// repairing returns the rate at which one of so many worn disks comes back.
func (c chain) repairing(worn int64) float64 {
	if c.repairers > 0 {
		worn = min(worn, c.repairers)
	}
	return float64(worn) / c.mttr
}

// generator returns the rates of the chain, in a mission. What follows a loss is an array of new
// disks, if renewed, or nothing; the last column counts losses.
func (c chain) generator(mission float64, renewed bool) *mat.Dense {
	last := len(c.states)
	q := mat.NewDense(last+1, last+1, nil)
	add := func(from, to int, rate float64) { q.Set(from, to, q.At(from, to)+float64(rate*mission)) }
	for from, s := range c.states {
		for _, m := range c.moves(s) {
			losing := 0.0
			switch missing := m.to.missing(); {
			case missing > c.tolerates:
				losing = m.rate
			case missing == c.tolerates && missing > s.missing():
				losing = float64(m.rate * c.unreadable)
			}
			add(from, from, -m.rate)
			add(from, last, losing)
			if losing < m.rate {
				add(from, c.index(m.to), m.rate-losing)
			}
			if losing > 0 && renewed {
				add(from, c.index(c.anew(m.to)), losing)
			}
		}
	}
	return q
}
