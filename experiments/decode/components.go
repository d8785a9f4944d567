package decode

import (
	"cmp"
	"slices"

	"nines/experiments"
	"nines/experiments/document"
)

// wearing checks a fault of components, each of which may have a life of its
// own.
func (d *decoder) wearing(s *experiments.Scenario, fault *experiments.Fault, f *document.Fields) {
	t, target := fault.Target, f.Get(fault.Kind.Name)
	_, strikes := fault.Harm.(experiments.Strikes)
	repaired, _ := fault.Harm.(experiments.Repaired)
	hasCrew := repaired != nil && repaired.Repair().Repairers > 1
	switch {
	case !t.Components:
	case !t.Each:
		if repaired != nil && (repaired.Repair().Delivery != nil || repaired.Repair().Serial) {
			d.Errorf(f.Get("repair"), "`discipline` and `delivery` apply only to a target with each(), where repairs can queue")
		} else if hasCrew {
			d.Report(f.Get("repair"), "repairs can queue only if each target fails by itself", "use the target each(disk), without `hits`")
		}
	case hasCrew && repaired.Repair().Serial:
		d.Errorf(f.Get("repair"), "serial repair has only one repairer")
	case hasCrew && repaired.Repair().Time == nil:
		d.Errorf(f.Get("repair"), "several `repairers` need a repair `time`, because an array rebuilds one disk at a time")
	case strikes:
		d.Errorf(target, "each() of components, such as disks, works only with the fault `fail`")
	case f.Get("life") == nil:
		d.Errorf(target, "each() gives every component its own time to failure: set it, as in life: exponential(50y)")
	case fault.At != 0 || fault.Until != 0 || fault.Lasts:
		d.Errorf(cmp.Or(f.Get("at"), f.Get("until"), f.Get("for")), "each() of components applies for the whole run: schedule it only with `life` and `repair`")
	case !s.WholeSystems(t.Groups[0]):
		d.Errorf(target, "each() must cover all such components of a system, as in each(disk)")
	default:
		d.wornOnce(s, fault, target)
	}
}

// wornOnce reports a second fault that gives the same components a life.
func (d *decoder) wornOnce(s *experiments.Scenario, fault *experiments.Fault, target *document.Node) {
	systems, _ := s.Worn(fault.Target.Groups[0].Name)
	for _, earlier := range s.Faults {
		if !earlier.Target.Components || !earlier.Target.Each || earlier.Life == nil {
			continue
		}
		before, _ := s.Worn(earlier.Target.Groups[0].Name)
		for _, system := range before {
			if slices.Contains(systems, system) {
				d.Errorf(target, "the components of system %q already have a time to failure, from fault %q", system, earlier.Name)
				return
			}
		}
	}
}

// components tells whether a selector means components: its names are theirs,
// and no machine's.
func components(s *experiments.Scenario, selector experiments.Selector) bool {
	if selector.Any != nil {
		return slices.ContainsFunc(selector.Any, func(one experiments.Selector) bool { return components(s, one) })
	}
	_, count := s.Worn(selector.Name)
	return !s.Knows(selector.Name) && count > 0
}

// consists reports a name in a selector that no component bears.
func (d *decoder) consists(s *experiments.Scenario, n *document.Node, selector experiments.Selector) {
	for _, one := range selector.Any {
		d.consists(s, n, one)
	}
	if d.wrong != nil || !d.sited || selector.Any != nil {
		return
	}
	if _, count := s.Worn(selector.Name); count == 0 {
		d.Missing(n, "component", selector.Name, s.ComponentNames())
	}
}
