package ask

import (
	"slices"

	"nines/nodes"
	"nines/sim"
)

// address is what a Resolver answered when a connection opened.
type address struct {
	machine nodes.ID
	link    *nodes.Conn // that was opened with it; nil: none was
}

// pinned is the Resolver of a client with a pool. A name is looked up only to open a connection, which
// then stays where it is.
type pinned struct {
	name    Resolver
	process uint64 // all users of a process share its cache of names
	asking  *lease // whose client is choosing a machine; nil: none is
}

// Resolve returns the address of the attempt's connection, if that is open.
func (p *pinned) Resolve(_ uint64, now sim.Time) nodes.ID {
	l := p.asking
	if l == nil {
		return p.lookUp(now)
	}
	if l.resolved = true; !l.conn.hasAddress() {
		l.conn.address = address{machine: p.lookUp(now)}
	}
	return l.conn.address.machine
}

func (p *pinned) lookUp(now sim.Time) nodes.ID { return p.name.Resolve(p.process, now) }

func (c *pooled) hasAddress() bool { return slices.Contains(c.links, c.address.link) }

// choose is Client.Next, with the address of the attempt's connection.
func (l *lease) choose(now sim.Time, heard Heard, m nodes.Message) Step {
	if l.pinned != nil {
		l.pinned.asking, l.resolved = l, false
		defer func() { l.pinned.asking = nil }()
	}
	return l.Next(now, &l.try.Attempt, heard, forClient(m))
}

// isStale tells whether a connection may lead elsewhere than a new one would.
func (p *Pool) isStale(c *pooled) bool {
	return c.hasAddress() && (c.readOnly || c.address.machine != p.pinned.lookUp(p.env.Monotonic()))
}

// isStranded tells whether a stale connection is in order, so that nothing makes it close.
func (p *Pool) isStranded(c *pooled) bool {
	return p.isStale(c) && !c.address.link.Broken()
}
