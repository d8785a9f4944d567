package primary

import (
	"time"

	"nines/experiments"
	"nines/experiments/param"
	"nines/experiments/systems/internal/shared"
	"nines/nodes"
	"nines/nodes/ask"
	"nines/nodes/routing/balancer"
	"nines/nodes/routing/dns"
	"nines/sim"
)

// route is how clients find the primary.
type route struct {
	shared.Route
	kind, by string
	manual   bool // the store has no fail-over
}

func (r *route) Params() []param.Param {
	return append([]param.Param{
		{Name: "kind", Label: "routing", Value: param.Word(&r.kind, "direct", "dns", "balancer", "driver"), Default: "direct",
			Doc: "how requests reach the primary; `direct`: clients contact any machine, and standbys redirect them to the primary; " +
				"`dns`: clients look up the primary's address and cache it; `balancer`: clients call a load balancer, which forwards to the primary; " +
				"`driver`: like `direct`, but all users of a workload share their knowledge of which machine is the primary, like the threads of one " +
				"application"},
		r.TTLParam(r.withoutChanges),
		{Name: "by", Label: "DNS update trigger", Value: param.Word(&r.by, "primary", "checks"), Default: "primary", Idle: r.withoutDNS, Doc: "with `kind: dns`; what updates the DNS " +
			"record; `primary`: the new primary, when it is promoted; `checks`: health checks"},
	}, r.CheckParams(r.withoutChecks)...)
}

func (o *options) reconnectParam() param.Param {
	p := o.reconnect.Param()
	p.Doc += ". With `route: dns` or `balancer`, a refused request always fails at once"
	p.Idle = param.Unless(func() bool { return o.route.kind != "dns" && o.route.kind != "balancer" }, "the route gives clients only one address, so "+
		"a refused request fails at once")
	return p
}

// givesUp lets clients wait for the first election, because the start of a run is no outage.
func (s *store) givesUp() func(time.Duration) bool {
	limited := s.parameters.reconnect.GivesUp()
	if limited == nil {
		return nil
	}
	return func(waited time.Duration) bool {
		return len(s.reigns) > 0 && s.World.Engine.Now().Sub(s.reigns[0].From) > time.Second && limited(waited)
	}
}

// routed is a store whose clients are told whom to ask.
type routed struct {
	*store
	resolver ask.Resolver
}

// Port leaves it to the resolver whom to ask.
func (s routed) Port() ask.Port {
	port := s.store.Port()
	port.Resolver = s.resolver
	return port
}

// lead adds what leads clients to the primary. Machines that do are at no site, so that
// no cut between sites keeps clients from them. A balancer is on the side of the store
// if that is cut off as a whole.
func (s *store) lead(r *route) experiments.Instance {
	switch r.kind {
	case "balancer":
		first := []nodes.ID{s.promoted}
		id := s.World.Cluster.Add(nodes.Spec{Name: s.name + ".balancer", Site: experiments.Internet, Boot: func() nodes.Protocol {
			return balancer.New(balancer.Options{
				Targets: s.All, Serving: first, Binds: s.parameters.bindsConnections(), Changed: func(nodes.ID, bool) { s.reroute() },
				Check: balancer.Check{Interval: r.Interval, Timeout: r.Timeout, Fall: r.Threshold},
			})
		}}).ID()
		s.World.Front(id)
		return routed{s, always(id)}
	case "dns":
		s.record = dns.NewRecord(s.promoted, s.World.Engine.Now)
		s.renames = r.by == "primary"
		if !s.renames {
			r.AddChecker(s.World, s.name, dns.Check{Record: s.record, Targets: s.All, Changed: func(nodes.ID) { s.reroute() }})
		}
		return routed{s, r.Caches(s.World, s.name, s.record)}
	}
	return s
}

// always is whom clients ask of whom there is only one.
type always nodes.ID

// Resolve returns it.
func (a always) Resolve(uint64, sim.Time) nodes.ID { return nodes.ID(a) }
