package decode

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"nines/experiments"
	"nines/experiments/document"
	"nines/experiments/internal/scenarios/mistake"
	"nines/experiments/param"
	"nines/network"
	"nines/sim/words"
)

// racksKey makes a zone of equal sites: east: {racks: 3, machines: 40}.
const racksKey = "racks"

// isZone tells a zone from a site. Whoever writes {machines: 2} means no site called machines.
func isZone(n *document.Node) bool {
	return n.Kind == document.Map && (n.Get(racksKey) != nil || n.Get("machines") == nil)
}

// zone reads an entry of sites that has sites of its own, and returns these.
func (d *decoder) zone(s *experiments.Scenario, entry document.Entry) (sites []document.Entry) {
	if entry.Value.Get(racksKey) == nil {
		sites = d.Named(entry.Value)
	} else {
		f := d.Map(entry.Value)
		racks, machines := d.Int(f.Get(racksKey), 1, racksMax), f.Need("machines")
		f.Done()
		for i := range racks {
			key := *entry.Key
			if key.Text += strconv.FormatInt(i+1, 10); machines != nil {
				sites = append(sites, document.Entry{Key: &key, Value: machines})
			}
		}
	}
	if len(entry.Value.Entries) == 0 {
		d.Errorf(entry.Value, "a region needs sites, as in {a: 3, b: 3}, or racks, as in {racks: 2, machines: 3}")
	}
	z := experiments.Zone{Name: entry.Key.Text}
	for _, site := range sites {
		z.Sites = append(z.Sites, site.Key.Text)
	}
	s.Zones = append(s.Zones, z)
	return sites
}

// flatten returns the entries of all sites, also of those in zones.
func (d *decoder) flatten(s *experiments.Scenario, entries []document.Entry) (sites []document.Entry) {
	seen := make(map[string]bool)
	for _, entry := range entries {
		own := []document.Entry{entry}
		if isZone(entry.Value) && len(sites) <= racksMax {
			own = d.zone(s, entry)
			d.siteKey(entry.Key, nil)
			own = append(own, entry)
		}
		for _, site := range own {
			if seen[site.Key.Text] {
				d.Errorf(site.Key, "there are two sites or regions called %q", site.Key.Text)
			} else if seen[site.Key.Text] = true; site.Value != entry.Value || len(own) == 1 && !isZone(entry.Value) {
				sites = append(sites, site)
			}
		}
	}
	return sites
}

// capacityTable are the keys of links that say what transfers share.
func (d *decoder) capacityTable(s *experiments.Scenario) []param.Param {
	c := &s.Topology.Capacity
	moves := func() bool {
		return slices.ContainsFunc(s.Systems, func(p experiments.Placed) bool { return p.Kind.Transfers })
	}
	idle := param.Unless(moves, "no system here makes bulk transfers, as hdfs does. For messages, give a link a bandwidth")
	apart := func() string {
		return cmp.Or(idle(), param.Unless(func() bool { return s.Sites[0].Name != "" }, "there are no sites")())
	}
	speed := func(into *int64) param.Value {
		return param.Custom("bytes per second, such as 125MB/s", func(n *document.Node) { *into = d.speed(n) })
	}
	return []param.Param{
		{Name: "card", Label: "network card bandwidth", Value: speed(&c.Card), Idle: idle, Doc: "the bandwidth of each machine's network card for bulk transfers, in each direction. The clients of a workload have no such limit. Default: 1250MB/s, which is 10 Gbit/s"},
		{Name: "uplink", Label: "uplink bandwidth", Value: speed(&c.Uplink), Idle: apart, Doc: "the bandwidth of each site's uplink for bulk transfers, in each direction; default: no limit"},
		{Name: "uplinks", Label: "site uplink bandwidth", Value: param.Custom("map", func(n *document.Node) { d.uplinks(s, n) }), Idle: apart, Doc: "the uplink bandwidth of individual sites and regions, as in {rack3: 125MB/s, east: 5GB/s}; default for a region: no limit"},
		{Name: "core", Label: "core bandwidth", Value: speed(&c.Core), Idle: apart, Doc: "the total bandwidth of the core network, shared by all bulk transfers between sites; default: no limit"},
	}
}

func (d *decoder) speed(n *document.Node) int64 {
	const most = 1e15
	before := d.Reports()
	speed := d.Bandwidth(n)
	if (speed < 1 || speed > most) && d.Reports() == before {
		d.Errorf(n, "%s is not a valid bandwidth: it must be above 0, and at most 1000TB/s", n.Text)
	}
	return speed
}

func (d *decoder) uplinks(s *experiments.Scenario, n *document.Node) {
	s.Topology.Capacity.Of = make(map[string]int64)
	for _, entry := range d.Named(n) {
		d.siteName(entry.Key, entry.Key.Text)
		s.Topology.Capacity.Of[entry.Key.Text] = d.speed(entry.Value)
	}
}

// newTopology returns one with the sites and zones of a scenario.
func newTopology(s *experiments.Scenario) *network.Topology {
	t := network.NewTopology()
	t.Capacity.Outside = experiments.Internet
	for _, site := range s.Sites {
		t.AddSite(site.Name)
	}
	for _, z := range s.Zones {
		t.SetZone(z.Name, z.Sites...)
	}
	return t
}

// hostKey is the key of any system that puts it on the machines of another.
const hostKey = "on"

// hosts reads on whose machines a system runs, and returns how many there are at each site.
// It returns nil if the system has its own.
func (d *decoder) hosts(s *experiments.Scenario, p *experiments.Placed, f *document.Fields) []experiments.Site {
	if f.Get(hostKey) == nil || !d.sited || len(param.Only(p.Options.Params(), hostKey)) > 0 {
		return nil
	}
	n, before := f.Get(hostKey), d.Reports()
	name := d.String(n)
	var hosts []experiments.Site
	if system, _, _ := strings.Cut(name, "."); s.System(system) != nil && s.Knows(name) {
		hosts = s.Hosts(name)
	}
	switch {
	case hosts != nil:
		p.On = name
	case d.Reports() == before && len(s.Systems) == slices.Index(d.named.systems, p.Name):
		hint := "define the host system first"
		if known := places(s); len(s.Systems) > 0 {
			hint = fmt.Sprintf("%s; there are %s", hint, words.Some(known, 8))
		}
		d.ReportError(n, mistake.Error{Name: name, Message: fmt.Sprintf("%q does not name fixed machines of a system defined before %q", name, p.Name), Hint: hint})
	}
	return hosts
}

// fits reports a system that has more machines at a site than there are hosts for it.
func (d *decoder) fits(s *experiments.Scenario, p *experiments.Placed, hosts []experiments.Site, n *document.Node) {
	room := experiments.Placement{Replicas: hosts}
	for _, site := range s.Sites {
		if (p.Scheduled() || s.OnPool(p)) && room.At(site.Name) > 0 { // pods can share a host
			continue
		}
		if need := p.Options.Places().At(site.Name); need > room.At(site.Name) {
			where := ""
			if site.Name != "" {
				where = fmt.Sprintf(" at site %q", site.Name)
			}
			hint := ""
			if !s.OnPool(p) {
				hint = "several machines of one system can share a host only on a `node-pool`"
			}
			d.Report(n, fmt.Sprintf("system %q has %s%s, but its host %q has only %d", p.Name, words.Count(need, "machine"), where, p.On, room.At(site.Name)), hint)
			return
		}
	}
}
