package experiments

import (
	"fmt"
	"iter"
	"slices"
	"strconv"
	"strings"

	"nines/experiments/param"
	"nines/nodes"
)

// Zone is a group of sites, such as the racks of a data centre.
type Zone = param.Zone

// Role is one sort of machine in a system, which selectors can name: fs.namenode is all of
// them, fs.namenode2 the second, and fs.namenode.A those at a site.
type Role struct {
	Name   string
	Places []Site // nil: it is a name for the machines of Placement.Replicas
	Asked  bool   // clients ask only these machines
	Beside string // the role on whose machines these run as guests, one on each; replaces Places

	// Groups has the site of each machine, if the numbers of the role count groups of machines and
	// Places only sums them up. Then db.shard2 is all of the second group, db.shard2.1 its first
	// machine, and db.shard2.leader the one that leads it.
	Groups [][]string
}

// Cast are the options of a system whose machines have roles.
type Cast interface {
	Roles() []Role
}

// Subset is some machines of a role that have a name together, and a leader. Subsets may overlap,
// as the replicas of partitions do: log.partition2 is all of one, and log.partition2.leader who leads it.
type Subset struct {
	Role   string
	Ranks  []int64 // the numbers of its machines in the role, from 1; nil: all
	Number int64   // by which a SubsetLeader knows it
}

// Subsetted are the options of a system that has subsets.
type Subsetted interface {
	// Subset returns the one of a name, or nil.
	Subset(name string) *Subset
}

// SubsetLeader is a protocol that may lead some subsets and not others.
type SubsetLeader interface{ Leads(subset int64) bool }

func (p *Placed) subset(name string) *Subset {
	if o, ok := p.Options.(Subsetted); ok {
		return o.Subset(name)
	}
	return nil
}

// Bulky are the options of a system that needs much memory besides its machines.
type Bulky interface {
	Memory() int64 // bytes
}

// Roles returns those of a system; nil if it has none.
func (p *Placed) Roles() []Role {
	cast, ok := p.Options.(Cast)
	if !ok {
		return nil
	}
	roles := cast.Roles()
	for i, r := range roles {
		if host := slices.IndexFunc(roles, func(other Role) bool { return other.Name == r.Beside }); host >= 0 {
			roles[i].Places = roles[host].Places
		}
	}
	return roles
}

// inventory lists the machines of a system, or of all if none is named, without their balancers.
func (s *Scenario) inventory(system string) iter.Seq[place] {
	if p := s.System(system); p != nil {
		return slices.Values(s.machinesIn(p))
	}
	return func(yield func(place) bool) {
		for i := range s.Systems {
			for _, m := range s.machinesIn(&s.Systems[i]) {
				if !yield(m) {
					return
				}
			}
		}
	}
}

func (s *Scenario) machinesIn(p *Placed) (all []place) {
	roles, main := p.Roles(), ""
	sites := s.Sites
	if i := slices.IndexFunc(roles, func(r Role) bool { return r.Places == nil }); i >= 0 {
		if main = roles[i].Name; roles[i].Groups != nil {
			sites = nil
		}
	}
	for _, site := range sites {
		zone := s.zoneOf(site.Name)
		for number := range p.Options.Places().At(site.Name) {
			all = append(all, place{system: p.Name, zone: zone, site: site.Name, machine: number + 1, role: main, rank: int64(len(all)) + 1})
		}
	}
	for _, r := range roles {
		if r.Groups != nil {
			all = append(all, s.groupsIn(p, r)...)
			continue
		}
		var rank int64
		for _, site := range r.Places {
			for range site.Machines {
				rank++
				all = append(all, place{system: p.Name, zone: s.zoneOf(site.Name), site: site.Name, role: r.Name, rank: rank})
			}
		}
	}
	return all
}

// groupsIn returns the machines of a role with groups. Those of Placement.Replicas also have numbers at their sites.
func (s *Scenario) groupsIn(p *Placed, r Role) (all []place) {
	numbers := make(map[string]int64)
	for rank, group := range r.Groups {
		for member, site := range group {
			if r.Places == nil {
				numbers[site]++
			}
			all = append(all, place{
				system: p.Name, zone: s.zoneOf(site), site: site, machine: numbers[site],
				role: r.Name, rank: int64(rank + 1), member: int64(member + 1), alone: len(group) == 1,
			})
		}
	}
	return all
}

func (s *Scenario) zoneOf(site string) string {
	if s.Zones == nil {
		return ""
	}
	return s.Topology.Zone(site)
}

// nameOf returns the name of a machine: web.A2 or fs.namenode1. A dot stands before the number
// in a zone, and where two machines would otherwise have one name: web.rack1.11.
func (s *Scenario) nameOf(m place) string {
	if m.member > 0 && !m.alone {
		return fmt.Sprint(m.system, ".", m.role, m.rank, ".", m.member)
	}
	if m.machine == 0 || m.alone {
		return fmt.Sprint(m.system, ".", m.role, m.rank)
	}
	joined, p := m.site+strconv.FormatInt(m.machine, 10), s.System(strings.Split(m.system, ".")[0])
	namesake := func(other Site) bool {
		rest, ok := strings.CutPrefix(joined, other.Name)
		stem, number := SplitNumber(rest)
		return ok && other.Name != m.site && stem == "" && number > 0 && p != nil && number <= p.Options.Places().At(other.Name)
	}
	if m.zone != "" || slices.ContainsFunc(s.Sites, namesake) {
		return fmt.Sprint(m.system, ".", m.site, ".", m.machine)
	}
	return m.system + "." + joined
}

// selectorOf returns what selects one machine. That is its name, unless a site has it too.
func (s *Scenario) selectorOf(m place, name string) string {
	if rest := name[len(m.system)+1:]; m.machine > 0 && m.member == 0 && m.zone == "" && (s.hasSite(rest) || s.hasZone(rest)) {
		return fmt.Sprint(m.system, ".", m.site, ".", m.machine)
	}
	return name
}

// SelectorOf returns the selector that names a machine, as Scenario.Machines has it.
func (w *World) SelectorOf(id nodes.ID) string {
	name := w.Cluster.Node(id).Name()
	if m, placed := w.places[id]; placed && (!strings.Contains(m.system, ".") || w.RoleOf(id) == roleBalancer) {
		return w.Scenario.selectorOf(m, name)
	}
	return name
}

// RoleOf returns the role that a machine was added in, or "balancer" if it stands in front of a
// system. It is "" for any other machine.
func (w *World) RoleOf(id nodes.ID) string {
	if slices.Contains(w.balancers, id) {
		return roleBalancer
	}
	return w.places[id].role
}

// AddRole adds the machines of a role of a system, in order. It completes spec as AddMachine
// does. A role that runs beside another comes after it.
func (w *World) AddRole(system, role string, spec nodes.Spec) (added []nodes.ID) {
	p := w.Scenario.System(system)
	roles := p.Roles()
	beside := roles[slices.IndexFunc(roles, func(r Role) bool { return r.Name == role })].Beside
	for _, m := range w.Scenario.machinesIn(p) {
		switch {
		case m.role != role:
			continue
		case beside != "":
			spec.Host = w.Cluster.Node(w.byRank[place{system: system, role: beside, rank: m.rank}])
		case m.machine > 0:
			spec.Host = w.hostOf(m)
		case w.Scenario.OnPool(p):
			spec.Host = w.nodeOfRole(p, m)
		}
		added = append(added, w.add(m, spec))
		w.byRank[place{system: system, role: role, rank: m.rank}] = added[len(added)-1]
	}
	return added
}

// Hosts returns how many machines a name stands for at each site, for a system that runs on them.
func (s *Scenario) Hosts(name string) (hosts []Site) {
	meant, _ := s.place(name)
	counts := make(map[string]int64)
	for m := range s.inventory(meant.system) {
		if meant.contains(m) {
			counts[m.site]++
		}
	}
	for _, site := range s.Sites {
		if counts[site.Name] > 0 {
			hosts = append(hosts, Site{Name: site.Name, Machines: counts[site.Name]})
		}
	}
	return hosts
}

// hostOf returns the node on whose machine a new one runs; nil if it has its own.
func (w *World) hostOf(m place) *nodes.Node {
	p := w.Scenario.System(m.system)
	if p == nil || p.On == "" {
		return nil
	}
	if w.hosts[m.system] == nil {
		w.hosts[m.system] = w.named(p.On)
	}
	hosts := w.at(m.site, w.hosts[m.system])
	return w.Cluster.Node(hosts[int(m.machine-1)%len(hosts)])
}

// tenants returns all nodes on the machines of some nodes, in order of identity.
func (w *World) tenants(ids []nodes.ID) []nodes.ID {
	if !w.shared {
		return ids
	}
	var all []nodes.ID
	for _, id := range ids {
		for _, n := range w.Cluster.Node(id).Tenants() {
			all = append(all, n.ID())
		}
	}
	slices.Sort(all)
	return slices.Compact(all)
}

// onePerMachine keeps the first of the nodes that share a machine, so that a machine with many
// processes does not fail more often than others.
func (w *World) onePerMachine(ids []nodes.ID) []nodes.ID {
	if !w.shared {
		return ids
	}
	seen := make(map[*nodes.Node]bool)
	return slices.DeleteFunc(ids, func(id nodes.ID) bool {
		host := w.Cluster.Node(id).Host()
		again := seen[host]
		seen[host] = true
		return again
	})
}
