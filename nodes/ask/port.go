package ask

import (
	"slices"
	"time"

	"nines/nodes"
)

// Port is what a system offers to whoever asks it for something.
type Port struct {
	Name     string    // of the system; it addresses the choices of its clients
	Machines []Machine // that may be asked
	Codec    Codec     // how they are spoken to
	Resolver Resolver  // says whom clients ask; nil: they choose

	// Alike tells that any machine may do what another one has refused, or has left
	// unanswered. Otherwise a refusal is the answer of the whole system.
	Alike bool

	// Led tells that one machine serves at a time, and others refuse. Whoever has found it
	// stays with it, wherever it is. A refusal may name it; see Hint.
	Led bool

	// First is the machine that a new client of a Led system asks first. Without it, each session draws one.
	First Hint

	// ReadAny tells of a Led system that all machines answer what changes nothing. So a
	// client asks two: the leader, and for the rest the one that it prefers.
	ReadAny bool

	// Relayed tells that any machine serves, but gets its answers from a leader. A client stays
	// with a slow machine that answers, as it does with the leader of a Led system.
	Relayed bool

	// Spread tells that each key belongs to one machine, the same for all who ask.
	// Another one takes over only while that one is down: what it answers is the
	// answer of the whole system, even that it cannot.
	Spread bool

	// Ring tells of a Spread system that all clients turn to the same machine in the place of
	// one that is down: the next one. Otherwise each draws its own.
	Ring bool

	// GivesUp tells whether an attempt ends that all machines have refused, after it has waited so
	// long between its rounds of them. nil: it goes on until its time is over.
	GivesUp func(waited time.Duration) bool

	// Dialer makes the clients of a system that has its own way to choose a machine. It gets
	// the port with the machines that the client may ask. nil: the fields above say how.
	Dialer func(*nodes.Env, Port, Habits) Client

	// Distance is set for a Spread system in which each site has all keys. A client spreads
	// them over the nearest machines, and turns to the next nearest if these fail.
	Distance func(from, to string) time.Duration

	// Connect makes requests go over connections, which the machines can count and see closed.
	// It returns the pool of a calling machine, or nil if each request has a connection of its
	// own. A Conductor waits for the pool, but makes its own calls.
	Connect func(*nodes.Env) *Pool

	// Binds tells that a connection of a pool is balanced only when it opens.
	Binds bool

	// Proxies tells that the machines are HTTP proxies. They keep a connection open when they
	// answer that no backend has.
	Proxies bool

	// Follows tells that each request of a pool goes where the Resolver says. Otherwise a connection
	// keeps the answer that it was opened with.
	Follows bool
}

// Machine is one that may be asked.
type Machine struct {
	ID   nodes.ID
	Site string
}

// Machines returns nodes of a cluster as those that may be asked.
func Machines(c *nodes.Cluster, ids []nodes.ID) (machines []Machine) {
	for _, id := range ids {
		machines = append(machines, Machine{id, c.Node(id).Site()})
	}
	return machines
}

// At returns the port with the machines of one site alone.
func (p Port) At(site string) Port {
	return p.Only(func(m Machine) bool { return m.Site == site })
}

// Only returns the port with some of its machines.
func (p Port) Only(wanted func(Machine) bool) Port {
	p.Machines = slices.DeleteFunc(slices.Clone(p.Machines), func(m Machine) bool { return !wanted(m) })
	return p
}

// Habits are those of whoever asks.
type Habits struct {
	Site     string        // where it is: a machine there is asked first
	Sessions int64         // users, each of whom keeps to one machine; 0 is 1
	Stays    bool          // asks no second machine, unless the first names it as the leader
	Patience time.Duration // for one machine, if another may be asked after it; 0: a third of the time that there is
}

// Dial returns a client of the system for a machine. It panics if there is nobody
// to ask.
func (p Port) Dial(env *nodes.Env, h Habits) Client {
	if len(p.Machines) == 0 {
		panic("ask: " + p.Name + " has no machine that may be asked")
	}
	if p.Connect != nil {
		return p.connect(env, h)
	}
	if p.Dialer != nil {
		return p.Dialer(env, p, h)
	}
	return newSeeker(env, p, h)
}
