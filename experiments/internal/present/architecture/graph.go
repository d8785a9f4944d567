package architecture

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"nines/experiments"
	"nines/experiments/internal/scenarios/circles"
	"nines/experiments/param"
	"nines/nodes"
	"nines/nodes/ask"
	"nines/nodes/resilience/guard"
	"nines/sim"
	"nines/sim/words"
)

// This file builds the call graph of a scenario. A World is a simulation that has been set up, and an
// Observation is the record of one run: its Episodes are the occurrences of faults, and its Askings the
// logs of requests from each caller to each callee. A load is a workload.

// Graph holds the workloads and systems of a scenario, and the calls between them.
type Graph struct {
	boxes []*box // by layer, and then as in the scenario
	calls []*call
}

// box is a vertex of the graph: a workload or a system.
type box struct {
	name, kind string
	load       bool
	sites      []site
	layer      int
	marks      []mark
	severity   Severity // the highest of the marks
}

// site is the machines that a system has at one site.
type site struct {
	name   string
	counts [sorts]int // by sort
}

// The sorts of machine symbols. Adding 1 to a sort gives its form for a machine hit by a fault.
const (
	balancer = iota
	hitBalancer
	machine
	hitMachine
	sorts
)

// call is an edge of the graph: all requests from one box to another.
type call struct {
	from, to               *box
	made, failed, fellBack int64 // fellBack is a part of failed
}

// boxesMax is how many loads and systems a picture can show.
const boxesMax = 60

// Drawable tells whether a scenario has a load, and few enough parts for a picture.
func Drawable(s *experiments.Scenario) bool {
	return !s.Computed() && len(s.Loads) > 0 && len(s.Loads)+len(s.Systems) <= boxesMax
}

// Of returns the graph of a scenario. seen is one run of it, or nil.
func Of(s *experiments.Scenario, seen *experiments.Observation) *Graph {
	w := s.Start(sim.Options{}) // Build would make room for every operation
	defer w.Engine.Close()
	return OfWorld(w, seen)
}

// OfWorld is Of for a world that has been built. It does not change it.
func OfWorld(w *experiments.World, seen *experiments.Observation) *Graph {
	s, g, hit := w.Scenario, new(Graph), hitIn(seen)
	for i := range s.Loads {
		l := &s.Loads[i]
		b := &box{name: l.Name, kind: "workload", load: true}
		if l.Site != "" {
			b.kind += " at " + l.Site
		}
		g.boxes = append(g.boxes, b)
	}
	for _, p := range s.Systems {
		g.boxes = append(g.boxes, &box{name: p.Name, kind: cmp.Or(p.ProductTitle, p.Kind.Kind), sites: sitesOf(w, p.Name, hit)})
	}
	for i := range s.Loads {
		g.call(s.Loads[i].Name, s.Loads[i].Calls)
		if backup := s.Loads[i].Policies.Backup; backup != "" {
			g.call(s.Loads[i].Name, backup)
		}
	}
	for i := range s.Systems {
		for _, used := range s.Systems[i].Uses() {
			g.call(s.Systems[i].Name, used)
		}
	}
	if seen != nil {
		for _, a := range seen.Askings {
			g.call(a.From, a.To).count(a.Journal.Entries, s.Window, seen.End)
		}
	}
	g.rank()
	return g
}

// hitIn returns the machines that faults targeted in a run. It ignores faults with several target groups,
// such as partitions, which affect links rather than machines.
func hitIn(seen *experiments.Observation) map[nodes.ID]bool {
	hit := make(map[nodes.ID]bool)
	if seen == nil {
		return hit
	}
	for _, p := range seen.Episodes {
		if len(p.Targets) == 1 {
			for _, id := range p.Targets[0] {
				hit[id] = true
			}
		}
	}
	return hit
}

// sitesOf counts the machines and balancers that were built for a system.
func sitesOf(w *experiments.World, system string, hit map[nodes.ID]bool) (all []site) {
	members := make(map[nodes.ID]bool)
	for _, id := range w.System(system).Members() {
		members[id] = true
	}
	for id := range nodes.ID(w.Network.Endpoints()) {
		n, sort := w.Cluster.Node(id), machine
		switch {
		case members[id]:
		case strings.HasPrefix(n.Name()+".", system+".balancer."):
			sort = balancer
		default:
			continue
		}
		if hit[id] {
			sort++
		}
		i := slices.IndexFunc(all, func(s site) bool { return s.name == n.Site() })
		if i < 0 {
			i, all = len(all), append(all, site{name: n.Site()})
		}
		all[i].counts[sort]++
	}
	return all
}

// call returns the arrow between two boxes, and makes it if there is none.
func (g *Graph) call(from, to string) *call {
	if i := slices.IndexFunc(g.calls, func(c *call) bool { return c.from.name == from && c.to.name == to }); i >= 0 {
		return g.calls[i]
	}
	c := &call{
		from: g.boxes[slices.IndexFunc(g.boxes, func(b *box) bool { return b.name == from })],
		to:   g.boxes[slices.IndexFunc(g.boxes, func(b *box) bool { return b.name == to && !b.load })],
	}
	g.calls = append(g.calls, c)
	return c
}

// count adds the calls sent in the measurement window. An unfinished call from a system is ignored,
// because the caller may have crashed. An unfinished call from a workload counts as failed, unless the run
// ended first.
func (c *call) count(entries []ask.Entry, w experiments.Window, end sim.Time) {
	for i := range entries {
		e := &entries[i]
		open := e.Ended == guard.UnderWay
		outsideWindow := e.Invoke < w.From || e.Invoke >= w.To
		inconclusive := open && (!c.from.load || e.Return > end)
		if outsideWindow || inconclusive {
			continue
		}
		c.made++
		if e.Ended != guard.Succeeded {
			c.failed++
			if e.Succeeded() { // a fallback answered instead
				c.fellBack++
			}
		}
	}
}

// rank assigns each box the layer below its lowest caller, and sorts the boxes by layer. Calls that close
// a cycle are ignored.
func (g *Graph) rank() {
	callees := make(map[*box][]*box)
	for _, c := range g.calls {
		callees[c.from] = append(callees[c.from], c.to)
	}
	ranked := make(map[*box]bool)
	// Visit in topological order, callers first.
	for _, from := range circles.Order(g.boxes, func(b *box) []*box { return callees[b] }) {
		ranked[from] = true
		for _, to := range callees[from] {
			if !ranked[to] {
				to.layer = max(to.layer, from.layer+1)
			}
		}
	}
	slices.SortStableFunc(g.boxes, func(a, b *box) int { return a.layer - b.layer })
}

// back reports whether the call is a back edge, which closes a cycle.
func (c *call) back() bool { return c.to.layer <= c.from.layer }

// Node describes a workload or system for callers that draw the graph themselves.
type Node struct {
	Name    string
	Load    bool
	Layer   int
	Callees []string
	Places  []param.Site // of its machines, without balancers
}

// Nodes returns the loads and systems by layer.
func (g *Graph) Nodes() (all []Node) {
	for _, b := range g.boxes {
		n := Node{Name: b.name, Load: b.load, Layer: b.layer}
		for _, s := range b.sites {
			if count := s.counts[machine] + s.counts[hitMachine]; count > 0 {
				n.Places = append(n.Places, param.Site{Name: s.name, Machines: int64(count)})
			}
		}
		for _, c := range g.calls {
			if c.from == b {
				n.Callees = append(n.Callees, c.to.name)
			}
		}
		all = append(all, n)
	}
	return all
}

// Failures tells whether any call failed.
func (g *Graph) Failures() bool {
	return slices.ContainsFunc(g.calls, func(c *call) bool { return c.failed > 0 })
}

// Balancers reports whether any system has a load balancer.
func (g *Graph) Balancers() bool { return g.has(balancer) || g.has(hitBalancer) }

// Hits reports whether a fault targeted any machine.
func (g *Graph) Hits() bool { return g.has(hitMachine) || g.has(hitBalancer) }

func (g *Graph) has(sort int) bool {
	return slices.ContainsFunc(g.boxes, func(b *box) bool {
		return slices.ContainsFunc(b.sites, func(s site) bool { return s.counts[sort] > 0 })
	})
}

// String returns the alternative text of the diagram, with one line per box.
func (g *Graph) String() string {
	var lines []string
	for _, b := range g.boxes {
		parts := []string{b.kind}
		for _, s := range b.sites {
			parts = append(parts, s.String())
		}
		for _, c := range g.calls {
			if c.from == b && c.failed > 0 {
				parts = append(parts, fmt.Sprintf("calls %s (%s)", c.to.name, c.loss()))
			} else if c.from == b {
				parts = append(parts, "calls "+c.to.name)
			}
		}
		for _, m := range b.marks {
			parts = append(parts, m.text)
		}
		lines = append(lines, b.name+": "+strings.Join(parts, "; ")+".")
	}
	return strings.Join(lines, "\n")
}

func (s site) String() string {
	var parts []string
	if n := s.counts[machine] + s.counts[hitMachine]; n > 0 {
		parts = append(parts, words.Count(n, "machine"))
	}
	if n := s.counts[balancer] + s.counts[hitBalancer]; n > 0 {
		parts = append(parts, words.Count(n, "balancer"))
	}
	text := words.List(parts, "and")
	if s.name != "" {
		text += " at " + s.name
	}
	if n := s.counts[hitMachine] + s.counts[hitBalancer]; n > 0 {
		text += fmt.Sprintf(", %d hit by a fault", n)
	}
	return text
}

// loss formats the share of calls that failed. It says "fell back" if a fallback covered all of them.
func (c *call) loss() string {
	if c.fellBack == c.failed {
		return share(c.failed, c.made) + " fell back"
	}
	return share(c.failed, c.made) + " failed"
}

// share formats part/whole as a percentage, with a decimal near either end. It never rounds to 0% or 100%.
func share(part, whole int64) string {
	switch tenths := (1000*part + whole/2) / whole; {
	case part == whole:
		return "100%"
	case tenths == 0:
		return "<0.1%"
	case tenths == 1000:
		return ">99.9%"
	case tenths < 100 || tenths > 990:
		return fmt.Sprintf("%d.%d%%", tenths/10, tenths%10)
	}
	return fmt.Sprintf("%d%%", (100*part+whole/2)/whole)
}
