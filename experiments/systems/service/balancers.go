package service

import (
	"cmp"
	"fmt"
	"slices"

	"nines/experiments"
	"nines/nodes"
	"nines/nodes/ask"
	"nines/nodes/routing/balancer"
	"nines/nodes/service"
	"nines/sim/dist"
)

// The words for where the balancing is done. A site with such a name wins.
const (
	atEachSite = "each-site"
	inCaller   = "caller"
)

// Balancers returns the sites that have a load balancer of the service.
func (o *options) Balancers() (sites []experiments.Site) {
	count := max(1, o.balancersPerSite)
	switch {
	case o.balancerSite != "":
		return []experiments.Site{{Name: o.balancerSite, Machines: count}}
	case o.balancer == inCaller, o.Machines() < 2 && !o.deployed() && o.forward == nil:
		return nil
	}
	for _, site := range o.room() {
		if site.Machines > 0 {
			sites = append(sites, experiments.Site{Name: site.Name, Machines: count})
		}
	}
	return sites
}

// Balanced tells whether load balancers stand in front of the machines.
func (o *options) Balanced() bool { return len(o.Balancers()) > 0 }

// DefaultBalancers tells whether there are balancers that the scenario has not placed.
func (f *farm) DefaultBalancers() bool {
	o := f.options
	return o.Balanced() && o.balancer == "" && o.balancerSite == "" && o.balancersPerSite == 0
}

// RoutesToDead tells whether a machine is down and still in rotation, for lack of a health check.
// A deployment needs none, and it would not help if no machine is left.
func (f *farm) RoutesToDead() bool {
	isUp := func(id nodes.ID) bool { return f.world.Cluster.Node(id).Up() }
	if f.options.check != nil || f.options.deployed() || !slices.ContainsFunc(f.machines, isUp) {
		return false
	}
	return slices.ContainsFunc(f.machines, func(id nodes.ID) bool {
		isEjected := f.removed[id] != nil && f.removed[id].occurrence != nil
		usesIt := func(b *balancer.Balancer) bool { return !b.KeepsOut(id) }
		return !isUp(id) && !isEjected && slices.ContainsFunc(f.balancers(), usesIt)
	})
}

// addBalancers puts the balancers in front of the machines.
func (f *farm) addBalancers() (added []nodes.ID) {
	w := f.world
	for _, site := range f.options.Balancers() {
		targets := slices.DeleteFunc(slices.Clone(f.targets()), func(id nodes.ID) bool { return !f.options.reaches(site.Name, w.Cluster.Node(id).Site()) })
		for number := range site.Machines {
			name := f.name + "." + site.Name
			if number > 0 {
				name += fmt.Sprint(".", number+1)
			}
			added = append(added, w.AddBalancer(f.name, site.Name, nodes.Spec{Boot: func() nodes.Protocol {
				return balancer.New(f.balancing(name, targets))
			}}))
		}
	}
	return added
}

// balancing returns the options of a new incarnation of a balancer, which has forgotten whom
// the last one removed.
func (f *farm) balancing(name string, targets []nodes.ID) balancer.Options {
	o := f.options
	for _, machine := range targets {
		f.changed(name, machine, true)
	}
	settings := balancer.Options{Targets: targets, Policy: o.policy, Changed: func(machine nodes.ID, serving bool) { f.changed(name, machine, serving) }}
	if settings.Once = !o.redispatches(); f.cluster != nil {
		settings.Discovery = &balancer.Discovery{Directory: f.cluster.control, Listing: f.cluster.Listing(), Listed: func() { f.rotations++ }}
	}
	settings.Binds, settings.Connected = o.binds(), o.SeesHangUps() || o.Listener() != nil
	if o.eject != nil {
		settings.Eject, settings.Panic = o.eject.rules(), dist.Saturate(100*o.eject.panic)
	}
	if o.check != nil {
		settings.Check, settings.Panic = o.check.rules(), dist.Saturate(100*o.check.panic)
	}
	if o.forward != nil {
		settings.Forward, settings.Timeout = o.forward.rules(), cmp.Or(o.forward.timeout, o.forward.Deadline)
	}
	return settings
}

// needs returns the entrances of the systems without which no request succeeds.
func (f *farm) needs() (all [][]ask.Machine) {
	routes := f.options.routes()
	for i := range routes[0] {
		system := callee(&routes[0][i])
		if !slices.ContainsFunc(routes, func(r calls) bool { return !r.need(system) }) {
			all = append(all, f.world.Port(system).Machines)
		}
	}
	return all
}

// Port returns the entrances: the balancers, or the machines if there is none.
func (f *farm) Port() ask.Port {
	port := ask.Port{Machines: ask.Machines(f.world.Cluster, f.entrances), Codec: service.Codec{}, Binds: f.options.binds()}
	if !f.options.redispatches() || f.options.forward != nil {
		port.Codec = balancer.Gateway(port.Codec)
	}
	switch {
	case f.options.balancer == inCaller:
		port.Dialer = f.dial
	case f.dns != nil:
		port.Binds = true // to the balancer, even if that chooses a machine for each request
		port.Proxies = f.options.perRequest
		port.Dialer, port.Distance = f.dialName, f.world.Scenario.Topology.MeanLatency
	case len(f.entrances) > 1:
		port.Dialer, port.Distance = f.dialNearest, f.world.Scenario.Topology.MeanLatency
	}
	return port
}

// dial returns a client that balances in the caller. A machine has one balancer for all its
// calls of the service, as it has one sidecar.
func (f *farm) dial(env *nodes.Env, p ask.Port, h ask.Habits) ask.Client {
	var targets, reserve []nodes.ID
	for _, m := range p.Machines {
		if targets = append(targets, m.ID); f.options.inReserve(m.Site, h.Site) {
			reserve = append(reserve, m.ID)
		}
	}
	s := f.sidecars[env.ID()]
	if s.env != env {
		settings := f.balancing(env.Name(), targets)
		settings.Panicked = func(panics bool) { f.panicked(env.Name(), panics) }
		f.panicked(env.Name(), false)
		if slices.ContainsFunc(f.world.Systems, func(b experiments.Built) bool {
			other, ok := b.Instance.(*farm)
			return ok && other.options.eject != nil && other.sidecars[env.ID()].env == env
		}) {
			settings.Suffix = " from " + f.name
		}
		s = sidecar{env, balancer.New(settings)}
		s.Start(env)
		f.sidecars[env.ID()] = s
	}
	return s.Client(p.Codec, reserve)
}

// inReserve tells whether a caller that balances by itself uses a site only when others fail.
func (o *options) inReserve(site, caller string) bool {
	staysHome := o.reach == ownSite && !o.isPassive(caller)
	return o.isPassive(site) || staysHome && site != caller
}

// sidecar is the balancer in one incarnation of a caller.
type sidecar struct {
	env *nodes.Env
	*balancer.Balancer
}

// Exporters returns the machines and their balancers.
func (f *farm) Exporters() (machines, balancers []nodes.ID) {
	if f.options.Balanced() {
		balancers = f.entrances
	}
	if f.cluster != nil {
		return f.cluster.running(), balancers
	}
	return f.machines, balancers
}
