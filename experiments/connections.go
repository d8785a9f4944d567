package experiments

import (
	"slices"
	"time"

	"nines/experiments/param"
	"nines/nodes"
	"nines/nodes/ask"
	"nines/sim"
	"nines/sim/words"
)

// connections are the limits of each machine of a system.
type connections struct {
	nodes.Listener
	queried bool
}

func (c *connections) Params() []param.Param {
	return []param.Param{
		{Name: "max", Label: "connection limit", Value: param.Int(&c.Max, 1, 1_000_000),
			Doc: "the most connections that a machine accepts, including idle ones, like PostgreSQL's max_connections; further connections " +
				"are refused. A request without a pool holds its own connection until the response; default: no limit"},
		{Name: "active", Label: "active query limit", Value: param.Int(&c.Active, 1, 1_000_000), Idle: param.Unless(func() bool { return c.queried }, "no call to the system sets `query`"),
			Doc: "stores only: the most queries that a machine runs at the same time, such as one per core; further " +
				"queries wait. The call policy `query` sets how long a query takes; default: no limit"},
		{Name: "keepalive", Label: "dead connection timeout", Value: param.Duration(&c.Keepalive, 0, param.Day),
			Doc: "how long the connections of a crashed client machine still count towards the limit. Linux keeps them for more than " +
				"2h unless configured otherwise. The connections of a killed process close at once; default: 0s"},
	}
}

// ConnectionsParam returns the key that limits the connections of the machines. A kind that has it
// in its table can be called with a pool. Its clients must not be an ask.Conductor.
func (p *Placement) ConnectionsParam() param.Param {
	return param.Param{Name: "connections", Label: "connection limits", Value: param.MaybeGroup(&p.connections, "max"), Yields: true, Doc: "limits the connections of clients to each machine; default: no limit"}
}

// NoteQuery says that some call to the system has a query.
func (p *Placement) NoteQuery() {
	if p.connections != nil {
		p.connections.queried = true
	}
}

// Listener returns what the key connections says; nil if it is not set.
func (p *Placement) Listener() *nodes.Listener {
	if p.connections == nil {
		return nil
	}
	return &p.connections.Listener
}

// Pooling are the options of a system that has several calls, of which all to one system share a pool.
type Pooling interface {
	// Pool returns that of each machine for a system, or nil.
	Pool(system string) *ask.PoolOptions
}

// Serving are the options of a system whose machines answer every request.
type Serving interface {
	// SeesHangUps tells whether they want to know when a caller stops waiting.
	SeesHangUps() bool
}

// wiring is what a world knows of connections.
type wiring struct {
	pools    []*livePool // of machines that are up
	edges    []*PoolUse
	servers  []*ServerUse
	unpooled []string // systems that are also called without a pool
	watching bool
}

// PortFor is Port for the calls that a load or a system makes with some policies.
func (w *World) PortFor(from, to string, p ask.Policies) ask.Port {
	port, options, callee := w.Port(to), p.Pool, w.Scenario.System(to).Options
	serving, serves := callee.(Serving)
	if options == nil && p.Query == nil && callee.Places().connections == nil && !(serves && serving.SeesHangUps()) {
		return port
	}
	if w.listen(to, serves); options == nil {
		w.wiring.unpooled = words.Once(w.wiring.unpooled, to)
	}
	w.wiring.noteQuery(from, to, p.Query)
	port.Connect = func(env *nodes.Env) *ask.Pool {
		if options == nil {
			return nil
		}
		return w.pool(env, w.poolUse(from, to, *options, port.Binds))
	}
	return port
}

// pooled completes the policies of a machine by the pool that its other calls have for a system.
func (w *World) pooled(env *nodes.Env, to string, p ask.Policies) ask.Policies {
	if own := w.Scenario.System(w.places[env.ID()].system); own != nil {
		if pooling, ok := own.Options.(Pooling); ok {
			p.Pool = pooling.Pool(to)
		}
	}
	return p
}

// listen gives the machines of a system their limits, and counts their connections.
func (w *World) listen(system string, answers bool) {
	if slices.ContainsFunc(w.wiring.servers, func(u *ServerUse) bool { return u.System == system }) {
		return
	}
	var l nodes.Listener
	if set := w.Scenario.System(system).Options.Places().Listener(); set != nil {
		l = *set
	}
	for id := range nodes.ID(w.Network.Endpoints()) {
		if w.places[id].system != system {
			continue
		}
		u := &ServerUse{System: system, Machine: w.MachineName(id), Max: l.Max, Active: l.Active, keepalive: l.Keepalive, id: id}
		u.Open.gather(w.gathering, OpenTally(system))
		u.Busy.gather(w.gathering, "")
		u.Running.gather(w.gathering, "")
		l.Answers, l.Counted = answers, func(what nodes.Usage, by int64) { u.count(w.Engine.Now(), what, by) }
		w.Cluster.Node(id).Listen(l)
		w.wiring.servers = append(w.wiring.servers, u)
	}
}

// livePool is the pool of one incarnation. It observes it.
type livePool struct {
	*ask.Pool
	use     *PoolUse
	machine nodes.ID
	engine  *sim.Engine
	busy    int64
}

func (p *livePool) Now() sim.Time         { return p.engine.Now() }
func (p *livePool) Waited(since sim.Time) { p.use.wait(since, p.Now(), false) }

func (p *livePool) Used(by int64) {
	p.busy += by
	p.use.busiest = max(p.use.busiest, p.busy)
	p.use.Busy.add(p.Now(), by)
}

// close ends the books of a pool, because its machine has crashed or the run is over.
func (p *livePool) close(runOver bool) {
	for _, since := range p.State().Waiting {
		p.use.wait(since, p.Now(), runOver)
	}
	p.Used(-p.busy)
	p.use.Pools.add(p.Now(), -1)
}

func (w *World) pool(env *nodes.Env, use *PoolUse) *ask.Pool {
	c := &w.wiring
	if i := slices.IndexFunc(c.pools, func(p *livePool) bool { return p.use == use && p.machine == env.ID() }); i >= 0 {
		return c.pools[i].Pool
	}
	if !c.watching {
		c.watching = true
		w.Cluster.Watch(c.watch)
		w.Engine.AddKeeper(c)
	}
	p, options := &livePool{use: use, machine: env.ID(), engine: w.Engine}, use.Options
	options.Aged = p.Now() == sim.Start // or all connections would expire in step with the faults
	p.Pool, c.pools = ask.NewPool(env, options, p), append(c.pools, p)
	use.Pools.add(p.Now(), 1)
	return p.Pool
}

func (c *wiring) watch(i nodes.Incident) {
	if i.What != nodes.Crashed {
		return
	}
	c.pools = slices.DeleteFunc(c.pools, func(p *livePool) bool {
		if p.machine == i.Node.ID() {
			p.close(false)
		}
		return p.machine == i.Node.ID()
	})
}

// KeptCauses implements sim.Keeper.
func (c *wiring) KeptCauses(keep func(sim.Cause)) {
	for _, p := range c.pools {
		p.KeptCauses(keep)
	}
}

// close ends the books when the run is over.
func (c *wiring) close(o *Observation) {
	for _, p := range c.pools {
		p.close(true)
	}
	for _, u := range c.servers {
		for _, g := range []*Gauge{&u.Open, &u.Busy, &u.Running} {
			g.add(o.End, -g.level)
		}
	}
	c.pools, o.Pools, o.Servers = nil, c.edges, c.servers
}

// HalfOpenFact is 1 for a system that has a call on a half-open connection at the end of the run.
const HalfOpenFact = "half-open"

func (w *World) noteHalfOpen() {
	for _, caller := range w.Cluster.HalfOpen() {
		w.NoteFact(w.places[caller].system, HalfOpenFact, 1)
	}
}

// connectionsOutlook awaits the timers of connections where they can change who is served: if a
// connection decides on the machine, or a server has no room.
func (w *World) connectionsOutlook(changed sim.Time) (o Outlook) {
	now := w.Engine.Now()
	for _, u := range w.wiring.servers {
		o = o.Join(Outlook{Waiting: u.waiting, Queued: u.waiting + u.Running.level, Metered: w.refusedSince(u.System, now.Add(-5*time.Second))})
		if u.orphans > 0 && (u.orphansMayFill() || w.refusedSince(u.System, changed)) {
			o.Until = max(o.Until, u.orphaned.Add(u.keepalive))
		}
	}
	for _, p := range w.wiring.pools {
		state := p.State()
		o.Waiting, o.Queued = o.Waiting+int64(len(state.Waiting)), o.Queued+int64(len(state.Waiting))
		o.Until = max(o.Until, changed.Add(p.Connect+p.Wait*time.Duration(min(1, len(state.Waiting)))))
		if state.Silence > 0 {
			o.Until = max(o.Until, now.Add(max(state.SilenceLeft, time.Second)))
		}
		if state.Pinned {
			o = o.Join(w.addressesOutlook(changed, p, state.Stale))
		}
	}
	for _, use := range w.wiring.edges {
		full := w.refusedSince(use.To, changed)
		renewal := use.Options.MaxAge
		if full {
			renewal = max(renewal, use.Options.Idle)
		}
		if renewal > 0 && (full || use.Bound) {
			o.Until = max(o.Until, w.Settled(changed, use.To).Add(renewal))
		}
	}
	return o.Join(w.queriesOutlook(changed)).Join(w.tcpOutlook(changed))
}

// refusedSince tells whether a system has had too many connections at an instant or later.
func (w *World) refusedSince(system string, from sim.Time) bool {
	latest := w.bouts[bout{system, nodes.TooManyConnections}]
	return latest != nil && latest.To >= from
}
