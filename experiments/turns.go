package experiments

import (
	"slices"
	"strings"

	"nines/nodes"
	"nines/sim"
)

// takesTurns tells whether the fault hits its targets one by one.
func (f *Fault) takesTurns() bool { return f.Target.Each || f.Target.Rolling || f.Hits != nil }

// unit is one of the targets that a fault hits one by one: a machine of each(), rolling() or a shock,
// or a site of each-site().
type unit struct {
	site    string // empty for a machine
	machine nodes.ID
}

// units returns them in the order of their turns.
func (w *World) units(f *Fault, draw ticket) (all []unit) {
	if f.Target.Sites != nil {
		for _, site := range w.Scenario.SitesOf(*f.Target.Sites) {
			all = append(all, unit{site: site})
		}
		return all
	}
	for _, id := range w.inTurn(f, draw) {
		all = append(all, unit{machine: id})
	}
	return all
}

// inTurn returns whom each() and rolling() hit one by one, before holders replaces them.
func (w *World) inTurn(f *Fault, draw ticket) []nodes.ID {
	among, kind := f.Target.Groups[f.Target.Side], f.Kind
	if kind != nil && kind.Groups { // the machines that a crash would go through: clients get no turn
		kind = &FaultKind{Machinewide: true}
	}
	if w.sharedNodes != nil && kind.hitsMachines() {
		return w.gather(among, draw, nil, kind, w.nodesWithin)
	}
	return w.gather(among, draw, nil, kind, func(_ Selector, members []nodes.ID) []nodes.ID { return members })
}

// entity addresses the draws of a unit by its name, so that added sites and machines leave them alone.
func (w *World) entity(u unit) uint64 {
	if u.site != "" {
		return sim.HashString("site " + u.site)
	}
	return sim.HashString(w.Cluster.Node(u.machine).Name())
}

// within returns whom a fault hits at the turn of a unit: the same as if it had named that unit.
func (w *World) within(u unit, kind *FaultKind) []nodes.ID {
	if u.site != "" {
		return w.resolve(Selector{Name: u.site}, nil, nil, kind)
	}
	return w.holders([]nodes.ID{u.machine}, kind.hitsMachines())
}

// SitesOf returns the sites of each-site(of), in the order of the scenario. The selector makes no choice.
func (s *Scenario) SitesOf(of Selector) []string {
	meant := make(map[string]bool)
	s.markSites(of, meant)
	return slices.DeleteFunc(s.SiteNames(), func(site string) bool { return site == "" || !meant[site] })
}

// markSites marks the sites that a selector names, by themselves or by their region, or where it has a machine.
func (s *Scenario) markSites(of Selector, marked map[string]bool) {
	for _, one := range of.Any {
		s.markSites(one, marked)
	}
	meant, known := s.place(of.Name)
	if of.Any != nil || !known {
		return
	}
	for _, site := range s.sitesWith(of.Name, meant) {
		if (place{zone: meant.zone, site: meant.site}).contains(place{zone: s.zoneOf(site), site: site}) {
			marked[site] = true
		}
	}
}

// sitesWith returns the sites that have a machine of a name. If it is of no system, these are all.
func (s *Scenario) sitesWith(name string, meant place) (sites []string) {
	var hosts []Site
	switch p := s.System(meant.system); {
	case p == nil && meant.site != "":
		return []string{meant.site}
	case p == nil:
		return s.SiteNames()
	case meant.role == roleBalancer:
		hosts = slices.DeleteFunc(slices.Clone(p.Asked()), func(site Site) bool { return !meansBalancerAt(name, p.Name, site) })
	case p.Scheduled() && meant.machine == 0: // its pods may move to any of these nodes
		hosts = s.Hosts(p.On)
	default:
		hosts = s.Hosts(name)
	}
	for _, site := range hosts {
		if site.Machines > 0 {
			sites = append(sites, site.Name)
		}
	}
	return sites
}

// meansBalancerAt tells whether a name such as web.balancer or web.balancer.A means one at a site.
func meansBalancerAt(name, system string, site Site) bool {
	end, narrowed := strings.CutPrefix(name, system+"."+roleBalancer+".")
	return !narrowed || namesBalancerAt(end, site)
}
