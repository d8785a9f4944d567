package trial

import (
	"slices"
	"strings"

	"nines/experiments"
	"nines/experiments/internal/failure/modes"
	"nines/experiments/internal/failure/rates"
	"nines/experiments/internal/judge"
	"nines/experiments/internal/vocabulary/contract"
	"nines/nodes"
	"nines/sim"
)

// Leads tells whether a process is a leader now.
func Leads(n *nodes.Node) bool {
	l, ok := n.Protocol().(experiments.Leader)
	return ok && l.Leader()
}

// Classes divides some machines of a world whose leaders are elected. The turns of the classes
// are places in that list.
func Classes(w *experiments.World, machines []*nodes.Node) (all []*modes.Class) {
	var parts []modes.Part
	members, turns := make(map[modes.Part][]*nodes.Node), make(map[*nodes.Node]int64)
	for turn, n := range machines {
		p := modes.Part{System: judge.SystemOf(n), Role: w.RoleOf(n.ID())}
		if members[p] == nil {
			parts = append(parts, p)
		}
		members[p], turns[n] = append(members[p], n), int64(turn)
	}
	for _, p := range parts {
		peers := members[p]
		p.Size = len(peers)
		leaders := slices.DeleteFunc(slices.Clone(peers), func(n *nodes.Node) bool { return !Leads(n) })
		c := &modes.Class{Part: p, Leads: len(leaders) > 0 && len(peers) > 1, Sole: len(peers) == 1 && isSole(w, peers[0])}
		for _, group := range judge.Equals(w, p.System, peers) {
			var own []int64
			for _, n := range group {
				own = append(own, turns[n])
			}
			c.Groups = append(c.Groups, own)
		}
		if len(leaders) == 1 && len(peers) > 1 && len(c.Groups) == len(peers) {
			all = append(all, &modes.Class{Part: p, Rank: modes.Leader, Groups: c.Groups[:1], Leads: true})
			c.Rank, c.Groups, c.Leads = modes.Follower, c.Groups[1:], false
		}
		all = append(all, c)
	}
	return all
}

// isSole tells whether no other process of its system has the role of a process.
func isSole(w *experiments.World, n *nodes.Node) bool {
	return !slices.ContainsFunc(w.Cluster.All(), func(other *nodes.Node) bool {
		return other != n && judge.SystemOf(other) == judge.SystemOf(n) && w.RoleOf(other.ID()) == w.RoleOf(n.ID())
	})
}

func describeMachines(w *experiments.World, machines []*nodes.Node) (all []modes.Machine) {
	for _, n := range machines {
		isSoleGuest := func(tenant *nodes.Node) bool { return judge.SystemOf(tenant) != judge.SystemOf(n) && isSole(w, tenant) }
		all = append(all, modes.Machine{Name: n.Name(), HostsSole: slices.ContainsFunc(n.Tenants(), isSoleGuest)})
	}
	return all
}

// describe fills in what a risk hits, in a world whose leaders are elected.
func (s *Stage) describe(r *modes.Risk, w *experiments.World) {
	r.Classes, r.Stores = s.classesOf(r, w), make([]uint64, r.Targets)
	for turn := range r.Targets {
		r.Stores[turn] = storesAmong(w, reach(w, r, turn))
		r.Victims = append(r.Victims, victimNumber(w, r, turn))
	}
	parts := make([]modes.Part, r.Targets)
	for _, c := range r.Classes {
		var reached []nodes.ID
		for _, turn := range slices.Concat(c.Groups...) {
			parts[turn], reached = c.Part, append(reached, reach(w, r, turn)...)
		}
		c.Placements = s.placements(r, reached)
		c.Drifts = s.drifts && !r.Target.EachMachine() && slices.ContainsFunc(r.Target.Groups, s.namesSite)
		// In a random order, the groups that were tried are a fair sample of all.
		order := sim.NewKey(s.Seed, 0, "year.groups", sim.HashString(r.Name)).At(0, 0)
		for i := range c.Groups {
			j := order.Below(uint64(i + 1))
			c.Groups[i], c.Groups[j] = c.Groups[j], c.Groups[i]
		}
	}
	if !slices.ContainsFunc(parts, func(p modes.Part) bool { return p != parts[0] }) {
		parts = nil
	}
	r.SetParts(parts)
	if slices.ContainsFunc(r.Target.Groups, experiments.Selector.Draws) {
		r.Choices = float64(max(1, len(reach(w, r, 0))))
		if g := r.Target.Groups[0]; r.Target.Components {
			r.Choices = float64(w.Turns(&experiments.Fault{Target: experiments.Target{Each: true, Components: true, Groups: []experiments.Selector{{Name: g.Name}}}}))
		}
	}
}

func (s *Stage) namesSite(g experiments.Selector) bool {
	return g.Name != "" && s.staged.System(g.Name) == nil || slices.ContainsFunc(g.Any, s.namesSite)
}

func (s *Stage) classesOf(r *modes.Risk, w *experiments.World) []*modes.Class {
	if r.Target.Sites != nil {
		return siteClasses(w.Scenario.SitesOf(*r.Target.Sites))
	}
	var machines []*nodes.Node
	each := &modes.Class{Leads: slices.ContainsFunc(r.Target.Groups, namesLeader)}
	for turn := range r.Targets {
		each.Groups = append(each.Groups, []int64{turn})
		hit := victims(w, r, turn)
		if one := r.AimsAtEach() || len(hit) == 1; one && len(hit) > 0 && !r.Target.Components {
			if n := w.Cluster.Node(hit[0]); s.staged.System(judge.SystemOf(n)) != nil && !slices.Contains(machines, n) {
				machines = append(machines, n)
			}
		}
	}
	switch {
	case int64(len(machines)) != r.Targets:
	case r.AimsAtEach():
		r.Machines = describeMachines(w, machines)
		return Classes(w, machines)
	case len(w.System(judge.SystemOf(machines[0])).Members()) == 1:
		only := Classes(w, machines)[0]
		each.Part, each.Sole = only.Part, only.Sole
	}
	if each.System == "" {
		s.nameTarget(each, r, w)
	}
	return []*modes.Class{each}
}

// siteClasses has one for each site, because no two are known to be alike.
func siteClasses(sites []string) (all []*modes.Class) {
	for turn, site := range sites {
		all = append(all, &modes.Class{Site: site, Groups: [][]int64{{int64(turn)}}})
	}
	return all
}

// nameTarget notes the machines of one system that a risk always hits together, if it does.
func (s *Stage) nameTarget(c *modes.Class, r *modes.Risk, w *experiments.World) {
	ofMachines := !r.Kind.Groups && !r.Kind.Path && !r.Kind.Moves && !r.Target.Components
	varies := r.Targets > 1 || r.Target.Rolling || slices.ContainsFunc(r.Target.Groups, experiments.Selector.Draws)
	if !ofMachines || varies || slices.ContainsFunc(r.Target.Groups, s.isPlace) {
		return
	}
	hit := reach(w, r, 0)
	if isOneHost(w, hit) && !c.Leads {
		r.Machines = describeMachines(w, []*nodes.Node{w.Cluster.Node(hit[0])})
	}
	for _, built := range w.Systems {
		own, members := processes(built.Instance), len(built.Instance.Members())
		if len(hit) > 0 && !slices.ContainsFunc(hit, func(id nodes.ID) bool { return !slices.Contains(own, id) }) {
			c.Hits, c.Sole = modes.Part{System: built.Name, Size: min(len(hit), members)}, members == 1
		}
	}
}

func namesLeader(g experiments.Selector) bool { return strings.HasSuffix(g.Name, ".leader") }

// reach returns the processes that a blow of a risk may hit at some turn.
func reach(w *experiments.World, r *modes.Risk, turn int64) (all []nodes.ID) {
	var widen func([]experiments.Selector)
	widen = func(selectors []experiments.Selector) {
		for _, g := range selectors {
			widen(g.Any)
			if g.Any == nil {
				all = append(all, rates.Candidates(w, *r.Fault, g.Name)...)
			}
		}
	}
	switch _, load := r.Harm.(surge); {
	case load:
	case r.Kind.Groups || r.Kind.Path || r.Target.Components:
		for _, built := range w.Systems {
			all = append(all, built.Instance.Members()...)
		}
	case !r.Target.Each && (r.Target.Rolling || slices.ContainsFunc(r.Target.Groups, experiments.Selector.Draws)):
		widen(r.Target.Groups)
	default:
		all = slices.Concat(w.Targets(experiments.Blow{Fault: r.Fault, Turn: turn}, 0)...)
	}
	return all
}

// reachOfSource returns the processes that the incidents of one source may hit. That of a shock has all its targets.
func reachOfSource(w *experiments.World, r *modes.Risk, source int64) (all []nodes.ID) {
	for turn := source; turn < r.Targets; turn += r.Sources {
		all = append(all, reach(w, r, turn)...)
	}
	return all
}

// victims is reach, except that a network fault with each() or hits has only the machine whose turn it is.
// It reaches the other side too, but that does not tell its sources apart.
func victims(w *experiments.World, r *modes.Risk, turn int64) []nodes.ID {
	if r.Kind.Groups && r.AimsAtEach() {
		return w.Targets(experiments.Blow{Fault: r.Fault, Turn: turn}, 0)[r.Target.Side]
	}
	return reach(w, r, turn)
}

// victimNumber is an entry of Risk.Victims: the identity of the first victim's host, or below 0 for a disk or a load.
func victimNumber(w *experiments.World, r *modes.Risk, turn int64) int64 {
	hit := victims(w, r, turn)
	if len(hit) == 0 || r.Target.Components {
		return -1 - turn
	}
	return int64(w.Cluster.Node(hit[0]).Host().ID())
}

// storesAmong has a bit for the system of each process that is not interchangeable. Systems
// that share a bit are only taken for more dependent than they are.
func storesAmong(w *experiments.World, ids []nodes.ID) (bits uint64) {
	for i, built := range w.Systems {
		_, stateless := built.Instance.(contract.Interchangeable)
		if !stateless && slices.ContainsFunc(ids, func(id nodes.ID) bool { return judge.SystemOf(w.Cluster.Node(id)) == built.Name }) {
			bits |= 1 << (i % 64)
		}
	}
	return bits
}

// isOneHost tells whether a list of processes is a host followed by those that run on it.
func isOneHost(w *experiments.World, ids []nodes.ID) bool {
	isElsewhere := func(id nodes.ID) bool { return !slices.Contains(w.Cluster.Node(ids[0]).Tenants(), w.Cluster.Node(id)) }
	return len(ids) > 1 && !slices.ContainsFunc(ids[1:], isElsewhere)
}
