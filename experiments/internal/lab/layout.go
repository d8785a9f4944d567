package lab

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"nines/experiments"
	"nines/experiments/internal/lab/glance"
	"nines/experiments/internal/lab/steer"
	"nines/nodes"
	"nines/sim/words"
)

// Box is a machine, the clients of a load at a site, or machines that are folded into one.
type Box struct {
	Name     string   `json:"name"` // unique at its site
	Site     int64    `json:"site"` // its number in the scene
	System   string   `json:"system"`
	Client   bool     `json:"client"`
	Machines []string `json:"machines"` // some of them, those that are not up first
	Count    int64    `json:"count"`
	Down     int64    `json:"down"`
	Paused   int64    `json:"paused"`
	Slow     int64    `json:"slow"`
	Isolated bool     `json:"isolated"` // a cut keeps it from all other machines
	Role     Text     `json:"role"`
	Leads    bool     `json:"leads"`
	Note     Text     `json:"note"`
	Values   []string `json:"values"` // the different ones that its copies hold; "" is none
	Stale    bool     `json:"stale"`  // one of them is
	Former   string   `json:"former"` // its value before a followed request, if that has changed
	Parts    []Part   `json:"parts"`
	Hints    []Hint   `json:"hints"` // that it keeps of the key

	first nodes.ID
}

// Hint is a write that waits for a replica.
type Hint struct {
	For   string `json:"for"` // the name of that machine
	Value string `json:"value"`
}

// Part is a component of a machine, such as a disk.
type Part struct {
	Name  string `json:"name"`
	State string `json:"state"`
	Says  Text   `json:"says"` // the state in words
	Disk  int64  `json:"disk"` // the number that selects it; 0: it is no disk
}

// Link is what lies between two sites or, where they are many, between one and all others.
type Link struct {
	Sites []string `json:"sites"`
	State string   `json:"state"` // whole, cut, or partial: some machines or one direction
}

// What a screen has room for.
const (
	machinesMax = 36 // boxes, beyond which machines are folded
	sitesMax    = 9  // beyond which sites are folded into their zones, and then the last ones into one
	pairsMax    = 3  // sites, beyond which there is no link for each pair
	namesMax    = 64 // of the machines in a box
	valuesMax   = 3
	partsMax    = 24
)

// otherSites stands for those that are beyond sitesMax.
const otherSites = "…"

// layout is the boxes of a world.
type layout struct {
	*pane
	sites []string
	boxes []Box
	boxOf []int64 // by machine; -1: it is not shown

	folding           folding
	machines, clients []nodes.ID // that are shown
	held              copies     // of the key, by those machines

	siteOf map[string]int64
	named  map[boxName]int64
}

type boxName struct {
	site int64
	name string
}

// folding says which machines of a site share a box. A leader always has its own.
type folding uint8

const (
	unfolded folding = iota
	byRole
	bySystem
)

// layOut shows one system with the loads that call it, or else all. It folds as little as the
// screen allows. It never unfolds, so that boxes stay where they are.
func (p *pane) layOut(key uint64, open string) *layout {
	l := p.fill(key, open)
	for l.machineBoxes() > machinesMax && p.foldings[open] < bySystem {
		p.foldings[open]++
		l = p.fill(key, open)
	}
	for i := range l.boxes {
		l.boxes[i].Isolated = l.isolated(&l.boxes[i])
	}
	return l
}

func (l *layout) machineBoxes() (count int) {
	for i := range l.boxes {
		if !l.boxes[i].Client {
			count++
		}
	}
	return count
}

func (p *pane) fill(key uint64, open string) *layout {
	w := p.world
	l := &layout{pane: p, folding: p.foldings[open], siteOf: make(map[string]int64), named: make(map[boxName]int64)}
	for _, site := range w.Scenario.SiteNames() { // in the order of the file, and also if they are empty
		l.site(site)
	}
	var seen []glance.Machine
	for _, n := range w.Cluster.All() {
		l.boxOf = append(l.boxOf, -1)
		load, isClient := p.loadOf[n.ID()]
		switch {
		case isClient && (open == "" || w.Scenario.Load(load).Calls == open):
			l.addClient(n, load, glance.At(w, n.ID(), key))
			l.clients = append(l.clients, n.ID())
		case !isClient && (open == "" || systemOf(n) == open):
			if m := glance.At(w, n.ID(), key); m.Role != "spare" || n.Up() { // one that is off is no server yet
				l.addMachine(n, m)
				l.machines, seen = append(l.machines, n.ID()), append(seen, m)
			}
		}
	}
	if open != "" || len(w.Systems) == 1 {
		l.compare(seen)
	}
	return l
}

// comparedMax bounds the copies that are compared, because each is held against all others.
const comparedMax = 64

// compare marks the boxes with stale copies.
func (l *layout) compare(seen []glance.Machine) {
	var holders []nodes.ID
	for i, id := range l.machines {
		if known(l.world.Cluster.Node(id), seen[i]) && len(holders) < comparedMax {
			holders, l.held = append(holders, id), append(l.held, seen[i])
		}
	}
	for i, id := range holders {
		if l.held.stale(l.held[i]) {
			l.boxes[l.boxOf[id]].Stale = true
		}
	}
}

// site returns the number of the site, or the zone, under which a site is shown.
func (l *layout) site(name string) int64 {
	if number, known := l.siteOf[name]; known {
		return number
	}
	shown, s := name, l.world.Scenario
	if name != experiments.Internet && len(s.Sites) > sitesMax {
		if s.Zones != nil {
			shown = cmp.Or(s.Topology.Zone(name), name)
		}
		if len(l.sites) >= sitesMax-1 && !slices.Contains(l.sites, shown) {
			shown = otherSites
		}
	}
	l.sites = words.Once(l.sites, shown)
	l.siteOf[name] = int64(slices.Index(l.sites, shown))
	return l.siteOf[name]
}

// box puts a machine into the box of a name at its site.
func (l *layout) box(n *nodes.Node, name string) *Box {
	key := boxName{l.site(n.Site()), name}
	number, known := l.named[key]
	if !known {
		number = int64(len(l.boxes))
		l.named[key], l.boxes = number, append(l.boxes, Box{Name: name, Site: key.site, first: n.ID()})
	}
	l.boxOf[n.ID()] = number
	return &l.boxes[number]
}

// addClient shows the clients of a load as one box. All that is asked by hand at a site is one, too.
func (l *layout) addClient(n *nodes.Node, load string, m glance.Machine) {
	if steer.ByHand(load) {
		load = ""
	}
	b := l.box(n, "load "+load)
	if b.Client, b.System = true, load; m.Note != "" {
		b.Note = l.translated(m.Note)
	}
}

func (l *layout) addMachine(n *nodes.Node, m glance.Machine) {
	system, machine := systemOf(n), l.world.MachineName(n.ID())
	name := machine
	if !m.Leads { // what the system was built with apart, such as a balancer, is never counted as a server
		name = [...]string{unfolded: machine, byRole: system + " " + m.Role, bySystem: system + " " + l.world.RoleOf(n.ID())}[l.folding]
	}
	b := l.box(n, name)
	if b.Count++; b.Count == 1 {
		b.System, b.Role, b.Leads, b.Note = system, l.translated(m.Role), m.Leads, l.translated(m.Note)
		for _, p := range m.Parts[:min(len(m.Parts), partsMax)] {
			disk, _ := strconv.ParseInt(strings.TrimPrefix(p.Name, "disk"), 10, 64)
			b.Parts = append(b.Parts, Part{p.Name, p.State, l.translated(p.State), disk})
		}
		for _, h := range m.Hints {
			b.Hints = append(b.Hints, Hint{l.world.MachineName(h.For), h.Value})
		}
	} else {
		b.Note, b.Parts, b.Hints = Text{}, nil, nil
		if b.Role.English != m.Role {
			b.Role = Text{}
		}
	}
	place := 0
	switch {
	case !n.Up():
		b.Down++
	case n.Paused():
		b.Paused++
	case n.Slowness() > 1:
		b.Slow++
	default:
		place = len(b.Machines)
	}
	b.Machines = slices.Insert(b.Machines, place, machine)
	b.Machines = b.Machines[:min(len(b.Machines), namesMax)]
	if known(n, m) && len(b.Values) < valuesMax && !slices.Contains(b.Values, m.Value) {
		b.Values = append(b.Values, m.Value)
	}
}

// severed counts the directions between two boxes that are cut.
func (l *layout) severed(a, b *Box) (directions int) {
	for _, way := range [][2]nodes.ID{{a.first, b.first}, {b.first, a.first}} {
		if l.world.Network.Severed(way[0], way[1]) {
			directions++
		}
	}
	return directions
}

func (l *layout) isolated(b *Box) (cut bool) {
	for i := range l.boxes {
		if other := &l.boxes[i]; other != b && !other.Client {
			if cut = l.severed(b, other) == 2; !cut {
				break
			}
		}
	}
	return cut && b.Count == 1
}

// links returns the links between the sites that have a box.
func (l *layout) links() (all []Link) {
	var sites []int64
	for i, name := range l.sites {
		at := func(b Box) bool { return b.Site == int64(i) }
		if name != experiments.Internet && name != otherSites && slices.ContainsFunc(l.boxes, at) {
			sites = append(sites, int64(i))
		}
	}
	if len(sites) > pairsMax {
		return l.linksToOthers(sites)
	}
	for i, a := range sites {
		for _, b := range sites[i+1:] {
			all = append(all, Link{[]string{l.sites[a], l.sites[b]}, l.state(a, []int64{b})})
		}
	}
	return all
}

// linksToOthers returns a link for each site. One that is cut off does not count against the
// others, which could not be cut then.
func (l *layout) linksToOthers(sites []int64) (all []Link) {
	joined := slices.DeleteFunc(slices.Clone(sites), func(site int64) bool { return l.state(site, sites) == "cut" })
	for _, site := range sites {
		state := "cut"
		if slices.Contains(joined, site) {
			state = l.state(site, joined)
		}
		all = append(all, Link{[]string{l.sites[site]}, state})
	}
	return all
}

func (l *layout) state(site int64, others []int64) string {
	directions, cut := 0, 0
	for i := range l.boxes {
		for j := range l.boxes {
			if a, b := &l.boxes[i], &l.boxes[j]; a.Site == site && b.Site != site && slices.Contains(others, b.Site) {
				directions, cut = directions+2, cut+l.severed(a, b)
			}
		}
	}
	switch cut {
	case 0:
		return "whole"
	case directions:
		return "cut"
	}
	return "partial"
}
