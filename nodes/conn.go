package nodes

import (
	"time"

	"nines/sim"
)

// Conn is a connection that calls can share. It opens with its first call. The two ends share one
// value, so each learns at once when the other closes it: no message is simulated for that.
type Conn struct {
	to     ID
	client *Env
	place  int  // among the connections of the client
	single bool // it closes when its only call has ended
	closed bool // by the client

	aborted   bool          // by TCP, or by the server
	keepalive time.Duration // after which the client's probes give up a silent machine; 0: it sends none

	server *server // that has accepted it; nil: none has yet
	held   int64   // calls on which the server still works
	open   bool    // it counts towards the server's limit

	onward  *Conn  // of a proxy that has bound it to a machine
	unbound func() // tells that proxy
}

// Dial returns a connection to another node.
func (env *Env) Dial(to ID) *Conn {
	c := &Conn{to: to, client: env, place: len(env.conns)}
	env.conns = append(env.conns, c)
	return c
}

// To returns the node that was dialled.
func (c *Conn) To() ID { return c.to }

// Broken tells whether the process at the other end is known to be gone. A machine that is off
// says nothing until it is back, so only a limit of TCP shows that sooner.
func (c *Conn) Broken() bool {
	if c.aborted || c.server == nil {
		return c.aborted
	}
	env := c.server.env
	wasReset := !env.live && (env.node.refuses || env.node.Up())
	probedInVain := c.keepalive > 0 && env.vanished != 0 && env.node.cluster.engine.Now().Sub(env.vanished) >= c.keepalive
	return wasReset || probedInVain || c.onward != nil && c.onward.Broken()
}

// Acknowledged tells whether the machine at the far end acknowledges what is sent now. That of a
// paused process does.
func (c *Conn) Acknowledged() bool {
	return c.client.reaches(c.to) && (c.onward == nil || c.onward.Acknowledged())
}

// CloseConns closes the connections that the process has accepted, and refuses new lasting ones for
// some time, as a server does that restarts. Calls that are under way go on.
func (env *Env) CloseConns(refuse time.Duration) {
	if env.server == nil {
		return
	}
	env.server.listens = env.Monotonic().Add(refuse)
	env.server.dropOrphans(sim.Never)
	for _, n := range env.node.cluster.All() {
		if n.env == nil {
			continue
		}
		for _, c := range n.env.conns {
			if c.server == env.server {
				c.aborted = true
				c.review()
			}
		}
	}
}

// Close closes the connection. Its calls go on, and the server counts it until they are over.
func (c *Conn) Close() {
	if c.closed {
		return
	}
	if all := c.client.conns; c.client.live {
		last := all[len(all)-1]
		all[c.place], last.place, c.client.conns = last, c.place, all[:len(all)-1]
	}
	c.closed = true
	c.unbind()
	c.review()
}

func (c *Conn) unbind() {
	if onward := c.onward; onward != nil {
		c.onward = nil
		onward.Close()
		c.unbound()
	}
}

// review frees the place of a connection that nobody uses any more.
func (c *Conn) review() {
	if c.open && (c.closed || c.aborted) && c.held == 0 {
		c.open = false
		c.count(-1)
	}
}

func (c *Conn) count(by int64) {
	if c.server.count(OpenConns, by); c.single {
		c.server.count(SingleConns, by)
	}
}

// dropConns ends what a process that has stopped had of connections. If its machine is off,
// a server notices that only after its Keepalive.
func (env *Env) dropConns(off bool) {
	if off {
		env.vanish()
	}
	env.server.stop()
	for _, c := range env.conns {
		far := c
		if c.onward != nil {
			far = c.onward
		}
		s := far.server
		keepsAlive := s != nil && s.Keepalive != 0 && s.env.live
		if !off || !keepsAlive {
			c.Close()
			continue
		}
		s.keepOrphan(c)
	}
	env.conns = nil
}

// Listener says how a node takes the calls that come over a Conn. The zero value has no limits.
type Listener struct {
	Max       int64         // connections, idle ones included; further ones are refused. 0: no limit
	Active    int64         // queries that run at a time; further ones wait. 0: no limit
	Keepalive time.Duration // for which the connection of a machine that is off stays open

	// Answers tells that the protocol answers every call. A call then holds its connection until
	// that, even if the caller has hung up.
	Answers bool

	// Counted hears of each change of a Usage; it may be nil, and must not act on the world.
	Counted func(what Usage, by int64)
}

// Usage is a number that a listening node keeps.
type Usage uint8

// The numbers of a listening node.
const (
	OpenConns      Usage = iota // also idle ones
	BusyConns                   // that carry a call
	SingleConns                 // that are for one call only
	OrphanConns                 // whose client's machine is off
	RunningQueries              // at most Listener.Active
	WaitingQueries              // for one of these to end
	usages
)

// TooManyConnections is told by a node whose Listener refuses one.
var TooManyConnections = &Event{Name: "too-many-connections", Unit: "refused connections", Frequent: true, Doc: "connections were refused, because a machine had as many as it allows"}

// Listen sets the Listener of all incarnations. Call it before the first call arrives.
func (n *Node) Listen(l Listener) {
	c := &n.cluster.exchanges
	if c.listeners == nil {
		c.listeners = make(map[ID]Listener)
	}
	c.listeners[n.id] = l
}
