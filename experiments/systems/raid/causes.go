package raid

import (
	"errors"
	"fmt"
	"slices"
	"time"

	"nines/experiments"
	"nines/experiments/internal/scenarios/faultkind"
	"nines/nodes/storage/durability"
	"nines/sim"
	"nines/sim/dist"
)

// causes are the faults from which the losses of arrays can be computed.
type causes struct {
	wear   *experiments.Fault // gives the disks their lifetimes; may be nil
	shocks []durability.Shock
}

func (c causes) isNone() bool { return c.wear == nil && c.shocks == nil }

// recur tells whether disks fail again and again. Otherwise an array is broken on purpose, and is not renewed.
func (c causes) recur() bool {
	return c.wear != nil || slices.ContainsFunc(c.shocks, func(k durability.Shock) bool { return k.Gap != nil })
}

// repair returns how worn disks are repaired.
func (c causes) repair() *experiments.Repair {
	if c.wear == nil {
		return new(experiments.Repair)
	}
	return c.wear.Harm.(experiments.Repaired).Repair()
}

// causes returns the wear and the shocks of a system's disks. The error says why losses do not follow
// from them alone.
func (o *options) causes(s *experiments.Scenario, system string) (c causes, err error) {
	for i := range s.Faults {
		f := &s.Faults[i]
		failsDisks := f.Kind.Traits.Disk == faultkind.DiskFailed
		switch {
		case failsDisks && !hits(s, f.Target.Groups, system):
		case failsDisks && f.Target.Each && f.Life != nil && c.wear == nil:
			c.wear = f
		case !failsDisks:
			err = fmt.Errorf("the only faults must be disk wear and disk failures with `hits`, but the scenario also has fault %q", f.Name)
		case f.Hits == nil:
			err = fmt.Errorf("fault %q is not disk wear, and has no `hits`; let disks fail together as in {fail: disk, hits: 5%%, every: exponential(10y), for: 2d}", f.Name)
		case *f.Hits > 0 && !f.Off():
			shock, unfit := o.shock(s, f, system)
			c.shocks = append(c.shocks, shock)
			if unfit != nil {
				err = unfit
			}
		}
	}
	switch {
	case c.isNone():
		err = errors.New("the disks have no lifetimes; add a fault such as {fail: each(disk), life: exponential(50y), repair: 1d}, or one with `hits`")
	case !o.counters:
		err = errors.New("this estimate needs fidelity: counters")
	case s.Window.From != 0:
		err = errors.New("the measurement window must begin at 0s")
	}
	return c, err
}

// shock translates a fault with the key hits. The error says what of it cannot be computed.
func (o *options) shock(s *experiments.Scenario, f *experiments.Fault, system string) (durability.Shock, error) {
	k := durability.Shock{Hits: *f.Hits, Start: f.At.Sub(sim.Start), Until: f.Until.Sub(sim.Start), Length: f.Mend}
	if f.Lasts {
		k.Length = dist.Constant(f.For)
	}
	switch {
	case f.Life != nil && k.Length == nil: // it never ends, so no other life begins
		k.First = f.Life
	case f.Life != nil:
		k.First, k.Gap = f.Life, f.Life
	case f.Unphased && f.Periodic():
		phase := dist.InUnit(dist.Uniform(0, f.Every.Mean()/float64(time.Second)), time.Second) // the period may exceed the clock
		k.First, k.Gap, k.Overlaps = phase, f.Every, true
	case f.Unphased:
		k.First, k.Gap, k.Overlaps = f.Every, f.Every, true
	default:
		k.Gap, k.Overlaps = f.Every, true
	}
	isTarget := make([]bool, o.Components())
	markDisks(s, f.Target.Groups[0], system, isTarget)
	for place := range o.Disks {
		if isTarget[place] {
			k.Places = append(k.Places, place)
		}
	}
	switch {
	case f.If != experiments.Always:
		return k, fmt.Errorf("fault %q must not have `if`", f.Name)
	case o.arrays > 1 && slices.Contains(isTarget, false):
		return k, fmt.Errorf("with several `arrays`, the target of fault %q must be all their disks", f.Name)
	}
	return k, nil
}

// markDisks marks the disks of a system that a fixed selector means. The first is number 0.
func markDisks(s *experiments.Scenario, selector experiments.Selector, system string, isMeant []bool) {
	for _, one := range selector.Any {
		markDisks(s, one, system, isMeant)
	}
	systems, _ := s.Worn(selector.Name)
	switch {
	case selector.Any != nil || !slices.Contains(systems, system):
	case s.WholeSystems(selector):
		for disk := range isMeant {
			isMeant[disk] = true
		}
	default:
		_, number := experiments.SplitNumber(selector.Name)
		isMeant[number-1] = true
	}
}
