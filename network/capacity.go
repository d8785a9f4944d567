package network

import (
	"cmp"
	"maps"
	"slices"
)

// Capacity says how many bytes a second the parts of a network carry for transfers, in
// each direction. Packets are small, and do not count against it.
//
//	card ── uplink of the site ── (of the zone) ── core ── (zone) ── site ── card
type Capacity struct {
	Card   int64            // of each machine; 0 is CardDefault
	Uplink int64            // of each site; 0 is no limit
	Core   int64            // for all that goes from one site to another, in all directions together; 0 is no limit
	Of     map[string]int64 // uplinks of single sites, and of zones, which otherwise have no limit
	// Outside is a site that has no uplink, such as the internet. Empty: all have one.
	Outside string
}

// CardDefault is 10 Gbit/s.
const CardDefault = 1_250_000_000

// SetZone says that some sites, such as racks, lie in a zone. A link between zones then joins
// all their sites, unless these have a link of their own. Call it before SetLink names the zone.
func (t *Topology) SetZone(zone string, sites ...string) {
	if t.zones == nil {
		t.zones = make(map[string]string)
	}
	for _, site := range sites {
		t.AddSite(site)
		t.zones[site] = zone
	}
	t.zones[zone] = zone
}

// Zone returns the zone of a site; empty if it is in none.
func (t *Topology) Zone(site string) string { return t.zones[site] }

// pair returns the names under which the link between two sites was set: their own, or else
// those of their zones.
func (t *Topology) pair(from, to string) [2]string {
	a, b := cmp.Or(t.zones[from], from), cmp.Or(t.zones[to], to)
	if from != to || t.Local.isZero() {
		pairs := [...][2]string{{from, to}, {from, b}, {a, to}, {a, b}}
		if from > to { // so that both directions choose the same of two
			pairs[1], pairs[2] = pairs[2], pairs[1]
		}
		for _, pair := range pairs {
			if _, set := t.links[pair]; set {
				return pair
			}
		}
	}
	return [2]string{from, to}
}

// Join puts an endpoint on the machine of another. They share its card, and packets between
// them arrive at once and meet no fault.
func (n *Network) Join(guest, host ID) { n.endpoints[guest].machine = n.endpoints[host].machine }

// Crowd says that an endpoint stands for many machines, so that no card limits it.
func (n *Network) Crowd(id ID) { n.crowds = append(n.crowds, id) }

// duplex is the two directions of a card or an uplink.
type duplex struct{ out, in Pipe }

// pipeSet has the pipes of a network, each made at its first use.
type pipeSet struct {
	cards   map[ID]*duplex
	uplinks map[string]*duplex
	wires   map[[2]ID]*Pipe // of links that have a bandwidth
	core    Pipe
	meters  map[string]*Meter
}

// The parts of a network that a Meter can count, besides the uplink of one site or zone.
const (
	Cards   = "cards"   // all that machines send to other machines
	Uplinks = "uplinks" // all that leaves a site over its uplink
	Core    = "core"    // all that goes from one site to another, also from outside
)

// Meter returns the meter of Cards, Uplinks or Core, or of what leaves one site or zone. Call
// it before the first transfer.
func (n *Network) Meter(part string) *Meter {
	p := &n.bulk().pipeSet
	if p.meters[part] == nil {
		p.meters[part] = new(Meter)
		p.core.meters = p.metersOf(Core)
	}
	return p.meters[part]
}

// Meters returns those that Meter has made, by part.
func (n *Network) Meters() map[string]*Meter {
	if n.flows == nil {
		return nil
	}
	return maps.Clone(n.flows.meters)
}

func (p *pipeSet) metersOf(names ...string) (meters []*Meter) {
	for _, part := range names {
		if m := p.meters[part]; m != nil && !slices.Contains(meters, m) {
			meters = append(meters, m)
		}
	}
	return meters
}

func (p *pipeSet) duplex(capacity int64, meters ...string) *duplex {
	capacity = cmp.Or(capacity, unlimited)
	return &duplex{Pipe{capacity: capacity, meters: p.metersOf(meters...)}, Pipe{capacity: capacity}}
}

func (s *flows) card(machine ID) *duplex {
	if s.cards[machine] == nil {
		capacity := s.cardCapacity()
		if slices.Contains(s.network.crowds, machine) {
			capacity = unlimited
		}
		s.cards[machine] = s.duplex(capacity, Cards)
	}
	return s.cards[machine]
}

func (s *flows) cardCapacity() int64 { return cmp.Or(s.network.topology.Capacity.Card, CardDefault) }

func (s *flows) uplink(name string) *duplex {
	if s.uplinks[name] != nil {
		return s.uplinks[name]
	}
	var own []string
	if name != Cards && name != Uplinks && name != Core { // or that part would count its bytes twice
		own = append(own, name)
	}
	switch t := s.network.topology; name {
	case t.Capacity.Outside, t.Zone(name):
		s.uplinks[name] = s.duplex(t.Capacity.Of[name], own...)
	default:
		s.uplinks[name] = s.duplex(cmp.Or(t.Capacity.Of[name], t.Capacity.Uplink), append(own, Uplinks)...)
	}
	return s.uplinks[name]
}

// between appends the pipes that lead from one endpoint to another.
func (s *flows) between(pipes []*Pipe, from, to ID) []*Pipe {
	n, t := s.network, s.network.topology
	a, b := n.endpoints[from].machine, n.endpoints[to].machine
	if a == b {
		return pipes
	}
	pipes = append(pipes, &s.card(a).out, &s.card(b).in)
	for _, way := range n.route(n.endpoints[from].site, n.endpoints[to].site).ways {
		if way.terms.BytesPerSecond > 0 {
			if s.wires[[2]ID{a, b}] == nil {
				s.wires[[2]ID{a, b}] = &Pipe{capacity: unlimited} // until passes has seen which path is taken
			}
			pipes = append(pipes, s.wires[[2]ID{a, b}])
			break
		}
	}
	here, there := n.Site(from), n.Site(to)
	if here == there {
		return pipes
	}
	pipes = append(pipes, &s.uplink(here).out, &s.core, &s.uplink(there).in)
	if here, there = t.Zone(here), t.Zone(there); here != there && here != "" {
		pipes = append(pipes, &s.uplink(here).out)
	}
	if here != there && there != "" {
		pipes = append(pipes, &s.uplink(there).in)
	}
	return pipes
}
