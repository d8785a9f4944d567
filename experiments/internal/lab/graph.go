package lab

import (
	"slices"
	"time"

	"nines/experiments/internal/lab/steer"
	"nines/experiments/internal/present/architecture"
	"nines/nodes/resilience/guard"
)

// Graph is who calls whom, and how that has gone in the last step of the curves.
type Graph struct {
	Nodes []Node `json:"nodes"`
	Edges []Edge `json:"edges"`
}

// Node is a load or a system.
type Node struct {
	Name   string  `json:"name"`
	Load   bool    `json:"load"`
	Layer  int64   `json:"layer"`
	Places []Place `json:"places"`
}

// Place counts the servers of a system at a site, without balancers, spares and the like.
type Place struct {
	Site     string `json:"site"`
	Up       int64  `json:"up"`
	Troubled int64  `json:"troubled"` // paused or slow
	Down     int64  `json:"down"`
}

// Edge is the calls of one node to another in the last step.
type Edge struct {
	From    int64   `json:"from"`
	To      int64   `json:"to"`
	Calls   int64   `json:"calls"`   // that have ended
	Failed  int64   `json:"failed"`  // also if a fallback stood in
	Refused int64   `json:"refused"` // of those, by the caller's own breaker or bulkhead
	Rate    float64 `json:"rate"`    // of calls that have begun, in a second
}

// isConnected tells whether a system calls another one.
func isConnected(all []architecture.Node) bool {
	return slices.ContainsFunc(all, func(n architecture.Node) bool { return !n.Load && n.Callees != nil })
}

func (l *layout) graph() *Graph {
	g := &Graph{Nodes: []Node{}} // a computed scenario has none, and the page needs a list
	all := slices.DeleteFunc(slices.Clone(l.calls), func(n architecture.Node) bool { return n.Load && steer.ByHand(n.Name) })
	for from, n := range all {
		g.Nodes = append(g.Nodes, Node{Name: n.Name, Load: n.Load, Layer: int64(n.Layer)})
		if !n.Load {
			g.Nodes[from].Places = l.places(n.Name)
		}
		for _, callee := range n.Callees {
			to := slices.IndexFunc(all, func(other architecture.Node) bool { return !other.Load && other.Name == callee })
			e := Edge{From: int64(from), To: int64(to)}
			l.count(&e, n.Name, callee)
			g.Edges = append(g.Edges, e)
		}
	}
	return g
}

func (l *layout) places(system string) (all []Place) {
	for _, id := range l.world.System(system).Members() {
		n := l.world.Cluster.Node(id)
		if l.boxOf[id] < 0 {
			continue
		}
		site := l.sites[l.site(n.Site())]
		i := slices.IndexFunc(all, func(p Place) bool { return p.Site == site })
		if i < 0 {
			i, all = len(all), append(all, Place{Site: site})
		}
		switch {
		case !n.Up():
			all[i].Down++
		case n.Paused() || n.Slowness() > 1:
			all[i].Troubled++
		default:
			all[i].Up++
		}
	}
	slices.SortFunc(all, func(a, b Place) int { return slices.Index(l.sites, a.Site) - slices.Index(l.sites, b.Site) })
	return all
}

// count looks at the calls that have begun or ended in the last step. None lasts longer than the load
// that it is made for waits, unless a queue makes it.
func (p *pane) count(e *Edge, from, to string) {
	step, longest := p.world.Scenario.Window.Bucket(), time.Second
	for i := range p.world.Scenario.Loads {
		longest = max(longest, p.world.Scenario.Loads[i].Deadline)
	}
	for _, a := range p.world.Askings() {
		if a.From != from || a.To != to {
			continue
		}
		entries := a.Journal.Since(p.now().Add(-step - 2*longest))
		e.Rate += float64(len(a.Journal.Since(p.now().Add(-step)))) / step.Seconds()
		for i := range entries {
			if call := &entries[i]; call.Ended != guard.UnderWay && call.Return > p.now().Add(-step) {
				if e.Calls++; call.Ended != guard.Succeeded {
					e.Failed++
				}
				if call.Ended == guard.Refused || call.Ended == guard.Crowded {
					e.Refused++
				}
			}
		}
	}
}
