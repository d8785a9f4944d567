package service

import (
	"slices"
	"time"

	"nines/experiments"
	"nines/nodes"
	"nines/nodes/ask"
	"nines/nodes/operations/deployment"
	"nines/nodes/service"
	"nines/sim"
)

// cluster is the machines of a deployed service, and their controller.
type cluster struct {
	*deployment.Controller
	farm             *farm
	control          nodes.ID
	hosts            []*host // the members first
	seats            []int   // for each member, the host that stands for it
	counts           []count
	reaction, notice time.Duration
	probes           uint64 // deep ones so far
}

// count is a census from an instant on.
type count struct {
	at sim.Time
	deployment.Census
}

// deploy adds the machines with their kubelets, and the controller.
func (f *farm) deploy(settings service.Options) {
	w, o, d := f.world, f.options, f.options.deployment()
	c, plan := &cluster{farm: f}, d.settings()
	// The controller starts first, because kubelets and balancers begin with what it knows.
	c.control = w.Cluster.Add(nodes.Spec{Name: f.name + ".controller", Site: experiments.Internet, Boot: func() nodes.Protocol { return c.Controller }}).ID()
	w.Arbiter(c.control)
	for _, at := range f.planSlots(&plan) {
		host := c.addHost(at, settings, d.shutdown)
		plan.Hosts = append(plan.Hosts, host)
	}
	for i, h := range c.hosts[:o.Machines()] {
		f.machines, c.seats = append(f.machines, h.node.ID()), append(c.seats, i)
	}
	plan.Replicas, plan.Autoscale, plan.Request, plan.Changed = o.Machines(), o.autoscale.settings(settings.CPU()), c.probe, c.changed
	c.Controller, c.reaction, c.notice, f.cluster = deployment.New(plan), plan.Reaction(), plan.Notice(), c
	c.runHeldPods()
}

func (c *cluster) addHost(at slot, settings service.Options, shutdown deployment.Shutdown) deployment.Host {
	w, h, number := c.farm.world, new(host), len(c.hosts)
	spec := nodes.Spec{CPU: settings.CPU(), Boot: func() nodes.Protocol {
		return deployment.Contain(service.New(versioned(settings, h.version)), shutdown, h.Crashed)
	}}
	if at.node != nil {
		spec.Host, spec.CPU.Reserved = at.node.host, true
	}
	id := w.AddMachine(c.farm.name, at.site, spec)
	h.node = w.Cluster.Node(id)
	h.agent = w.Cluster.Node(w.AddMachine(c.farm.name+".kubelet", at.site, nodes.Spec{
		Host: h.node, CPU: nodes.CPU{Handling: nodes.NoHandling}, Boot: func() nodes.Protocol { return c.Kubelet(number, h) },
	}))
	machine := w.Machine(id)
	h.start, h.kill = machine.Supervise()
	h.slow = machine.Slow
	machine.Host(h)
	if at.node != nil {
		h.slow = machine.SlowProcess
		at.node.host = h.node.Host() // a machine of the service's own begins with its first slot
		w.ShareNode(at.node.host.ID())
	}
	c.hosts = append(c.hosts, h)
	return deployment.Host{Pod: id, Kubelet: h.agent.ID(), Site: at.site, Node: int64(at.index)}
}

// versioned adds the errors of a version to those of the service.
func versioned(o service.Options, v deployment.Version) service.Options {
	if v.Errors == 0 {
		return o
	}
	add := func(share *float64) { *share = min(1, *share+float64(v.Errors*(1-*share))) }
	add(&o.Errors)
	o.Endpoints = slices.Clone(o.Endpoints)
	for i := range o.Endpoints {
		add(&o.Endpoints[i].Errors)
	}
	return o
}

// probe returns the request of a deep probe. Its identity and its user are far from those of any load.
func (c *cluster) probe(timeout time.Duration) nodes.Message {
	w := c.farm.world
	verb, endpoint := c.farm.options.reading(w.Scenario)
	place := uint64(slices.IndexFunc(w.Systems, func(b experiments.Built) bool { return b.Name == c.farm.name }))
	c.probes++
	number := c.probes*uint64(len(w.Systems)) + place
	id := ask.ID(1<<39 + number*max(w.Spacing(), w.Ways(c.farm.name)))
	return ask.Request{Operation: ask.Operation{ID: id, Verb: verb, Endpoint: endpoint, Client: 1<<31 + number}, Remaining: timeout}
}

func (c *cluster) changed(n deployment.Census) {
	c.counts = append(c.counts, count{c.farm.world.Engine.Now(), n})
	c.farm.world.NoteTransition()
	c.farm.noteUnplaced(n)
	c.farm.noteOvercommitted()
	c.reseat()
}

// reseat lets a pod that no member stands for take the seat of one that is gone.
func (c *cluster) reseat() {
	for _, sameSite := range []bool{true, false} {
		for member, seat := range c.seats {
			for i := 0; i < len(c.hosts) && !c.Holds(seat); i++ {
				if c.Holds(i) && !slices.Contains(c.seats, i) && (!sameSite || c.hosts[i].node.Site() == c.hosts[member].node.Site()) {
					seat, c.seats[member] = i, i
				}
			}
		}
	}
}

// running returns the machines of the pods that are not terminating.
func (c *cluster) running() (all []nodes.ID) {
	for i, h := range c.hosts {
		if c.Holds(i) {
			all = append(all, h.node.ID())
		}
	}
	return all
}

// outlook awaits the timers of controller and kubelets, and then what the probes make of them.
func (c *cluster) outlook(changed sim.Time) experiments.Outlook {
	w := c.farm.world
	now, o := w.Engine.Now(), experiments.Outlook{Until: changed}
	if d := c.farm.options.deployment(); len(c.counts) == 0 || now == changed { // the slowest reaction to any fault
		return experiments.Outlook{Until: changed.Add(c.reaction + d.NodeGrace + c.awaitedToleration()), Metered: c.FollowsLoad()}
	}
	prospects, round, passing := []deployment.Prospect{c.ProspectWith(c.awaitedToleration())}, time.Duration(0), true
	for i, h := range c.hosts {
		if c.Dormant(i) {
			continue
		}
		if k := h.kubelet(); k != nil {
			d, passes := k.Passing()
			prospects, round, passing = append(prospects, k.Prospect()), max(round, d), passing && passes
		}
	}
	for _, p := range prospects {
		o = o.Join(experiments.Outlook{Short: p.Short, Metered: p.Metered, Counting: p.Counting, Cycle: max(p.Looping, p.Wavering)})
		const regularAfter = 4 // rounds of a crash loop that serves, so that a run can also afford to sample some
		o.Counting = o.Counting || p.Metered && now < changed.Add(regularAfter*p.Looping)
		// A noisy load keeps an autoscaler busy for ever. That is its steady state after one window.
		if c.FollowsLoad() {
			o.Counting = o.Counting || p.Wavering > 0 && now < changed.Add(p.Wavering+c.reaction)
		} else {
			o.Until = max(o.Until, changed.Add(p.Wavering))
		}
		if p.Growing || p.Within > 0 && p.Looping == 0 {
			o.Until = max(o.Until, now.Add(p.Within))
		}
	}
	if last := c.counts[len(c.counts)-1].at; o.Cycle == 0 {
		o.Until = max(o.Until, last)
	}
	below := w.Settled(changed, w.Scenario.System(c.farm.name).Uses()...)
	// Probes may fail for a good reason while pods come and go, or the systems below react.
	quietFor := now.Sub(max(below, c.counts[len(c.counts)-1].at))
	o.Erratic = slices.ContainsFunc(prospects, func(p deployment.Prospect) bool {
		regular := p.Looping > 0 && !p.Growing
		return !regular && p.NearMiss > 0 && p.NearMiss < quietFor
	})
	if passing && !c.farm.Autoscales() && o == (experiments.Outlook{Until: changed}) { // the change has not touched the cluster so far
		return experiments.Outlook{Until: max(below.Add(round), changed.Add(c.notice))}
	}
	o.Until = max(o.Until, below).Add(c.reaction)
	return o
}

// awaitedToleration is 0 if it is too long for whoever watches the world.
func (c *cluster) awaitedToleration() time.Duration {
	if toleration := c.farm.options.deployment().Toleration; c.farm.world.AwaitsEviction(toleration) {
		return toleration
	}
	return 0
}

// targets returns all machines that can ever get a request.
func (f *farm) targets() []nodes.ID { return slices.Concat(f.machines, f.Spares()) }

// Spares implements experiments.Elastic.
func (f *farm) Spares() (all []nodes.ID) {
	if f.cluster != nil {
		for _, h := range f.cluster.hosts[len(f.machines):] {
			all = append(all, h.node.ID())
		}
	}
	return all
}

// Holder implements experiments.Elastic.
func (f *farm) Holder(member nodes.ID) nodes.ID {
	if f.cluster == nil {
		return member
	}
	return f.cluster.hosts[f.cluster.seats[slices.Index(f.machines, member)]].node.ID()
}

// Drifts implements experiments.Drifting.
func (f *farm) Drifts() bool {
	return f.cluster != nil && !f.options.sharesNodes() && slices.ContainsFunc(f.cluster.hosts, func(h *host) bool { return h.node.Site() != f.cluster.hosts[0].node.Site() })
}

// Rehearse implements experiments.Drifting.
func (f *farm) Rehearse(machines []nodes.ID, silent time.Duration) {
	c, d := f.cluster, f.options.deployment()
	if silent > 0 && silent < d.NodeGrace+d.Toleration {
		return
	}
	c.Controller.Rehearse(machines, silent > 0)
	c.runHeldPods()
}

// runHeldPods lets a process run on exactly those hosts that have a pod, before the world begins.
func (c *cluster) runHeldPods() {
	c.reseat()
	for i, h := range c.hosts {
		if !c.Holds(i) {
			h.Kill()
		} else if !h.node.Up() {
			h.start()
		}
	}
}
