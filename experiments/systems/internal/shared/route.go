package shared

import (
	"time"

	"nines/experiments"
	"nines/experiments/internal/verdicts/caveat"
	"nines/experiments/param"
	"nines/nodes"
	"nines/nodes/routing/dns"
	"nines/sim"
)

// Reroute is the event of a change in a Route.
var Reroute = &nodes.Event{Name: "reroute", Noun: "route change", Doc: "DNS or the load balancer now routes requests to another machine"}

// Route is how soon clients are led away from an address that has failed.
type Route struct {
	TTL, Interval, Timeout time.Duration
	Threshold              int64
}

// TTLParam returns the key ttl. idle is its param.Param.Idle.
func (r *Route) TTLParam(idle func() string) param.Param {
	return param.Param{Name: "ttl", Label: "DNS TTL", Value: param.Duration(&r.TTL, 0, param.Day), Default: "60s", Idle: idle,
		Doc: "with DNS routing; how long a client caches the address. The clients' caches expire at different times"}
}

// CheckParams returns the keys of the health checks.
func (r *Route) CheckParams(idle func() string) []param.Param {
	return []param.Param{
		{Name: "interval", Label: "routing check interval", Value: param.Duration(&r.Interval, time.Millisecond, param.Day), Default: "10s", Idle: idle, Doc: "time between two health checks of a machine; Route 53 has 30s by default, or 10s as an option"},
		{Name: "timeout", Label: "routing check timeout", Value: param.Duration(&r.Timeout, time.Millisecond, param.Day), Default: "1s", Idle: idle, Doc: "time after which a health check fails"},
		{Name: "threshold", Label: "failed routing checks", Value: param.Int(&r.Threshold, 1, 1000), Default: "3", Idle: idle, Doc: "how many consecutive health checks must fail " +
			"before a machine is marked as down"},
	}
}

// ChecksLast returns the longest time until so many further health checks have ended.
func (r *Route) ChecksLast(checks int64) time.Duration {
	return time.Duration(checks)*r.Interval + r.Timeout
}

// AddChecker adds the health checker of a system's name, with the route's times. It is at no site,
// so that no cut between sites blinds it.
func (r *Route) AddChecker(w *experiments.World, system string, check dns.Check) *nodes.Node {
	check.Interval, check.Timeout, check.Fall = r.Interval, r.Timeout, r.Threshold
	changed := check.Changed
	check.Changed = func(address nodes.ID) {
		w.NoteFact(system, caveat.CheckedRerouteFact, 1)
		changed(address)
	}
	return w.Cluster.Add(nodes.Spec{Name: system + ".checker", Site: experiments.Internet, Boot: func() nodes.Protocol { return dns.NewChecker(check) }})
}

// Caches returns those of the clients of a system's name. Without a record they know only their age.
func (r *Route) Caches(w *experiments.World, system string, record *dns.Record) dns.Caches {
	return dns.Caches{Record: record, TTL: r.TTL, Phases: w.Engine.Key("dns.phase", sim.HashString(system))}
}
