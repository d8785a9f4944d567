package service

import (
	"math"
	"slices"
	"time"

	"nines/experiments"
	"nines/experiments/systems/internal/shared"
	"nines/nodes"
	"nines/nodes/ask"
	"nines/nodes/routing/balancer"
	"nines/nodes/routing/dns"
	"nines/sim"
	"nines/sim/words"
)

// dnsName is the name of a service, with an address for each balancer.
type dnsName struct {
	records *dns.RecordSet
	caches  dns.Caches
	checker *nodes.Node
	changes []dnsChange
}

// dnsChange is when an address was withdrawn or restored.
type dnsChange struct {
	at      sim.Time
	address nodes.ID
}

// addName puts the balancers behind DNS.
func (f *farm) addName() {
	w, r := f.world, f.options.siteRoute
	f.dns = &dnsName{records: dns.NewRecordSet(w.Engine.Now), caches: r.Caches(w, f.name, nil)}
	f.dns.checker = r.AddChecker(w, f.name, dns.Check{Set: f.dns.records, Targets: f.entrances, Changed: func(address nodes.ID) {
		f.dns.changes = append(f.dns.changes, dnsChange{w.Engine.Now(), address})
		w.Occur(f.name, shared.Reroute, 0)
		isWithdrawn := !f.dns.records.HealthyAt(address, w.Engine.Now())
		if isWithdrawn && w.Cluster.Contact(f.dns.checker.ID(), address).Heard() {
			f.noteNoBackend()
		}
	}})
}

// OutsideCheckers returns the health checker of the name, which loses a site that is cut off from the world.
func (f *farm) OutsideCheckers() []nodes.ID {
	if f.dns == nil {
		return nil
	}
	return []nodes.ID{f.dns.checker.ID()}
}

// IsolatesFromUsers tells whether a site or node that is cut off from everybody loses the users at no site too.
// Other services keep the general rule, which stored scenarios rely on.
func (f *farm) IsolatesFromUsers() bool { return f.dns != nil || f.options.sharesNodes() }

// dnsOutlook tells when the name and all caches have followed the regions, given when these come to rest.
func (f *farm) dnsOutlook(changed, settled sim.Time) experiments.Outlook {
	r := f.options.siteRoute
	failover := r.ChecksLast(r.Threshold) + r.TTL
	// A region that fails under the load that has come, and recovers without it, flaps for ever.
	cycle := 2 * failover
	if f.dns.flapsSince(changed) {
		return experiments.Outlook{Until: settled.Add(failover + cycle), Cycle: cycle, Metered: true}
	}
	if last := len(f.dns.changes) - 1; last >= 0 { // the load that moves may change the health of a region in turn
		settled = max(settled, f.dns.changes[last].at.Add(r.TTL))
	}
	if checker, runs := f.dns.checker.Protocol().(*dns.Checker); !runs || !checker.Wavers() {
		return experiments.Outlook{Until: settled.Add(r.ChecksLast(1))}
	}
	return experiments.Outlook{Until: max(settled, f.world.Engine.Now()).Add(failover)}
}

// flapsSince tells whether an address has changed more often than one failover and one failback explain.
func (n *dnsName) flapsSince(from sim.Time) bool {
	const outAndBack = 2
	counts := make(map[nodes.ID]int)
	for _, change := range slices.Backward(n.changes) {
		if change.at < from {
			break
		}
		if counts[change.address]++; counts[change.address] > outAndBack {
			return true
		}
	}
	return false
}

// dnsClient asks the region that its last look-up has named, however that answers.
type dnsClient struct {
	*dnsName
	now     func() sim.Time
	regions []region
	salt    uint64    // gives each calling machine its own phase and its own choice among equal regions
	users   bool      // each user has a cache; otherwise the machine has one
	best    []*region // room for resolve
}

// region is a site or a group of sites, as one caller sees it.
type region struct {
	balancers []ask.Machine
	rank      time.Duration
	client    ask.Client // of these balancers
}

var _ ask.Rejoiner = (*dnsClient)(nil)

func (f *farm) dialName(env *nodes.Env, p ask.Port, h ask.Habits) ask.Client {
	draws := env.Key("resolver of "+p.Name).At(0, 0)
	c := &dnsClient{dnsName: f.dns, now: f.world.Engine.Now, salt: draws.Below(math.MaxUint32), users: h.Sessions > 0}
	var names []string
	for _, m := range p.Machines {
		names = words.Once(names, f.options.regionOf(m.Site))
	}
	for _, name := range names {
		there := p.Only(func(m ask.Machine) bool { return f.options.regionOf(m.Site) == name })
		r := region{balancers: there.Machines, rank: math.MaxInt64, client: balancer.Nearest(env, there, h)}
		for _, m := range there.Machines {
			r.rank = min(r.rank, f.rank(h.Site, m.Site))
		}
		c.regions = append(c.regions, r)
	}
	return c
}

// Next implements ask.Client.
func (c *dnsClient) Next(now sim.Time, a *ask.Attempt, heard ask.Heard, m nodes.Message) ask.Step {
	if heard == ask.Nothing {
		return c.resolve(a.Client).client.Next(now, a, heard, m)
	}
	return c.regionOf(a.Machine).client.Next(now, a, heard, m)
}

// Rejoin implements ask.Rejoiner: an open connection needs no look-up.
func (c *dnsClient) Rejoin(now sim.Time, a *ask.Attempt, machine nodes.ID) ask.Step {
	return c.regionOf(machine).client.(ask.Rejoiner).Rejoin(now, a, machine)
}

// Spread implements ask.Rejoiner. The salt has spread the callers already.
func (*dnsClient) Spread() {}

func (c *dnsClient) regionOf(id nodes.ID) *region {
	isIt := func(m ask.Machine) bool { return m.ID == id }
	return &c.regions[slices.IndexFunc(c.regions, func(r region) bool { return slices.ContainsFunc(r.balancers, isIt) })]
}

// resolve returns the best region that was healthy at the last look-up. If none was, all count as
// healthy, as in Route 53.
func (c *dnsClient) resolve(user uint64) *region {
	cache, now := c.salt, c.now()
	if c.users {
		cache += user
	}
	lookedUp := now.Add(-c.caches.Age(cache, now))
	best := c.bestRegions(func(m ask.Machine) bool { return c.records.HealthyAt(m.ID, lookedUp) })
	if len(best) == 0 {
		best = c.bestRegions(func(ask.Machine) bool { return true })
	}
	// Users go in blocks, because the region's client deals consecutive ones to its balancers.
	block := (c.salt + user) / uint64(len(best[0].balancers))
	return best[block%uint64(len(best))]
}

// bestRegions returns those of the least rank among the regions with a usable balancer.
func (c *dnsClient) bestRegions(usable func(ask.Machine) bool) []*region {
	c.best = c.best[:0]
	for i := range c.regions {
		switch r := &c.regions[i]; {
		case !slices.ContainsFunc(r.balancers, usable):
		case len(c.best) == 0 || r.rank < c.best[0].rank:
			c.best = append(c.best[:0], r)
		case r.rank == c.best[0].rank:
			c.best = append(c.best, r)
		}
	}
	return c.best
}
