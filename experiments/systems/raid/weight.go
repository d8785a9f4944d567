package raid

import (
	"fmt"
	"slices"
	"time"

	"nines/experiments"
	"nines/experiments/internal/scenarios/faultkind"
	"nines/nodes/disk"
	"nines/nodes/storage/raid"
	"nines/sim"
	"nines/sim/dist"
)

// Weigh refuses an estimate that cannot be made.
func (o *options) Weigh(s *experiments.Scenario, p *experiments.Placed) (param string, err error) {
	o.called = slices.ContainsFunc(s.Loads, func(l experiments.Load) bool { return l.Calls == p.Name })
	if o.estimate != automatically {
		if _, err := o.Rarity(s, p, loss.Name); err != nil {
			return "estimate", fmt.Errorf("losses cannot be computed: %w", err)
		}
	}
	return "", nil
}

// Advice warns of a speed of rebuilds that has no effect.
func (o *options) Advice(s *experiments.Scenario) string {
	if o.rebuild == 1 && o.rebuildSpeed == 0 || !o.counters && (o.capacity <= raid.SmallDisk || o.scrub != nil) {
		return ""
	}
	p := s.Systems[slices.IndexFunc(s.Systems, func(p experiments.Placed) bool { return p.Options.Places() == &o.Placement })]
	rebuilds := !o.counters || o.spares > 0
	for i := range s.Faults {
		f := &s.Faults[i]
		if f.Kind.Traits.Disk != faultkind.DiskFailed || f.Life == nil || !hits(s, f.Target.Groups, p.Name) {
			continue
		}
		repair := f.Harm.(experiments.Repaired).Repair()
		if repair.Time != nil {
			return fmt.Sprintf("rebuild has no effect, because the repair time of fault %q includes "+
				"the rebuild: to specify only the wait for a new disk, set repair: {delivery: 2d}", f.Name)
		}
		rebuilds = rebuilds || repair.Delivery != nil
	}
	if !rebuilds {
		return "rebuild has no effect, because nothing is rebuilt: add spares, or give the fault `life` and `repair: {delivery: 2d}`"
	}
	return ""
}

// hits tells whether selectors mean disks of a system.
func hits(s *experiments.Scenario, selectors []experiments.Selector, system string) bool {
	return slices.ContainsFunc(selectors, func(one experiments.Selector) bool {
		systems, _ := s.Worn(one.Name)
		return one.Any != nil && hits(s, one.Any, system) || slices.Contains(systems, system)
	})
}

// diskSpeed returns the sequential speed of a disk, in bytes a second.
func (o *options) diskSpeed() int64 {
	if o.transfer > 0 {
		return o.transfer
	}
	return 1e18 / int64(o.model().Duration(disk.Access{Op: disk.OpDestage, Length: 1e9}, sim.Stream{}))
}

// fillTime returns how long the rebuild of a disk takes in an idle array.
func (o *options) fillTime() time.Duration {
	if o.rebuildSpeed > 0 {
		return time.Duration(dist.Saturate(float64(o.capacity) / float64(o.rebuildSpeed) * float64(time.Second)))
	}
	whole := o.model().Duration(disk.Access{Op: disk.OpRead, Length: o.capacity, Capacity: o.capacity}, sim.Stream{})
	return time.Duration(dist.Saturate(float64(whole) / max(0.01, o.rebuild)))
}
