package judge

import (
	"slices"
	"strings"

	"nines/experiments"
	"nines/experiments/internal/vocabulary/contract"
	"nines/nodes"
)

// Equals groups machines of a system so that losing any machine of a group has the same effect. A
// caller then needs to simulate only one loss per group. Machines share a group only if their kind
// declares them Interchangeable, they are at the same site, they host no other system, and no
// workload is pinned to the system.
func Equals(w *experiments.World, system string, machines []*nodes.Node) (groups [][]*nodes.Node) {
	var alike []nodes.ID
	pinned := slices.ContainsFunc(w.Scenario.Loads, func(l experiments.Load) bool { return l.Pinned && l.Calls == system })
	if kind, ok := w.System(system).(contract.Interchangeable); ok && !pinned {
		alike = kind.Interchangeable()
	}
	// Tenants are the processes on a machine. Their names begin with that of their system.
	foreign := func(n *nodes.Node) bool { return !strings.HasPrefix(n.Name(), system+".") }
	bySite := make(map[string]int)
	for _, n := range machines {
		if slices.Contains(alike, n.ID()) && !slices.ContainsFunc(n.Tenants(), foreign) {
			if i, known := bySite[n.Site()]; known {
				groups[i] = append(groups[i], n)
				continue
			}
			bySite[n.Site()] = len(groups)
		}
		groups = append(groups, []*nodes.Node{n})
	}
	return groups
}

// SystemOf returns the name of the system that a process belongs to, also if it is a balancer.
func SystemOf(n *nodes.Node) string {
	name, _, _ := strings.Cut(n.Name(), ".")
	return name
}
