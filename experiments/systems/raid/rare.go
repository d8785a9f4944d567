package raid

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	"nines/experiments"
	"nines/experiments/internal/scenarios/faultkind"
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
	wear, err := o.wear(s, p)
	if err != nil {
		if o.estimate == automatically && wear == nil {
			err = nil // nothing is rare where disks fail only on purpose
		}
		return nil, err
	}
	r := &experiments.Rarity{Parts: o.arrays, Always: o.estimate != automatically}
	c, exact := o.chain(s, p)
	switch {
	case exact && o.estimate != bySampling:
		r.Parts *= c.groups
		r.Exact = func() experiments.Odds { return c.odds(float64(s.Window.Length())) }
		r.Counts = c.renewed && (c.groups == 1 || c.apart())
		return r, nil
	case o.estimate == exactly && o.LocalGroups > 0:
		return nil, errors.New("the exact Markov chain only counts the failed disks, but with `groups` it matters which disks fail; set estimate: sampling")
	case o.estimate == exactly:
		return nil, errors.New("the exact Markov chain needs exponential lifetimes and repair times, no delivery time, no " +
			"latent sector errors, and redundancy groups that share neither disks nor a serial repair; set estimate: sampling")
	}
	m := o.mission(s)
	m.Length = s.Window.Length()
	wearOut(&m, wear.Life, wear.Harm.(experiments.Repaired).Repair(), o.fillTime())
	sampler := durability.NewSampler(m)
	if sampler == nil {
		return nil, errors.New("importance sampling does not support this distribution")
	}
	if strings.Contains(wear.Life.String(), "empirical(") {
		r.Caveat = "disks fail only at the recorded ages, so several may fail at the same instant: with few recorded failures this overstates losses, so use lifetimes() instead"
	}
	// Where groups share a disk, one failure may be two losses.
	r.Counts = o.renew && int64(len(slices.Concat(m.Shape.Groups...))) == o.Disks
	r.Sample = func(seed, number uint64) (experiments.Odds, int64) {
		one := sampler.Sample(seed, number)
		return experiments.Odds{Chance: one.Chance, Count: one.Losses}, one.Work
	}
	return r, nil
}

// wear returns the fault that gives the disks their lifetimes, if there is one. The error
// says why losses do not follow from it alone.
func (o *options) wear(s *experiments.Scenario, p *experiments.Placed) (wear *experiments.Fault, err error) {
	for i := range s.Faults {
		switch f := &s.Faults[i]; {
		case f.Kind.Traits.Disk == faultkind.DiskFailed && !hits(s, f.Target.Groups, p.Name):
		case f.Kind.Traits.Disk == faultkind.DiskFailed && f.Target.Each && f.Life != nil && wear == nil:
			wear = f
		default:
			err = fmt.Errorf("disk wear must be the only fault, but the scenario also has fault %q", f.Name)
		}
	}
	switch {
	case wear == nil:
		err = errors.New("the disks have no lifetimes; add a fault such as {fail: each(disk), life: exponential(50y), repair: 1d}")
	case !o.counters:
		err = errors.New("this estimate needs fidelity: counters")
	case s.Window.From != 0:
		err = errors.New("the measurement window must begin at 0s")
	}
	return wear, err
}

// odds returns those of one group in a mission.
func (c chain) odds(mission float64) experiments.Odds {
	return experiments.Odds{Chance: c.expected(mission, false), Count: c.expected(mission, true)}
}

// apart tells whether losses are so rare that the groups of an array lose data
// independently, to four digits, although one loss renews them all.
func (c chain) apart() bool {
	return float64(c.groups)*c.expected(float64(c.tolerates+1)*c.mttr, true) < 1e-4
}
