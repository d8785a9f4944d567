package decode

import (
	"cmp"
	"slices"
	"strings"

	"nines/experiments"
	"nines/experiments/document"
	"nines/experiments/internal/scenarios/mistake"
	"nines/experiments/param"
	"nines/network"
	"nines/nodes"
	"nines/sim"
	"nines/sim/dist"
	"nines/sim/words"
)

// sites reads the places. Their names must not be taken for anything else, for
// A, A1 and store.A are all written where a fault says whom it hits.
func (d *decoder) sites(s *experiments.Scenario, n *document.Node) {
	if d.Sites, d.Zones = nil, nil; n == nil {
		s.Sites, d.sited = []experiments.Site{{Machines: 1}}, true // all in one place, which needs no name
		d.Sites = s.Sites
		return
	}
	before := d.Reports()
	entries := d.Named(n)
	if len(entries) > sitesMax {
		d.Errorf(n, "%d sites are too many: at most %d", len(entries), sitesMax)
		entries = nil
	}
	plain := slices.DeleteFunc(slices.Clone(entries), func(e document.Entry) bool { return isZone(e.Value) })
	if entries = d.flatten(s, entries); len(entries) > racksMax {
		d.Errorf(n, "the regions have too many sites: at most %d in total", racksMax)
		entries = nil
	}
	for _, entry := range entries {
		d.named.sites = words.Once(d.named.sites, entry.Key.Text)
		s.Sites = append(s.Sites, experiments.Site{Name: entry.Key.Text, Machines: d.Int(entry.Value, 0, param.MachinesMax)})
	}
	if d.sited = d.Reports() == before; d.sited {
		d.Sites, d.Zones = s.Sites, s.Zones
	}
	for _, entry := range entries {
		d.siteKey(entry.Key, plain)
	}
}

// siteName reports a name that no site bears.
func (d *decoder) siteName(n *document.Node, name string) {
	if d.sited && !slices.Contains(d.named.sites, name) {
		d.Missing(n, "site", name, d.named.sites)
	}
}

// siteKey reports a name that could mean something else. The machines of plain sites have
// no dot before their number.
func (d *decoder) siteKey(key *document.Node, plain []document.Entry) {
	name := key.Text
	switch site, number := experiments.SplitNumber(name); {
	case slices.Contains(experiments.Reserved, name):
		d.Errorf(key, "%q is a reserved word: choose another site name", name)
	case slices.Contains(d.named.systems, name):
		d.Errorf(key, "%q is a site and a system: one of them needs another name", name)
	case number > 0 && slices.ContainsFunc(plain, func(e document.Entry) bool { return e.Key.Text == site }):
		d.Errorf(key, "%q would be ambiguous (machine %d of site %q): choose another site name", name, number, site)
	}
}

func (d *decoder) clocksTable(s *experiments.Scenario) []param.Param {
	return []param.Param{
		{Name: "offset", Label: "clock offset", Value: param.Custom("distribution of time", func(n *document.Node) { s.Clocks.Offset = d.Times(n) }), Doc: "how far a clock is ahead of the true time"},
		{Name: "drift", Label: "clock drift", Value: param.Custom("distribution of numbers", func(n *document.Node) { s.Clocks.Drift = d.drift(n) }), Doc: "how much too fast a clock runs, in parts per million"},
	}
}

// drift reads drifts that a clock of the simulation can have. Far tails, beyond
// a thousand samples, are held within what it can.
func (d *decoder) drift(n *document.Node) dist.Distribution {
	drift := d.Numbers(n)
	for i := range uint64(1000) {
		if drift == nil {
			break
		}
		stream := sim.Key(0).At(0, i)
		ppm := dist.Draw(drift, &stream)
		if ppm*1000 < nodes.DriftMin || ppm*1000 > nodes.DriftMax {
			d.Errorf(n, "a drift of %.4g parts per million, as %s may give, is out of range: it must be from %g to %g", ppm, n.Text, nodes.DriftMin/1000.0, nodes.DriftMax/1000.0)
			break
		}
	}
	return drift
}

// usualLatency is that of links of which nothing else is said. It scatters as
// real ones do, so that messages overtake each other: where all take the same
// time, many a store that is broken looks right.
const usualLatency = "lognormal(1ms, 0.5)"

// regions says where the round trips between the sites come from.
type regions struct {
	matrix, regions *document.Node
	internet        *network.Link // nil: as the default
}

// linksTable are the keys of links that are no pair of sites.
func (d *decoder) linksTable(s *experiments.Scenario, r *regions) []param.Param {
	t := s.Topology
	return append([]param.Param{
		{Name: "default", Label: "link", Value: param.Custom("link", func(n *document.Node) { t.Default = d.link("links.default", n) }), Default: usualLatency, Doc: "all links that are not set otherwise"},
		{Name: "local", Label: "local link", Value: param.Custom("link", func(n *document.Node) { t.Local = d.link("links.local", n) }), Doc: "links within a site; default: the same as `links.default`"},
		{Name: "internet", Label: "internet link", Value: param.Custom("link", func(n *document.Node) { r.internet = new(d.link("links.internet", n)) }),
			Doc: "links between the sites and anything that has no site: workloads without `at`, and controllers outside the cluster; default: the same as `links.default`"},
		{Name: "matrix", Label: "latency matrix", Value: param.Node(&r.matrix, "cloud-regions", "cloud-regions").As(param.FormChoice), Doc: "takes the round-trip times between sites from a built-in table of cloud regions"},
		{Name: "regions", Label: "cloud region", Value: param.Node(&r.regions, "map"), Doc: "the region of each site in the matrix; default: the region with the same name"},
		{Name: "reroute", Label: "reroute time", Value: param.Duration(&t.Reroute), Doc: "time until messages take the next path after one has failed; default: 0s"},
	}, d.capacityTable(s)...)
}

// linkTable are the keys of one link.
func (d *decoder) linkTable(l *network.Link) []param.Param {
	return []param.Param{
		{Name: "latency", Value: param.Times(&l.Latency), Default: usualLatency, Doc: "per link: the one-way delay of a message"},
		{Name: "latency-of", Label: "%s message latency", Value: param.Custom("map", func(n *document.Node) { l.ByKind = d.latencies(n) }),
			Doc: "per link: overrides the latency for some kinds of message, as in {store: 5ms}. nines trace shows the kinds; a run warns if a listed kind was never sent"},
		{Name: "jitter", Value: param.Times(&l.Jitter), Doc: "per link: extra delay, added to the latency"},
		{Name: "loss", Label: "%s loss rate", Value: param.Share(&l.Loss), Doc: "per link: share of messages that never arrive"},
		{Name: "duplicate", Label: "%s duplication rate", Value: param.Share(&l.Duplicate), Doc: "per link: share of messages that arrive twice"},
		{Name: "reorder", Label: "%s reordering rate", Value: param.Share(&l.Reorder), Doc: "per link: share of messages that are delayed by `reorder-delay`, so that others overtake them"},
		{Name: "reorder-delay", Label: "%s reordering delay", Value: param.Times(&l.ReorderDelay), Doc: "per link: the extra delay of reordered messages"},
		{Name: "corrupt", Label: "%s corruption rate", Value: param.Share(&l.Corrupt), Doc: "per link: share of messages that are damaged; in the built-in systems, they fail their checksum and are dropped"},
		{Name: "bandwidth", Value: param.Bandwidth(&l.BytesPerSecond), Doc: "per link: the highest data rate from one machine to another, which does not limit the total between two sites; default: no limit"},
		{Name: "queue", Label: "%s queue size", Value: param.Size(&l.QueueBytes), Doc: "per link: how many bytes may wait while the link is busy; default: no limit"},
		{Name: "session", Label: "%s retransmission", Value: param.Bool(&l.Session), Doc: "per link: lost messages are retransmitted up to 15 times, and messages stay in order, as with TCP"},
		{Name: "retransmit", Label: "%s retransmit timeout", Value: param.Duration(&l.Retransmit), Doc: "per link, with `session: true`: the time until the first retransmission of a lost message"},
	}
}

// latencies reads latencies by kind of message.
func (d *decoder) latencies(n *document.Node) (all []network.KindLatency) {
	for _, entry := range d.Named(n) {
		if latency := d.Delays(entry.Value); latency != nil {
			all = append(all, network.KindLatency{Kind: entry.Key.Text, Latency: latency})
		}
	}
	return all
}

// pathsKey is a key of a link between two sites.
const pathsKey = "paths"

// links reads the network: the table, and A/B for single pairs of sites.
func (d *decoder) links(s *experiments.Scenario, n *document.Node) {
	s.Topology = newTopology(s)
	f, r := d.Map(n), new(regions)
	d.Read(f, d.linksTable(s, r), "links")
	d.matrix(s.Topology, r)
	if r.internet != nil && r.internet.Check() == nil { // a wrong link has been reported
		for _, site := range s.Sites {
			s.Topology.SetLink(experiments.Internet, site.Name, *r.internet)
		}
	}
	for _, pair := range keys(n) {
		if strings.Contains(pair, "/") {
			f.Get(pair)
		}
	}
	if n != nil && n.Kind == document.Map {
		d.pairs(s, n.Entries)
	}
	f.Done()
}

// matrix reads from which table the round trips between the sites are taken,
// and in which of its regions each site is.
func (d *decoder) matrix(t *network.Topology, r *regions) {
	region := make(map[string]*document.Node)
	for _, entry := range d.Entries(r.regions) {
		d.siteName(entry.Key, entry.Key.Text)
		region[entry.Key.Text] = entry.Value
	}
	if d.OneOf(r.matrix, "cloud-regions") == "" {
		if r.matrix == nil && r.regions != nil {
			d.Errorf(r.regions, "`regions` needs a latency matrix: add `matrix: cloud-regions`")
		}
		return
	}
	table := network.CloudRegions()
	var places []network.Place
	for _, site := range t.Sites() {
		area := site // a zone lies in one region
		if region[site] == nil && !slices.Contains(table.Regions(), site) {
			area = cmp.Or(t.Zone(site), site)
		}
		if name := d.region(table, area, region[area], r.matrix); name != "" {
			places = append(places, network.Place{Site: site, Region: name})
		}
	}
	t.SetMatrix(table, t.Default, places...)
}

// region returns in which region of the matrix a site is: the one that was
// said, or else that of its name; "" if there is none, which is reported.
func (d *decoder) region(table *network.Matrix, site string, said, matrix *document.Node) string {
	name := site
	if said != nil {
		name = d.String(said)
	}
	switch known := table.Regions(); {
	case slices.Contains(known, name):
		return name
	case said != nil && said.Kind != document.Text:
		// That it is no text has been said.
	case said != nil:
		d.Missing(said, "region", name, known)
	default:
		e := mistake.Unknown("region", name, known)
		example := cmp.Or(words.Nearest(name, known), "eu")
		e.Hint = strings.TrimPrefix(e.Hint+"; say where the site is: regions: {"+site+": "+example+"}", "; ")
		d.ReportError(matrix, e)
	}
	return ""
}

// pairs reads the links between single pairs of sites.
func (d *decoder) pairs(s *experiments.Scenario, entries []document.Entry) {
	seen := make(map[[2]string]string)
	for _, entry := range entries {
		a, b, pair := strings.Cut(entry.Key.Text, "/")
		if !pair {
			continue
		}
		d.siteName(entry.Key, a)
		d.siteName(entry.Key, b)
		both := [2]string{min(a, b), max(a, b)}
		if seen[both] != "" {
			d.Errorf(entry.Key, "%s duplicates %s: a link is the same in both directions", entry.Key.Text, seen[both])
			continue
		}
		seen[both] = entry.Key.Text
		if paths := entry.Value.Get(pathsKey); paths != nil {
			d.paths(s, a, b, entry)
		} else {
			s.Topology.SetLink(a, b, d.link("links."+entry.Key.Text, entry.Value))
		}
	}
}

// paths reads several ways between two sites, in the order of preference.
func (d *decoder) paths(s *experiments.Scenario, a, b string, pair document.Entry) {
	f := d.Map(pair.Value)
	var paths []network.Path
	for _, entry := range d.Named(f.Get(pathsKey)) {
		link := d.link("links."+pair.Key.Text+"."+pathsKey+"."+entry.Key.Text, entry.Value)
		paths = append(paths, network.Path{Name: entry.Key.Text, Link: link})
	}
	f.Done()
	if len(paths) < 1 || len(paths) > pathsMax {
		d.Errorf(pair.Value.Get(pathsKey), "%d paths: there may be 1 to %d", len(paths), pathsMax)
		return
	}
	s.Topology.SetPaths(a, b, paths...)
}

// link reads a link: a bare distribution is its latency. path is where its
// defaults belong.
func (d *decoder) link(path string, n *document.Node) (l network.Link) {
	d.implied[path+".loss"] = document.NewText("0%")
	if n.Kind == document.Text {
		d.implied[path+".latency"] = n
		l.Latency = d.Delays(n)
		return l
	}
	d.ReadMap(n, d.linkTable(&l), path)
	return l
}
