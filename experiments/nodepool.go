package experiments

import (
	"slices"
	"strings"

	"nines/experiments/internal/scenarios/traits"
	"nines/nodes"
)

// A shared node is a machine on which a scheduler places pods. It fails whether it has one pod, all
// or none. So faults that go through machines stay with the nodes, and do not follow the pods.

// Scheduled are the options of a system that may put any number of processes on each of its hosts.
type Scheduled interface {
	// OfferHosts tells it where the machines are that its key on names.
	OfferHosts(hosts []Site)
	// Scheduled tells whether a scheduler places its processes on these.
	Scheduled() bool
}

// Scheduled tells whether a scheduler places the processes of a system on the machines of another.
func (p *Placed) Scheduled() bool {
	o, ok := p.Options.(Scheduled)
	return ok && o.Scheduled()
}

// OnPool tells whether a system runs on a node pool. A node can hold several of its machines.
func (s *Scenario) OnPool(p *Placed) bool {
	name, _, _ := strings.Cut(p.On, ".")
	host := s.System(name)
	return host != nil && traits.Of(host.Options).NodePool
}

// nodeOfRole returns the node of a pool for a machine with a role of its own, or nil if its site has none.
func (w *World) nodeOfRole(p *Placed, m place) *nodes.Node {
	hosts := w.at(m.site, w.named(p.On))
	if len(hosts) == 0 {
		return nil
	}
	return w.Cluster.Node(hosts[int(m.rank-1+m.member)%len(hosts)])
}

// ShareNode notes that a machine is a shared node. It is given by its host: a member of a pool, or a
// process of the Elastic system that owns it.
func (w *World) ShareNode(host nodes.ID) {
	if w.sharedNodes == nil {
		w.sharedNodes = make(map[nodes.ID]bool)
	}
	w.sharedNodes[host] = true
}

func (w *World) isOnSharedNode(id nodes.ID) bool {
	return w.sharedNodes[w.Cluster.Node(id).Host().ID()]
}

// hitsMachines tells whether a fault means the machines of the processes that it names. A drain does.
func (k *FaultKind) hitsMachines() bool {
	return k != nil && (k.Groups || k.Machinewide || k.Moves && !k.Whole)
}

// nodesWithin replaces the processes on shared nodes that a selector has chosen by their nodes. If it
// names a whole system or site, the nodes to which they can move are added.
func (w *World) nodesWithin(s Selector, members []nodes.ID) []nodes.ID {
	for _, id := range w.sparesOf(s) {
		if w.isOnSharedNode(id) {
			members = append(members, id)
		}
	}
	for i, id := range members {
		if w.isOnSharedNode(id) {
			members[i] = w.Cluster.Node(id).Host().ID()
		}
	}
	return members
}

// spareNodes returns the shared nodes within a name that are spares of the system that owns them.
func (w *World) spareNodes(name string) []nodes.ID {
	if w.sharedNodes == nil {
		return nil
	}
	return slices.DeleteFunc(w.sparesOf(Selector{Name: name}), func(id nodes.ID) bool { return !w.sharedNodes[id] })
}

// withPoolTenants adds all that runs on the members of pools among some processes.
func (w *World) withPoolTenants(ids []nodes.ID) []nodes.ID {
	return w.withTenantsOf(ids, func(id nodes.ID) bool {
		_, isPod := w.System(w.places[id].system).(Elastic)
		return !isPod
	})
}

// withTenantsOf adds all that runs on such shared nodes among some processes.
func (w *World) withTenantsOf(ids []nodes.ID, such func(nodes.ID) bool) []nodes.ID {
	if w.sharedNodes == nil {
		return ids
	}
	hosts := slices.DeleteFunc(slices.Clone(ids), func(id nodes.ID) bool { return !w.sharedNodes[id] || !such(id) })
	all := slices.Concat(ids, w.tenants(hosts))
	slices.Sort(all)
	return slices.Compact(all)
}
