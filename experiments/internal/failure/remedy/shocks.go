package remedy

import (
	"slices"

	"nines/experiments"
	"nines/experiments/document"
	"nines/experiments/internal/judge"
	"nines/experiments/internal/scenarios/faultrate"
)

// A shock is a fault with the key hits. This file keeps what a remedy adds within the reach of the shocks
// that strike what is there. Otherwise the new machines would seem to be immune.

// widened returns a tree in which the target of a shock has more names.
func widened(tree *document.Node, f *experiments.Fault, names ...string) *document.Node {
	if len(f.Target.Groups) != 1 {
		return tree
	}
	target := experiments.Selector{Any: slices.Clone(termsOf(f))}
	for _, name := range names {
		target.Any = append(target.Any, experiments.Selector{Name: name})
	}
	return retarget(tree, f, f.Target.Through(target).Text)
}

// termsOf takes the target of a shock apart, such as a+b.
func termsOf(f *experiments.Fault) []experiments.Selector {
	target := f.Target.Groups[f.Target.Side]
	if f.Target.Sites != nil {
		target = *f.Target.Sites
	}
	if target.Any == nil {
		return []experiments.Selector{target}
	}
	return target.Any
}

// escaping returns the parts, such as db or web.balancer, that a shock strikes wholly in this design, and
// not in a changed one. A shock on sites is left alone: to spread beyond them is a real remedy.
func (d design) escaping(f *experiments.Fault, changed design) (parts []string) {
	if f.Hits == nil || f.Target.Components || f.Target.Sites != nil {
		return nil
	}
	if faultrate.IsFittedShock(d.Scenario, f.Name) { // it has no entry of its own, and reaches whatever its independent failures do
		return nil
	}
	for i := range d.Systems {
		p := &d.Systems[i]
		isNamed := slices.ContainsFunc(termsOf(f), func(one experiments.Selector) bool { return systemIn(one.Name) == p.Name })
		if !isNamed {
			continue
		}
		own := append([]string{p.Name}, rolesOf(p)...)
		if i := slices.IndexFunc(own, func(part string) bool { return d.strikesAll(f, part) }); i >= 0 && !changed.strikesAll(f, own[i]) {
			parts = append(parts, own[i])
		}
		balancer := p.Name + "." + judge.BalancerRole
		if isNew := d.size(balancer) == 0 && changed.size(balancer) > 0; isNew && d.strikesAll(f, p.Name) {
			parts = append(parts, balancer)
		}
	}
	return parts
}

// strikesAll tells whether a part has machines, and a shock may strike each of them.
func (d design) strikesAll(f *experiments.Fault, part string) bool {
	struck, all := d.Machines(f.Target.Groups[f.Target.Side]), d.Machines(experiments.Selector{Name: part})
	return all != nil && !slices.ContainsFunc(all, func(machine string) bool { return !slices.Contains(struck, machine) })
}

// spansSites tells whether a shock names a site, and is not that site's own: a+b, or each-site(a).
func spansSites(f experiments.Fault, site string) bool {
	isSite := func(one experiments.Selector) bool { return one.Name == site }
	return f.Hits != nil && f.Target.Text != site && slices.ContainsFunc(termsOf(&f), isSite)
}
