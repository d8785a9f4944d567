package nodes

import (
	"time"

	"nines/network"
	"nines/sim"
	"nines/sim/deque"
)

// server is what one incarnation has of the connections and exchanges that came to it.
type server struct {
	Listener
	env     *Env
	usage   [usages]int64
	held    map[uint64]*Exchange // by call
	waiting deque.Deque[waitingQuery]
	orphans deque.Deque[orphan] // that have no timer, the oldest first
	listens sim.Time            // for lasting connections from then on, by its monotonic clock
}

// orphan is a connection whose client's machine went off.
type orphan struct {
	*Conn
	until sim.Time // by the server's monotonic clock
}

// timedKeepaliveMax is the longest keep-alive that gets a timer. A longer one, such as that of Linux,
// ends with the next request after it. So it changes the events of a run only if the server fills up.
const timedKeepaliveMax = 2 * time.Hour

// keepOrphan counts a connection until the keep-alive shows that its client is gone.
func (v *server) keepOrphan(c *Conn) {
	if v.count(OrphanConns, 1); v.Keepalive > timedKeepaliveMax {
		v.orphans.Push(orphan{c, v.env.Monotonic().Add(v.Keepalive)})
	} else {
		v.env.After(v.Keepalive, func() { v.dropOrphan(c) })
	}
}

// dropOrphans closes those without a timer that are due at an instant.
func (v *server) dropOrphans(now sim.Time) {
	for v.orphans.Len() > 0 && v.orphans.First().until <= now {
		v.dropOrphan(v.orphans.Pop().Conn)
	}
}

func (v *server) dropOrphan(c *Conn) {
	v.count(OrphanConns, -1)
	c.Close()
}

type waitingQuery struct {
	*Exchange
	cause sim.Cause
}

// takeExchange takes a request if it belongs to an Exchange, and tells whether it does.
func (env *Env) takeExchange(p *network.Packet) bool {
	all := &env.node.cluster.exchanges
	x := all.travelling[p.Call]
	if x == nil {
		return false
	}
	delete(all.travelling, p.Call)
	if env.server == nil {
		env.server = &server{Listener: all.listeners[env.ID()], env: env, held: make(map[uint64]*Exchange)}
	}
	closed := !x.conn.single && (x.conn.aborted || env.Monotonic() < env.server.listens)
	if x.packet = *p; !closed && env.server.accept(x.conn) {
		env.server.take(x)
		return true
	}
	if x.stage, x.turnedAway = finished, !closed; x.turnedAway {
		env.Tell(TooManyConnections, 1)
	}
	Request{From: p.From, call: p.Call, cause: env.Cause()}.Reply(env, Refusal{})
	return true
}

// accept tells whether a connection is open, or there is room for it.
func (v *server) accept(c *Conn) bool {
	v.dropOrphans(v.env.Monotonic())
	if c.server == v && c.open {
		return true
	}
	if v.Max > 0 && v.usage[OpenConns] >= v.Max {
		return false
	}
	c.unbind() // of an earlier incarnation
	c.server, c.open, c.held = v, true, 0
	c.count(1)
	return true
}

func (v *server) take(x *Exchange) {
	x.server, v.held[x.call] = v, x
	if x.conn.held++; x.conn.held == 1 {
		v.count(BusyConns, 1)
	}
	if l := v.env.node.cluster.alarms.lingeringOf(x.call); l != nil {
		l.holder, l.until = v.env, sim.Never
	}
	leader, isLed := v.env.protocol.(interface{ Leader() bool })
	switch q := x.query; {
	case q.Time == 0, q.Leader && isLed && !leader.Leader():
		v.deliver(x)
	case q.Cancel && x.hungUp:
		v.finish(x)
	default:
		x.stage = queued
		v.waiting.Push(waitingQuery{x, v.env.Cause()})
		v.count(WaitingQueries, 1)
		v.run()
	}
}

// run begins the queries that have waited longest, as far as there is room.
func (v *server) run() {
	defer v.env.SetCause(v.env.Cause())
	for v.waiting.Len() > 0 && (v.Active == 0 || v.usage[RunningQueries] < v.Active) {
		w := v.waiting.Pop()
		v.count(WaitingQueries, -1)
		v.count(RunningQueries, 1)
		v.env.SetCause(w.cause)
		w.stage = running
		w.timer = v.env.After(v.env.Slowed(w.query.Time), func() {
			v.count(RunningQueries, -1)
			v.run()
			v.deliver(w.Exchange)
		})
	}
}

func (v *server) deliver(x *Exchange) {
	x.stage, v.env.packet = delivered, &x.packet
	v.env.took(x.call)
	v.env.protocol.Receive(v.env, x.packet.From, x.packet.Message)
	if v.env.packet = nil; x.hungUp {
		v.abandon(x)
	}
}

// abandon acts on a caller that has hung up.
func (v *server) abandon(x *Exchange) {
	switch {
	case x.stage == delivered && x.notify != nil:
		notify := x.notify
		x.notify = nil
		notify()
	case x.stage == delivered && !v.Answers:
		v.finish(x)
	case x.stage == queued && x.query.Cancel:
		v.waiting.Remove(func(w *waitingQuery) bool { return w.Exchange == x })
		v.count(WaitingQueries, -1)
		v.finish(x)
	case x.stage == running && x.query.Cancel:
		x.timer.Stop()
		v.count(RunningQueries, -1)
		v.finish(x)
		v.run()
	}
}

// finish forgets an exchange, which may be nil.
func (v *server) finish(x *Exchange) {
	if x == nil {
		return
	}
	delete(v.held, x.call)
	x.stage, x.notify = finished, nil
	if x.conn.held--; x.conn.held == 0 {
		v.count(BusyConns, -1)
	}
	x.conn.review()
}

func (v *server) count(what Usage, by int64) {
	if v.usage[what] += by; v.Counted != nil {
		v.Counted(what, by)
	}
}

// stop brings all numbers back to zero, and reports none after that.
func (v *server) stop() {
	if v == nil {
		return
	}
	for what := range usages {
		v.count(what, -v.usage[what])
	}
	v.Counted = nil
}
