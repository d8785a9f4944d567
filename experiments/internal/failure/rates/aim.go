package rates

import (
	"slices"
	"strings"

	"nines/experiments"
	"nines/experiments/internal/scenarios/faultrate"
	"nines/nodes"
)

// HasRisk tells whether any fault of a scenario has a rate.
func HasRisk(s *experiments.Scenario) bool { return len(risks(s)) > 0 }

func risks(s *experiments.Scenario) []experiments.Fault {
	return slices.DeleteFunc(slices.Clone(s.Faults), func(f experiments.Fault) bool { return !faultrate.Has(f) })
}

// MayAim tells whether a fault may mean a system. The loss of a path, or of a whole site or zone, does not.
func MayAim(w *experiments.World, f experiments.Fault, system string) bool {
	return slices.ContainsFunc(terms(f.Target.Groups), func(one experiments.Selector) bool {
		switch {
		case strings.HasPrefix(one.Name+".", system+"."):
			return true
		case f.Target.Components:
			worn, _ := w.Scenario.Worn(one.Name)
			return slices.Contains(worn, system)
		case f.Kind.Path, hitsPlace(w.Scenario, f, one):
			return false
		}
		return slices.ContainsFunc(Candidates(w, f, one.Name), func(id nodes.ID) bool { return slices.Contains(w.System(system).Members(), id) })
	})
}

// terms takes selectors such as a+b apart.
func terms(selectors []experiments.Selector) (all []experiments.Selector) {
	for _, one := range selectors {
		if one.Any == nil {
			all = append(all, one)
		}
		all = append(all, terms(one.Any)...)
	}
	return all
}

// hitsAtOnce tells whether a strike of a fault hits all that a selector names. Each site of each-site() is such a selector.
func hitsAtOnce(f experiments.Fault, one experiments.Selector) bool {
	drawsMachines := isShock(f) && f.Target.Sites == nil
	return one.Fixed() && !f.Target.EachMachine() && !f.Target.Rolling && !drawsMachines
}

func isShock(f experiments.Fault) bool { return f.Hits != nil }

// hitsPlace tells whether a selector of a fault means a site or a group of sites as a whole.
func hitsPlace(s *experiments.Scenario, f experiments.Fault, one experiments.Selector) bool {
	return hitsAtOnce(f, one) && IsPlace(s, one.Name) && (f.Kind.Machinewide || f.Kind.Groups)
}

// IsPlace tells whether a name is that of a site or a group of sites.
func IsPlace(s *experiments.Scenario, name string) bool {
	return isGroup(s, name) || name != "" && slices.Contains(s.SiteNames(), name)
}

func isGroup(s *experiments.Scenario, name string) bool {
	return slices.ContainsFunc(s.Zones, func(z experiments.Zone) bool { return z.Name == name })
}

// Candidates returns all processes that a fault may hit under a name, with those that fail with their machines.
func Candidates(w *experiments.World, f experiments.Fault, name string) []nodes.ID {
	if hit := named(w, f, name); len(hit) > 0 || !strings.Contains(name, ".") {
		return hit
	}
	return Candidates(w, f, name[:strings.LastIndex(name, ".")]) // a leader is yet to be elected
}

// named returns the processes that a fault would hit now if it were aimed at a name.
func named(w *experiments.World, f experiments.Fault, name string) []nodes.ID {
	f.Target, f.Hits = experiments.Target{Groups: []experiments.Selector{{Name: name}}}, nil
	return w.Targets(experiments.Blow{Fault: &f}, 0)[0]
}
