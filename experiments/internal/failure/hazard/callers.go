package hazard

import (
	"slices"
	"strings"

	"nines/experiments"
	"nines/experiments/internal/failure/rates"
	"nines/experiments/internal/judge"
	"nines/nodes"
)

// room is that of a server, with what crashes can take of it.
type room struct {
	experiments.Room
	orphans map[string][]int64 // the most that one blow leaves, by fault and turn
}

func roomsIn(w *experiments.World, faults []experiments.Fault) (all []room) {
	for _, r := range w.Rooms() {
		orphans := make(map[string][]int64)
		if r.Keepalive > 0 && r.Total > 0 {
			c := newCallers(w, r)
			for i := range faults {
				if f := &faults[i]; f.Kind.Downs && f.Kind.Machinewide {
					orphans[f.Name] = c.orphansByTurn(f)
				}
			}
		}
		all = append(all, room{r, orphans})
	}
	return all
}

// callers knows where the connections to one server can come from, at any time of the year. Each place
// to which a pod can move counts as taken.
type callers struct {
	world *experiments.World
	total int64
	held  map[nodes.ID]int64 // by host: the connections of all processes on it
	worst map[string]int64   // by system whose pods move: the most that one of its hosts holds
}

func newCallers(w *experiments.World, r experiments.Room) *callers {
	c := &callers{world: w, total: r.Total, held: make(map[nodes.ID]int64), worst: make(map[string]int64)}
	for _, n := range w.Cluster.All() {
		if isProxy := judge.SystemOf(n) == r.System && w.RoleOf(n.ID()) == "balancer"; isProxy {
			c.held[n.Host().ID()] += r.Total
		}
	}
	for _, built := range w.Systems {
		each := connectionsOfProcess(w, w.Scenario.System(built.Name), r)
		for _, id := range processesOf(w, built) {
			c.held[c.host(id)] += each
		}
	}
	for _, built := range w.Systems {
		if e, ok := built.Instance.(experiments.Elastic); ok && (e.Spares() != nil || w.Scenario.System(built.Name).Scheduled()) {
			for _, id := range processesOf(w, built) {
				c.worst[built.Name] = max(c.worst[built.Name], c.held[c.host(id)])
			}
		}
	}
	return c
}

// processesOf returns those that may make the calls of a system.
func processesOf(w *experiments.World, system experiments.Built) (all []nodes.ID) {
	if e, ok := system.Instance.(experiments.Elastic); ok {
		return slices.Concat(system.Instance.Members(), e.Spares())
	}
	for _, n := range w.Cluster.All() {
		if judge.SystemOf(n) == system.Name {
			all = append(all, n.ID())
		}
	}
	return all
}

// connectionsOfProcess bounds those that one process of a system has to a server.
func connectionsOfProcess(w *experiments.World, from *experiments.Placed, r experiments.Room) int64 {
	if o, ok := from.Options.(experiments.Pooling); ok && o.Pool(r.System) != nil {
		return min(o.Pool(r.System).Size, r.Largest)
	}
	monitor, isMonitor := from.Options.(experiments.Watching)
	mayProbe := isMonitor && slices.Contains(monitor.Watches(), r.System)
	if !mayProbe && !slices.Contains(from.Uses(), r.System) {
		return 0
	}
	pools := make(map[*experiments.PoolUse]bool)
	for _, p := range w.Pools() {
		if p.Use.From == from.Name && p.Use.To == r.System {
			pools[p.Use] = true
		}
	}
	return r.Largest * int64(max(1, len(pools)))
}

func (c *callers) host(id nodes.ID) nodes.ID { return c.world.Cluster.Node(id).Host().ID() }

func (c *callers) orphansByTurn(f *experiments.Fault) (all []int64) {
	for turn := range c.world.Turns(f) {
		most := c.total
		switch t := &f.Target; {
		case t.Components:
		case t.Sites != nil:
			most = c.orphansOf(f.Kind, experiments.Selector{Name: c.world.Scenario.SitesOf(*t.Sites)[turn]})
		case (t.Each || t.Rolling || f.Hits != nil) && t.Groups[0].Fixed():
			most = c.mostOnOneHost(c.targets(f, turn))
		default:
			most = c.orphansOf(f.Kind, t.Groups[0])
		}
		all = append(all, min(most, c.total))
	}
	return all
}

// orphansOf bounds the connections on the machines of a selector, whoever leads and whatever is drawn.
func (c *callers) orphansOf(kind *experiments.FaultKind, g experiments.Selector) (sum int64) {
	if g.Any != nil {
		for _, one := range g.Any {
			sum += c.orphansOf(kind, one)
		}
		return sum
	}
	among := experiments.Selector{Name: strings.TrimSuffix(g.Name, ".leader")}
	candidates := c.targets(&experiments.Fault{Kind: kind, Target: experiments.Target{Groups: []experiments.Selector{among}}}, 0)
	var hosts int64
	for _, id := range candidates {
		if c.host(id) == id {
			hosts, sum = hosts+1, sum+c.held[id]
		}
	}
	switch {
	case g.Counted():
		return min(g.Random, c.total) * c.mostOnOneHost(candidates)
	case g.Part == "" && isWholePlace(c.world.Scenario, among.Name):
		return sum
	}
	// The fault follows the pods, and those that share a host now may move apart.
	return max(hosts, int64(len(c.world.Scenario.Machines(among)))) * c.mostOnOneHost(candidates)
}

// targets returns all processes on the machines that a blow would hit now.
func (c *callers) targets(f *experiments.Fault, turn int64) []nodes.ID {
	return slices.Concat(c.world.Targets(experiments.Blow{Fault: f, Turn: turn}, 0)...)
}

// mostOnOneHost bounds the connections on the host of one of some processes, wherever that has moved.
func (c *callers) mostOnOneHost(processes []nodes.ID) (most int64) {
	for _, id := range processes {
		most = max(most, c.held[c.host(id)], c.worst[judge.SystemOf(c.world.Cluster.Node(id))])
	}
	return most
}

// isWholePlace tells whether a name means a system, a site or zone, or all of a system that is there.
func isWholePlace(s *experiments.Scenario, name string) bool {
	if system, rest, _ := strings.Cut(name, "."); s.System(system) != nil {
		name = rest
	}
	return name == "" || rates.IsPlace(s, name)
}
