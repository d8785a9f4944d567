package remedy

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"nines/experiments"
	"nines/experiments/document"
	"nines/experiments/internal/failure/rates"
	"nines/experiments/internal/judge"
	"nines/experiments/internal/scenarios/faultkind"
	"nines/experiments/internal/scenarios/faultrate"
	"nines/experiments/internal/scenarios/yamledit"
	"nines/sim"
	"nines/sim/dist"
)

// This file has the changes that reach beyond one system, and so into the faults.
// Invariant: what a remedy adds fails as often as what is there.

// retarget returns a tree in which a fault has another target.
func retarget(tree *document.Node, f *experiments.Fault, target string) *document.Node {
	return yamledit.With(tree, []string{"faults", f.Name, f.Kind.Name}, document.NewText(target))
}

// withRatesFor gives the machines that a changed design adds the faults of those that were there.
func (d design) withRatesFor(changed design) (_ design, err error) {
	tree := changed.tree()
	for i := range d.Faults {
		f := &d.Faults[i]
		if part := d.loneTargetOf(f); part != "" && changed.size(part) > 1 {
			tree = retarget(tree, f, "each("+part+")")
		} else if escaped := d.escaping(f, changed); escaped != nil {
			tree = widened(tree, changed.Fault(f.Name), escaped...)
		}
	}
	if tree != changed.tree() {
		if changed, err = changed.with(tree); err != nil {
			return changed, err
		}
	}
	if !d.assumesAllRates() {
		return d.withBalancerRates(changed)
	}
	file, err := rates.Assume(changed.file, d.registry)
	if err != nil {
		return changed, err
	}
	return design{file.Variants[0], file, d.registry, d.origins}, nil
}

// withBalancerRates lets a system's first load balancers crash as often as the machines behind them.
// A target such as each(host) does not include them, so their failures would cost nothing.
func (d design) withBalancerRates(changed design) (_ design, err error) {
	for _, p := range d.Systems {
		balancer := p.Name + "." + judge.BalancerRole
		isNew := d.size(balancer) == 0 && changed.size(balancer) > 0
		if !isNew || !slices.Contains(rates.Missing(changed.Scenario).WithoutOwnRate, balancer) {
			continue
		}
		tree := changed.tree()
		for _, f := range changed.Faults {
			if changed.crashesEachMachine(f, p.Name) {
				tree = retarget(tree, &f, "each("+f.Target.Groups[0].String()+"+"+balancer+")")
			}
		}
		if changed, err = changed.with(tree); err != nil {
			break
		}
	}
	return changed, err
}

// crashesEachMachine tells whether a fault is a crash rate of the machines on which a system runs.
func (d design) crashesEachMachine(f experiments.Fault, system string) bool {
	host := d.hostOf(d.System(system))
	sharesHost := func(hit string) bool { return d.hostOf(d.System(hit)) == host }
	isCrashRate := f.Target.EachMachine() && f.Life != nil && f.Kind.Downs && f.Kind.Machinewide
	return isCrashRate && slices.ContainsFunc(d.systemsOf(f.Name), sharesHost)
}

// assumesAllRates tells whether each machine and site without a rate of its own has an assumed one.
func (d design) assumesAllRates() bool {
	if rates.Assumed(d.Scenario) == nil {
		return false
	}
	gaps := rates.Missing(d.Scenario)
	return len(gaps.WithoutOwnRate)+len(gaps.Sites) == 0
}

// size returns how many machines a selector such as web or web.balancer has.
func (d design) size(part string) int64 {
	if p := d.System(systemIn(part)); part == p.Name+"."+judge.BalancerRole {
		return total(balancersOf(p))
	}
	return total(d.Hosts(part))
}

// loneTargetOf returns the part, such as db, if a fault is the failure rate of its only machine.
// Such a fault may name the whole part, or the machine. Otherwise it returns nothing.
func (d design) loneTargetOf(f *experiments.Fault) (part string) {
	p := d.System(systemIn(f.Target.Text))
	if p == nil || f.Life == nil || f.Hits != nil || len(f.Target.Groups) != 1 || f.Target.Groups[0].Any != nil {
		return ""
	}
	parts := append(rolesOf(p), p.Name+"."+judge.BalancerRole)
	part = p.Name
	if i := slices.IndexFunc(parts, func(part string) bool { return strings.HasPrefix(f.Target.Text, part) }); i >= 0 {
		part = parts[i]
	}
	if d.size(part) != 1 || d.failsAsAWhole(f, p) {
		return ""
	}
	return part
}

// rolesOf returns a selector for each role of a system.
func rolesOf(p *experiments.Placed) (parts []string) {
	for _, role := range p.Roles() {
		parts = append(parts, p.Name+"."+role.Name)
	}
	return parts
}

// failsAsAWhole tells whether a fault would take all machines of a system, however many it had. That
// is so if they have a failure rate apart from it, or if the system may be a provider.
func (d design) failsAsAWhole(f *experiments.Fault, p *experiments.Placed) bool {
	hasOwnRate := slices.ContainsFunc(d.Faults, func(other experiments.Fault) bool {
		return other.Target.EachMachine() && other.Kind.Name == f.Kind.Name && slices.Contains(d.systemsOf(other.Name), p.Name)
	})
	return isAimedAt(*f, p.Name) && (hasOwnRate || d.mayBeProvider(p))
}

// takesAll tells whether a cause would hit all machines of its system at once, with any remedy.
func (d design) takesAll(c *cause) bool {
	f := d.Fault(c.fault)
	return c.symptom == ofMachine && isAimedAt(*f, c.system) && !f.Periodic() && d.loneTargetOf(f) == ""
}

// moreSites offers further sites like the one that fails, until a majority can survive its loss.
// It offers none where it would have to invent their distances.
func (d design) moreSites(c *cause) []option {
	const wanted = 3
	own := d.ownSites()
	if c.symptom != ofZone || len(own) == 0 || len(own) >= wanted || d.Zones != nil || d.hasDistances() {
		return nil
	}
	target := d.Fault(c.faults[0]).Target
	model := target.Text
	if target.Sites != nil && target.Sites.Name == "" && target.Sites.Any == nil { // each-site(all) covers the new sites too
		model = cmp.Or(c.modes[0].Site, own[0].Name)
	}
	if !slices.Contains(own, experiments.Site{Name: model, Machines: 1}) {
		return nil
	}
	tree := d.tree()
	var added []string
	for n := len(own) + 1; n <= wanted; n++ {
		letter := string(rune('a' + n - 1))
		site := model + "-" + letter
		if len(model) == 1 && !d.Knows(letter) { // a and b are followed by c
			site = letter
		}
		added = append(added, site)
		tree = yamledit.With(tree, []string{"sites", site}, tree.Get("sites").Get(model))
		for _, f := range d.Faults {
			if written := tree.Get("faults").Get(f.Name); f.Target.Text == model && rates.HasRisk(&experiments.Scenario{Faults: []experiments.Fault{f}}) {
				f.Name = strings.TrimSuffix(f.Name, "-"+model) + "-" + letter
				tree = retarget(yamledit.With(tree, []string{"faults", f.Name}, written), &f, site)
			}
		}
	}
	for _, f := range d.Faults {
		if spansSites(f, model) && !faultrate.IsFittedShock(d.Scenario, f.Name) {
			tree = widened(tree, &f, added...)
		}
	}
	change := Change{
		ID: "sites", Title: fmt.Sprintf("Run in %d zones or hosts like %q", wanted, model),
		Caution: "The new zones or hosts are assumed to fail as often as the existing one, and independently of it.",
	}
	return []option{{Change: change, key: optionKey{id: change.ID}, rank: addsRedundancy, apply: func() (design, error) { return d.with(tree) }}}
}

// hasDistances tells whether some pairs of sites have links of their own.
func (d design) hasDistances() bool {
	return slices.ContainsFunc(yamledit.Entries(d.tree().Get("links")), func(e document.Entry) bool {
		return !slices.Contains([]string{"default", "local", experiments.Internet}, e.Key.Text)
	})
}

// oneAtATime offers to turn a planned restart of a whole system into a rolling one.
func (d design) oneAtATime(c *cause) []option {
	const timeToRejoin = 2 * time.Minute
	f, p := d.Fault(c.fault), d.System(c.system)
	if c.symptom != ofMachine || p == nil || d.isProvider(p) || d.size(p.Name) < 2 {
		return nil
	}
	length, ends := f.Length()
	isPlannedRestart := f.Periodic() && ends && f.Kind.Traits.EndsProcess() && f.Kind.Traits.Disk != faultkind.DiskErased
	if !isPlannedRestart || !isAimedAt(*f, p.Name) {
		return nil
	}
	stagger := document.NewText(sim.FormatDuration(time.Duration(dist.Saturate(length)) + timeToRejoin))
	tree := yamledit.With(retarget(d.tree(), f, "rolling("+p.Name+")"), []string{"faults", f.Name, "stagger"}, stagger)
	change := Change{
		ID: "rolling-restart", System: p.Name, Title: fmt.Sprintf("Restart the machines of %q one at a time", p.Name),
		Caution: "Two versions then run side by side for a while.",
	}
	return []option{{Change: change, key: optionKey{change.ID, p.Name, f.Name}, apply: func() (design, error) { return d.with(tree) }}}
}
