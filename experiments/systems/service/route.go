package service

import (
	"errors"
	"slices"
	"strings"
	"time"

	"nines/experiments"
	"nines/experiments/internal/scenarios/mistake"
	"nines/experiments/param"
	"nines/experiments/systems/internal/shared"
)

// routing is what a scenario says of how callers choose a site.
type routing struct {
	siteRoute *route
	prefer    string

	// Known once it has been checked:
	active  []string           // the sites that prefer names
	regions []experiments.Zone // the groups of sites that fail over as one
}

// route is how callers find a site that serves.
type route struct {
	shared.Route
	byDNS bool
	by    string
}

func (o *options) routingParams() []param.Param {
	return []param.Param{
		{Name: "route", Label: "routing", Value: param.MaybeGroup(&o.siteRoute, "kind"), Idle: param.Unless(o.hasSeveralFronts, "the service does not have balancers at several sites"),
			Doc: "how callers find a healthy site, for example by DNS failover between regions, as with Route 53; default: direct"},
		{Name: "prefer", Label: "active sites", Value: param.Text(&o.prefer), Idle: param.Unless(o.hasPassiveSite, "there is no standby site to fail over to"),
			Doc: "the active sites of an active-passive service, such as `east`, `a+b` or a group of sites. " +
				"The other sites are standbys, and get requests only while no active site is serving; default: all sites are active"},
	}
}

func (r *route) Params() []param.Param {
	withoutDNS := param.Unless(func() bool { return r.byDNS }, "the route's kind is not dns")
	return append([]param.Param{
		{Name: "kind", Label: "routing", Value: param.Choice(&r.byDNS, "dns direct", true, false), Default: "dns",
			Doc: "how callers choose a site; direct: callers know the load balancers of all sites, and switch immediately when one fails; " +
				"dns: DNS sends each caller to the nearest healthy site or group of sites, and the caller stays there until it resolves the name again"},
		r.TTLParam(withoutDNS),
		{Name: "by", Label: "DNS update trigger", Value: param.Word(&r.by, "checks"), Default: "checks", Idle: withoutDNS,
			Doc: "what triggers a DNS failover, for `kind: dns`. Health checks go through a site's load balancers, and pass if any machine responds. " +
				"A site is used again after `threshold` consecutive successful checks"},
	}, r.CheckParams(withoutDNS)...)
}

// checkRouting finds the active sites, and returns what is wrong with the route.
func (o *options) checkRouting(s *experiments.Scenario) (string, error) {
	if o.siteRoute != nil && o.siteRoute.byDNS && o.balancer == inCaller {
		return "route", errors.New("DNS points to the load balancers of a site, but with `balancer: caller` there are none")
	}
	o.active = nil
	for name := range strings.FieldsFuncSeq(o.prefer, func(r rune) bool { return r == '+' || r == ' ' }) {
		sites := sitesNamed(s, name)
		if o.machinesAt(sites) == 0 {
			return "prefer", mistake.Unknownf(name, "%q is not a site at which the service has a machine", name)
		}
		o.active = append(o.active, sites...)
	}
	o.regions = slices.DeleteFunc(slices.Clone(s.Zones), func(group experiments.Zone) bool {
		differs := func(site string) bool { return o.isPassive(site) != o.isPassive(group.Sites[0]) }
		return o.machinesAt(group.Sites) == o.Machines() || slices.ContainsFunc(group.Sites, differs)
	})
	return "", nil
}

func (o *options) machinesAt(sites []string) (machines int64) {
	for _, site := range o.Replicas {
		if slices.Contains(sites, site.Name) {
			machines += site.Machines
		}
	}
	return machines
}

// regionOf returns the name of what fails over as one: the site's group, or else the site. A group
// does not count if it has all machines, or if only a part of it is active.
func (o *options) regionOf(site string) string {
	for _, group := range o.regions {
		if slices.Contains(group.Sites, site) {
			return group.Name
		}
	}
	return site
}

// sitesNamed returns the sites of a group, or else the name itself.
func sitesNamed(s *experiments.Scenario, name string) []string {
	for _, zone := range s.Zones {
		if zone.Name == name {
			return zone.Sites
		}
	}
	return []string{name}
}

// hasSeveralFronts tells whether more than one site has a balancer.
func (o *options) hasSeveralFronts() bool { return len(o.Balancers()) > 1 }

func (o *options) usesDNS() bool {
	return o.siteRoute != nil && o.siteRoute.byDNS && o.hasSeveralFronts()
}

func (o *options) isPassive(site string) bool {
	return o.active != nil && !slices.Contains(o.active, site)
}

func (o *options) hasPassiveSite() bool {
	if o.active == nil || o.balancerSite != "" {
		return false
	}
	return slices.ContainsFunc(o.room(), func(site experiments.Site) bool { return site.Machines > 0 && o.isPassive(site.Name) })
}

// fewestServing returns how many machines have all requests among them, before or after a failover.
func (o *options) fewestServing() int64 {
	active := o.machinesAt(o.active)
	if !o.hasPassiveSite() || o.reach == allSites || active == o.Machines() {
		return o.Machines()
	}
	return min(active, o.Machines()-active)
}

// rank orders the sites for a caller, the least first: active before passive, and then by distance.
func (f *farm) rank(caller, site string) time.Duration {
	const beyondAnyLink = 365 * param.Day
	rank := time.Duration(-1) // even if all links are alike
	if site != caller {
		rank = f.world.Scenario.Topology.MeanLatency(caller, site)
	}
	if f.options.isPassive(site) {
		rank += beyondAnyLink
	}
	return rank
}
