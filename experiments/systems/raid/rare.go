package raid

import (
	"errors"
	"fmt"
	"math"
	"slices"
	"strings"

	"nines/experiments"
	"nines/nodes/storage/durability"
)

// estimate says how P(loss) and mtbf(loss) are found.
type estimate uint8

const (
	automatically estimate = iota
	byRuns
	exactly
	bySampling
)

// Rarity returns how the losses of arrays are computed.
func (o *options) Rarity(s *experiments.Scenario, p *experiments.Placed, event string) (*experiments.Rarity, error) {
	if event != loss.Name || o.estimate == byRuns {
		return nil, nil
	}
	why, err := o.causes(s, p.Name)
	if err != nil {
		if o.estimate == automatically && why.isNone() {
			err = nil // nothing is rare where disks fail only on purpose
		}
		return nil, err
	}
	r := &experiments.Rarity{Parts: o.arrays, Always: o.estimate != automatically}
	c, inexact := o.chain(why)
	switch {
	case inexact == nil && o.estimate != bySampling:
		r.Parts *= c.groups
		r.Exact = func() experiments.Odds { return c.odds(float64(s.Window.Length())) }
		r.Counts = c.renewed && (c.groups == 1 || c.apart())
		return r, nil
	case o.estimate == exactly:
		return nil, fmt.Errorf("%w; set estimate: sampling", inexact)
	}
	return o.sampling(s, why, r)
}

// sampling completes a rarity with importance sampling.
func (o *options) sampling(s *experiments.Scenario, why causes, r *experiments.Rarity) (*experiments.Rarity, error) {
	m := o.mission(s)
	m.Length, m.Renew = s.Window.Length(), o.renew && why.recur()
	if why.wear != nil {
		wearOut(&m, why.wear.Life, why.repair(), o.fillTime())
		if strings.Contains(why.wear.Life.String(), "empirical(") {
			r.Caveat = "disks fail only at the recorded ages, so several may fail at the same instant: with few recorded failures this overstates losses, so use lifetimes() instead"
		}
	}
	sharesDisks := int64(len(slices.Concat(m.Shape.Groups...))) > o.Disks
	r.Counts = m.Renew && !sharesDisks // where groups share a disk, one failure may be two losses
	var sample func(seed, number uint64) durability.Sample
	switch {
	case why.shocks == nil:
		if sampler := durability.NewSampler(m); sampler != nil {
			sample = sampler.Sample
		}
	case sharesDisks:
		return nil, errors.New("with `hits`, mirrors must not share disks: make `disks` a multiple of `copies`")
	default:
		if sampler := durability.NewShockSampler(m, why.shocks); sampler != nil {
			sample, r.Parts = sampler.Sample, 1 // the arrays are not independent, so it samples them all
		}
	}
	if sample == nil {
		return nil, errors.New("importance sampling does not support this distribution")
	}
	r.Sample = func(seed, number uint64) (experiments.Odds, int64) {
		one := sample(seed, number)
		return experiments.Odds{Chance: one.Chance, Count: one.Losses}, one.Work
	}
	return r, nil
}

// odds returns those of one group in a mission. At the rate of the long run, the time between losses is
// the MTTDL, whatever the mission. In one mission they are fewer, because it begins without a failed disk.
func (c chain) odds(mission float64) experiments.Odds {
	const doublings = 64 // of the mission, after which its beginning does not matter
	longRun := math.Ldexp(c.expected(math.Ldexp(mission, doublings), true), -doublings)
	return experiments.Odds{Chance: c.expected(mission, false), Count: c.expected(mission, true), LongRun: longRun}
}

// apart tells whether losses are so rare that the groups of an array lose data
// independently, to four digits, although one loss renews them all.
func (c chain) apart() bool {
	return float64(c.groups)*c.expected(float64(c.tolerates+1)*c.mttr, true) < 1e-4
}
