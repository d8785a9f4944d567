package service

import (
	"slices"
	"strings"
	"time"

	"nines/experiments"
	"nines/nodes"
	"nines/sim"
)

// drainedWith returns all processes on the machines of some.
func drainedWith(w *experiments.World, targets []nodes.ID) (all []nodes.ID) {
	for _, id := range targets {
		if slices.Contains(all, id) {
			continue
		}
		for _, n := range w.Cluster.Node(id).Tenants() {
			all = append(all, n.ID())
		}
	}
	return all
}

// evictGuests stops the systems without deploy on the drained nodes of a pool. They cannot move, like
// pods with a local volume, so each is down until its node is back or its end is called.
func evictGuests(w *experiments.World, drained []nodes.ID, takes time.Duration) (ends []func()) {
	for _, id := range drained {
		n := w.Cluster.Node(id)
		guest, _, _ := strings.Cut(n.Name(), ".")
		name, pool := poolOf(w.Scenario, n.Host().Name())
		if p := w.Scenario.System(guest); pool == nil || p == nil || p.On == "" || p.Scheduled() {
			continue
		}
		w.NoteFact(name, drainedGuests, 1)
		ends = append(ends, w.System(name).(*nodePool).stopGuest(w.Machine(id), takes))
	}
	return ends
}

func (p *nodePool) stopGuest(m *experiments.Machine, takes time.Duration) (end func()) {
	engine := p.World.Engine
	back := engine.Now().Add(takes)
	m.Kill()
	restart := engine.At(back, m.Restart)
	p.restarts = append(p.restarts, back)
	return func() {
		i := slices.Index(p.restarts, back)
		p.restarts = slices.Delete(p.restarts, i, i+1)
		if engine.Cancel(restart) {
			m.Restart()
		}
	}
}

// Outlook awaits the restarts of evicted guests. All other timers belong to the deployments. A restart
// also counts as an expiry, so that the other systems count their timers from then.
func (p *nodePool) Outlook(changed sim.Time) (o experiments.Outlook) {
	for _, at := range p.restarts {
		if at > changed {
			o = o.Join(experiments.Outlook{Until: at, ExpiresFrom: at, ExpiresTo: at})
		}
	}
	return o
}
