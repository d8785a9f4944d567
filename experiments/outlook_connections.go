package experiments

import (
	"nines/nodes"
	"nines/nodes/ask"
	"nines/sim"
)

// addressesOutlook is that of a pool whose connections keep their addresses. The load decides how many
// open while a name is out of date, and whether they ever become idle.
func (w *World) addressesOutlook(changed sim.Time, p *livePool, stale bool) Outlook {
	settled := w.Settled(changed, p.use.To)
	o := Outlook{Metered: w.Engine.Now() < settled}
	if stale {
		o.Until = settled.Add(max(p.MaxAge, p.Idle))
		o.Metered = o.Metered || p.Idle > 0 || p.MaxIdle > 0 || p.RejectReadOnly
	}
	return o
}

// tcpOutlook awaits the calls that a change has left to the timers of TCP. Calls that stall after
// the systems and their callers have reacted are part of the lasting state.
func (w *World) tcpOutlook(changed sim.Time) (o Outlook) {
	stalled := w.Cluster.StalledCalls()
	if stalled == nil {
		return o
	}
	var systems []string
	for _, built := range w.Systems {
		systems = append(systems, built.Name)
	}
	// A caller meets a change only with its next call, which may come after all systems have reacted.
	met := w.Settled(changed, systems...).Add(nodes.HandshakeLimit)
	for _, call := range stalled {
		if o.Cycle = max(o.Cycle, call.Repeats); call.Sent <= met {
			o.Until = max(o.Until, call.Until)
		}
	}
	return o
}

// orphansMayFill tells whether a server may lack room when the crashed clients are back. If not, it
// makes no difference when their connections end.
func (u *ServerUse) orphansMayFill() bool {
	const margin = 2 // they may open more than they had
	return u.Max > 0 && u.Open.level+margin*u.orphans >= u.Max
}

// StalePool names a pool that keeps connections to an outdated address until it restarts.
type StalePool struct {
	From, To string
	Writes   bool // it has carried one
}

// StalePool returns one, or the zero value.
func (w *World) StalePool() StalePool {
	for _, p := range w.wiring.pools {
		if state := p.State(); state.Stranded {
			return StalePool{p.use.From, p.use.To, state.Writes}
		}
	}
	return StalePool{}
}

// StalePool returns one that was left at the end of the run, or the zero value.
func (o *Observation) StalePool() StalePool { return o.stalePool }

// StickyPools returns those that a failover could leave stale.
func (w *World) StickyPools() (all []StalePool) {
	for _, p := range w.wiring.pools {
		if state := p.State(); state.Sticky {
			all = append(all, StalePool{p.use.From, p.use.To, state.Writes})
		}
	}
	return all
}

// RenewPools lets all pools forget their connections. Call it in an event.
func (w *World) RenewPools() {
	for _, p := range w.wiring.pools {
		p.Renew()
	}
}

// PinnedPools returns those whose connections keep the address of a store.
func (w *World) PinnedPools() (all []*ask.Pool) {
	for _, p := range w.wiring.pools {
		if p.State().Pinned {
			all = append(all, p.Pool)
		}
	}
	return all
}
