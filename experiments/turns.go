package experiments

import (
	"slices"
	"strings"

	"nines/nodes"
	"nines/sim"
)

// unit is one of the targets that a fault hits one by one: a machine of each() or rolling(), or a
// site of each-site().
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
	return slices.DeleteFunc(s.SiteNames(), func(site string) bool { return site == "" || !s.isAt(of, site) })
}

// isAt tells whether a selector names a site or its region, or has a machine there.
func (s *Scenario) isAt(of Selector, site string) bool {
	if of.Any != nil {
		return slices.ContainsFunc(of.Any, func(one Selector) bool { return s.isAt(one, site) })
	}
	meant, known := s.place(of.Name)
	if !known || !(place{zone: meant.zone, site: meant.site}).contains(place{zone: s.zoneOf(site), site: site}) {
		return false
	}
	isHere := func(other Site) bool { return other.Name == site && other.Machines > 0 }
	switch p := s.System(meant.system); {
	case p == nil:
		return true
	case meant.role == roleBalancer:
		return slices.ContainsFunc(p.Asked(), func(other Site) bool { return isHere(other) && meansBalancerAt(of.Name, p.Name, other) })
	case p.Scheduled() && meant.machine == 0: // its pods may move to any of these nodes
		return slices.ContainsFunc(s.Hosts(p.On), isHere)
	}
	return slices.ContainsFunc(s.Hosts(of.Name), isHere)
}

// meansBalancerAt tells whether a name such as web.balancer or web.balancer.A means one at a site.
func meansBalancerAt(name, system string, site Site) bool {
	end, narrowed := strings.CutPrefix(name, system+"."+roleBalancer+".")
	return !narrowed || namesBalancerAt(end, site)
}
