package year

import (
	"cmp"
	"slices"

	"nines/experiments"
	"nines/nodes"
)

// part is the targets of a risk that have one role in one system. Of each(all), only a few pairs
// are replicas of each other, and these cause most of the downtime.
type part struct {
	name string
	size int
}

// partsOf returns the part of each target of a fault, or nil if there is only one part.
func partsOf(f *experiments.Fault, w *experiments.World) []part {
	if p := w.Scenario.System(f.Target.Groups[0].Name); p != nil {
		if _, roles := p.Options.(experiments.Cast); !roles {
			return nil
		}
	}
	names, sizes := make(map[nodes.ID]string), make(map[string]int)
	for i, built := range w.Systems {
		for _, id := range built.Instance.Members() {
			names[id] = w.Scenario.Systems[i].Name
		}
	}
	parts := make([]part, w.Turns(f))
	for turn := range parts {
		if hit := slices.Concat(w.Targets(experiments.Blow{Fault: f, Turn: int64(turn)}, 0)...); len(hit) > 0 {
			parts[turn].name = cmp.Or(names[hit[0]], "other") + "." + w.RoleOf(hit[0])
		}
		sizes[parts[turn].name]++
	}
	if len(sizes) < 2 {
		return nil
	}
	for turn := range parts {
		parts[turn].size = sizes[parts[turn].name]
	}
	return parts
}

// sharedPart returns the smallest part that some incidents hit more than once, and how often. A
// part with more than half of the targets does not count, because that is the usual case.
func sharedPart(all []incident) (name string, count int) {
	var hit []part
	for _, in := range all {
		for _, b := range in.blows {
			if parts := in.risk.parts; parts != nil && b.Fault == in.risk.Fault && parts[b.Turn].size > 1 && 2*parts[b.Turn].size <= len(parts) {
				hit = append(hit, parts[b.Turn])
			}
		}
	}
	slices.SortFunc(hit, func(a, b part) int { return cmp.Or(a.size-b.size, cmp.Compare(a.name, b.name)) })
	for i, p := range hit {
		for count = 1; i+count < len(hit) && hit[i+count] == p; count++ {
		}
		if count > 1 {
			return p.name, min(count, countedMax)
		}
	}
	return "", 0
}
