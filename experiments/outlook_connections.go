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

// Pool is that of one machine, as it was when Pools returned it.
type Pool struct {
	*ask.Pool
	ask.PoolState
	Use *PoolUse
}

// Pools returns those of the machines that are up. Change one only in an event.
func (w *World) Pools() []Pool {
	all := make([]Pool, len(w.wiring.pools))
	for i, p := range w.wiring.pools {
		all[i] = Pool{p.Pool, p.State(), p.use}
	}
	return all
}

// StalePool names a pool that keeps connections to an outdated address until it restarts.
type StalePool struct {
	From, To string
	Writes   bool // it has carried one
}

// FirstStale returns the first such pool of some, or the zero value.
func FirstStale(pools []Pool) StalePool {
	for _, p := range pools {
		if p.Stranded {
			return StalePool{p.Use.From, p.Use.To, p.Writes}
		}
	}
	return StalePool{}
}

// StalePool returns one that was left at the end of the run, or the zero value.
func (o *Observation) StalePool() StalePool { return o.stalePool }
