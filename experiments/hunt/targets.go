package hunt

import (
	"slices"
	"strings"

	"nines/experiments/document"
)

// fewerTargets spares the machines that a fault need not hit. A monkey draws its victims from all
// systems, so most of a large group usually has no part in the story.
func (s *shrinker) fewerTargets() {
	for i := range s.plan.faults {
		for group := range s.plan.faults[i].groups() {
			names := strings.Split(s.plan.faults[i].groups()[group].Text, "+")
			for size := len(names) / 2; size > 0; size /= 2 {
				for to := len(names); to > 0; to -= size {
					rest := slices.Concat(names[:max(0, to-size)], names[to:])
					if len(rest) > 0 && s.try(func(p *plan) { p.faults[i].aim(group, rest) }) {
						names = rest
					}
				}
			}
		}
	}
}

// groups returns the selectors of a fault: one, or one for each side of a cut.
func (f *fault) groups() []*document.Node {
	target := f.harm.Get(f.kind())
	if target.Kind == document.List {
		return target.Items
	}
	return []*document.Node{target}
}

// aim gives one group other members. Plans share their nodes, so it changes none.
func (f *fault) aim(group int, names []string) {
	target := text(strings.Join(names, "+"))
	if f.harm.Get(f.kind()).Kind == document.List {
		groups := slices.Clone(f.groups())
		groups[group] = target
		target = document.NewList(groups...)
	}
	f.harm = with(f.harm, f.kind(), target)
}
