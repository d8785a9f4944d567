package lab

import (
	"math"
	"slices"
	"strconv"

	"nines/experiments"
	"nines/experiments/internal/lab/glance"
	"nines/nodes"
	"nines/nodes/view"
	"nines/sim"
	"nines/sim/dist"
)

// copies is what the machines of one system hold under a key. Those of different systems are
// not copies of each other.
type copies []glance.Machine

// known tells whether a machine shows its copy. Nobody looks at the disk of one that is down.
func known(n *nodes.Node, m glance.Machine) bool {
	return m.Copy && (m.Value != "" || n.Up() && !n.Recovering())
}

// stale tells whether another copy has replaced the value of one.
func (c copies) stale(m glance.Machine) bool {
	return slices.ContainsFunc(c, func(other glance.Machine) bool {
		return other.Value != m.Value && slices.Compare(other.Version[:], m.Version[:]) > 0
	}) && !slices.ContainsFunc(c, func(same glance.Machine) bool { return same.Value == m.Value && c.latest(same) })
}

func (c copies) latest(m glance.Machine) bool {
	return !slices.ContainsFunc(c, func(other glance.Machine) bool { return slices.Compare(other.Version[:], m.Version[:]) > 0 })
}

// rivalled tells whether a copy has a value, and one that is not stale has another one.
func (c copies) rivalled(m glance.Machine) bool {
	return m.Value != "" && slices.ContainsFunc(c, func(other glance.Machine) bool {
		return other.Value != "" && other.Value != m.Value && !c.stale(other)
	})
}

func (c copies) differ() bool {
	return slices.ContainsFunc(c, func(m glance.Machine) bool { return c.stale(m) || c.rivalled(m) })
}

// keysMax is how many keys the grid of copies has room for.
const keysMax = 24

// sampleKeys returns keys that are spread over those that the loads write. It draws from a
// stream that no run uses.
func sampleKeys(s *experiments.Scenario) (keys []uint64) {
	var stream sim.Stream
	var drawn []uint64
	for i := range s.Loads {
		if l := &s.Loads[i]; l.Script == nil && l.Reads < 1 && l.Keys != nil {
			for range 40 * keysMax {
				drawn = append(drawn, dist.Index(l.Keys, &stream))
			}
		}
	}
	slices.Sort(drawn)
	for i := range min(len(drawn), keysMax-1) {
		keys = append(keys, drawn[(2*i+1)*len(drawn)/(2*(keysMax-1))])
	}
	return slices.Compact(keys)
}

// copiesPanel returns the grid of copies as a panel. Where clients read only some keys it says
// which, because a stale copy of another key harms nobody, and no read repairs it.
func (p *pane) copiesPanel(machines []nodes.ID, chosen uint64) (panel Panel, ok bool) {
	keys := slices.Compact(slices.Sorted(slices.Values(append(slices.Clone(p.keys), chosen))))
	g, ok := p.grid(machines, keys)
	if !ok {
		return panel, false
	}
	b := &panelBuilder{pane: p}
	b.add(view.Drawing{Grids: []view.Grid{g}})
	panel = b.panels[0].Panel
	last := lastKeyRead(p.world.Scenario)
	isUnread := func(key uint64) bool { return float64(key) > last }
	if isUnread(keys[0]) || !slices.ContainsFunc(p.keys, isUnread) {
		return panel, true
	}
	for i := range panel.Columns {
		if panel.Columns[i].Group = p.translated("keys that clients read"); isUnread(keys[i]) {
			panel.Columns[i].Group = p.translated("keys that nobody reads")
		}
	}
	return panel, true
}

// lastKeyRead returns a key beyond which nothing is read. It is +Inf where that is not certain.
func lastKeyRead(s *experiments.Scenario) float64 {
	last := -1.0
	for i := range s.Loads {
		l := &s.Loads[i]
		readsOnlyByShare := l.Script == nil && l.Asks == nil && l.Keys != nil && (l.Open == nil || l.Open.ReadBack == nil)
		if !readsOnlyByShare || len(s.Systems) > 1 {
			return math.Inf(1)
		}
		if l.Reads > 0 {
			last = max(last, dist.Largest(l.Keys))
		}
	}
	return last
}

// grid returns keys against copies, if some key has several.
func (p *pane) grid(machines []nodes.ID, keys []uint64) (g view.Grid, ok bool) {
	if len(machines) > 2*linesMax {
		return g, false
	}
	g.Title, g.Cells = view.Label{Words: "copies of keys"}, make([][]view.Cell, len(machines))
	for _, key := range keys {
		var all []glance.Machine
		var held copies
		kept := 0
		for _, id := range machines {
			m := glance.At(p.world, id, key)
			if all = append(all, m); known(p.world.Cluster.Node(id), m) {
				held = append(held, m)
			}
			if m.Copy {
				kept++
			}
		}
		for i, m := range all {
			g.Cells[i] = append(g.Cells[i], held.cell(p.world.Cluster.Node(machines[i]), m))
		}
		ok = ok || kept > 1 && held != nil
		g.Columns = append(g.Columns, view.Heading{Label: view.Label{Name: strconv.FormatUint(key, 10)}})
	}
	lines := g.Cells
	g.Cells = nil
	for i, cells := range lines {
		if slices.ContainsFunc(cells, func(c view.Cell) bool { return c.Look != view.Blank }) {
			g.Rows, g.Cells = append(g.Rows, view.Heading{Node: p.world.Cluster.Node(machines[i])}), append(g.Cells, cells)
		}
	}
	return g, ok && len(g.Rows) <= linesMax
}

func (c copies) cell(n *nodes.Node, m glance.Machine) view.Cell {
	switch {
	case !m.Copy:
		return view.Cell{}
	case !known(n, m):
		return view.Cell{Look: view.Tentative, Text: "?", Says: "its machine is down"}
	case c.stale(m):
		return view.Cell{Look: view.Bad, Says: "stale replica"}
	case c.rivalled(m):
		return view.Cell{Look: view.Striped, Text: "≠", Says: "differs from another replica"}
	case m.Value == "":
		return view.Cell{Look: view.Tentative, Says: "no value yet"}
	}
	return view.Cell{Look: view.Solid, Says: "newest value"}
}
