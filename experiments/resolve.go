package experiments

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"nines/nodes"
)

// ticket is a machine's draw in a choice: random(2) takes the two lowest. As
// each machine has a draw of its own, others do not change whether it comes
// before a third.
type ticket func(nodes.ID) uint64

// resolve returns the machines that a selector chooses now, in order of
// identity, without those that taken holds. Where sites have residents, their
// clients belong to them: that is so for faults of groups.
func (w *World) resolve(s Selector, draw ticket, taken map[nodes.ID]bool, kind *FaultKind) []nodes.ID {
	return w.gather(s, draw, taken, kind, func(s Selector, members []nodes.ID) []nodes.ID { return w.reached(s, members, kind) })
}

// gather is resolve, where reach turns the members that a part of the selector has chosen into machines.
func (w *World) gather(s Selector, draw ticket, taken map[nodes.ID]bool, kind *FaultKind, reach func(Selector, []nodes.ID) []nodes.ID) []nodes.ID {
	residents, whole := kind != nil && kind.Groups, kind != nil && (kind.Groups || kind.Machinewide)
	chosen := w.choose(s, draw, taken, whole)
	if s.Any == nil {
		chosen = reach(s, chosen)
	}
	if s.plain() {
		chosen = append(chosen, w.at(s.Name, w.balancers)...)
	}
	if s.plain() && residents {
		chosen = append(chosen, w.residents(s.Name)...)
	}
	for _, one := range s.Any {
		chosen = append(chosen, w.gather(one, draw, taken, kind, reach)...)
	}
	slices.Sort(chosen)
	return without(slices.Compact(chosen), taken)
}

// choose returns the machines that one part of a selector chooses.
func (w *World) choose(s Selector, draw ticket, taken map[nodes.ID]bool, whole bool) []nodes.ID {
	if s.Any != nil {
		return nil
	}
	chosen := w.named(s.Name)
	if whole && !s.plain() {
		chosen = append(chosen, w.spareNodes(s.Name)...)
	}
	if whole {
		chosen = w.onePerMachine(chosen)
	}
	if s.Counted() {
		chosen = without(chosen, taken) // random(1) beside random(1) is another machine
	}
	if !s.plain() {
		slices.SortFunc(chosen, func(a, b nodes.ID) int {
			return cmp.Or(cmp.Compare(draw(a), draw(b)), cmp.Compare(a, b))
		})
	}
	// A minority has the lowest tickets and a majority the highest, so that
	// the two of one fault are the whole.
	half := (len(chosen) - 1) / 2
	switch {
	case s.Counted():
		chosen = chosen[:min(s.Random, int64(len(chosen)))]
	case s.Part == "minority":
		chosen = chosen[:half]
	case s.Part == "majority":
		chosen = chosen[half:]
	}
	return chosen
}

func without(ids []nodes.ID, taken map[nodes.ID]bool) []nodes.ID {
	return slices.DeleteFunc(ids, func(id nodes.ID) bool { return taken[id] })
}

// named returns the machines that a name stands for.
func (w *World) named(name string) []nodes.ID {
	var chosen []nodes.ID
	meant, known := w.Scenario.place(name)
	for _, system := range w.Systems {
		if known && meant.system == "" && w.Scenario.Managed(system.Name) {
			continue
		}
		for _, id := range system.Instance.Members() {
			if known && w.lies(meant, system.Name, id) || !known && system.Name+"."+strings.TrimPrefix(name, system.Name+".") == w.Cluster.Node(id).Name() {
				chosen = append(chosen, id)
			}
		}
	}
	for _, id := range w.balancers {
		n := w.Cluster.Node(id)
		all := systemOf(n) + "." + roleBalancer
		meant := slices.Contains([]string{all, all + "." + n.Site(), fmt.Sprint(all, ".", n.Site(), ".", w.places[id].machine), n.Name()}, name)
		if meant && !w.Scenario.hasSite(roleBalancer) && strings.HasPrefix(n.Name(), all+".") {
			chosen = append(chosen, id)
		}
	}
	return chosen
}

// lies tells whether a member of a system lies within a place.
func (w *World) lies(p place, system string, id nodes.ID) bool {
	n := w.Cluster.Node(id)
	if p.role == roleLeader {
		leader, ok := n.Protocol().(Leader)
		return p.system == system && ok && leader.Leader()
	}
	m, placed := w.places[id]
	if !placed || m.system != system { // its kind has named it
		m = place{system: system, zone: w.Scenario.zoneOf(n.Site()), site: n.Site()}
		if p.machine > 0 && n.Name() == fmt.Sprint(system, ".", p.site, p.machine) {
			m.machine = p.machine
		}
	}
	if leader, ok := n.Protocol().(Leader); ok {
		m.leads = leader.Leader()
	}
	if leader, ok := n.Protocol().(SubsetLeader); ok && p.subset != nil {
		m.leads = leader.Leads(p.subset.Number)
	}
	return p.contains(m)
}

// residents returns the client machines at a site, or those of a load.
func (w *World) residents(name string) []nodes.ID {
	var clients []nodes.ID
	for _, group := range w.Groups {
		if group.Name() == name && !w.Scenario.Knows(name) {
			return group.Machines()
		}
		clients = append(clients, w.at(name, group.Machines())...)
	}
	return clients
}

// at returns those of some machines that are at a site; an empty name stands for
// all sites of the scenario, the internet not among them.
func (w *World) at(site string, machines []nodes.ID) (there []nodes.ID) {
	for _, id := range machines {
		at := w.Cluster.Node(id).Site()
		if at == site || site == "" && at != Internet || site != "" && site == w.Scenario.zoneOf(at) {
			there = append(there, id)
		}
	}
	return there
}

// parted returns disjoint groups for a fault between groups: a machine belongs
// to the first group that chooses it. A site's group has its clients in it.
// A single group is followed by one of everybody who is left. If the target goes through
// machines or sites, own has those whose turn it is.
func (w *World) parted(f *Fault, own []nodes.ID, draw ticket) [][]nodes.ID {
	t, kind := &f.Target, f.Kind
	rest, takesTurns := len(t.Groups) == 1, f.takesTurns()
	taken := make(map[nodes.ID]bool)
	groups := make([][]nodes.ID, max(2, len(t.Groups)))
	side := make(map[nodes.ID]int) // the group of a machine, from 1
	take := func(i int, group []nodes.ID) {
		groups[i] = group
		for _, id := range group {
			taken[id], side[id] = true, i+1
		}
	}
	if takesTurns { // first, so that [all, each(db)] leaves somebody for it
		take(t.Side, w.tenants(own))
	}
	for i, s := range t.Groups {
		if !takesTurns || i != t.Side {
			take(i, w.tenants(w.resolve(s, draw, taken, kind)))
		}
	}
	if rest {
		everybody := slices.Concat(w.named(""), w.at("", w.balancers), w.residents(""), w.spares(place{}), w.managed())
		everybody = w.withTenantsOf(everybody, func(nodes.ID) bool { return true })
		take(1, without(everybody, taken))
	}
	w.side(groups, taken)
	for _, id := range w.balancers {
		if at := w.behind(id, side); !taken[id] && at > 0 {
			groups[at-1] = append(groups[at-1], id)
		}
	}
	w.sideWithOutside(groups, taken, rest)
	return groups
}

// checkedFromOutside is an Instance that is checked or used from the internet.
type checkedFromOutside interface {
	OutsideCheckers() []nodes.ID
	IsolatesFromUsers() bool
}

// sideWithOutside puts such health checkers with the rest of the world, or else with the users who are at no site.
// The rest includes such users of the system, because they come the same way.
func (w *World) sideWithOutside(groups [][]nodes.ID, taken map[nodes.ID]bool, rest bool) {
	outside := len(groups) - 1
	if !rest {
		users := w.residents(Internet)
		outside = slices.IndexFunc(groups, func(group []nodes.ID) bool {
			return slices.ContainsFunc(users, func(id nodes.ID) bool { return slices.Contains(group, id) })
		})
	}
	for _, built := range w.Systems {
		system, ok := built.Instance.(checkedFromOutside)
		if !ok || outside < 0 || !system.IsolatesFromUsers() {
			continue
		}
		groups[outside] = append(groups[outside], system.OutsideCheckers()...)
		for i, load := range w.Groups {
			if rest && w.Scenario.Loads[i].Calls == built.Name {
				groups[outside] = append(groups[outside], without(w.at(Internet, load.Machines()), taken)...)
			}
		}
	}
}

// behind returns the side on which all machines behind a balancer are; 0 if there is none.
// If the balancer were on no side, messages would go around the cut over it.
func (w *World) behind(balancer nodes.ID, side map[nodes.ID]int) int {
	system, _, _ := strings.Cut(w.Cluster.Node(balancer).Name(), ".")
	machines := w.System(system).Members()
	for _, id := range machines {
		if side[id] != side[machines[0]] {
			return 0
		}
	}
	return side[machines[0]]
}

// MachineName prints a machine's name without its system where there is only
// one system to mean, and a site to go by.
func (w *World) MachineName(id nodes.ID) string {
	name := w.Cluster.Node(id).Name()
	if len(w.Systems) == 1 && w.Cluster.Node(id).Site() != "" {
		name = strings.TrimPrefix(name, w.Systems[0].Name+".")
	}
	return name
}
