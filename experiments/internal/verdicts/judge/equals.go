package judge

import (
	"slices"
	"strings"

	"nines/experiments"
	"nines/nodes"
)

// Interchangeable is an Instance with machines that differ in nothing but their place. None of
// them has data, clients or a duty of its own, and no setting names one.
type Interchangeable interface {
	// Interchangeable returns these machines. It must not act on the world.
	Interchangeable() []nodes.ID
}

// Equals divides some machines of a system into groups, so that the loss of any machine of a
// group has the same outcome. A machine is alone unless its kind says otherwise. It is also alone
// for reasons that a kind cannot see: its site, another system on it, or clients pinned to it.
func Equals(w *experiments.World, system string, machines []*nodes.Node) (groups [][]*nodes.Node) {
	var alike []nodes.ID
	pinned := slices.ContainsFunc(w.Scenario.Loads, func(l experiments.Load) bool { return l.Pinned && l.Calls == system })
	if kind, ok := w.System(system).(Interchangeable); ok && !pinned {
		alike = kind.Interchangeable()
	}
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
