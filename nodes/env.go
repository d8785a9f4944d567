package nodes

import (
	"iter"
	"time"

	"nines/network"
	"nines/nodes/disk"
	"nines/sim"
	"nines/sim/deque"
)

// Env is all that a protocol sees of the world. There is one for each
// incarnation of a node; after a crash the old one does nothing any more.
type Env struct {
	node       *Node // this and the next four are what every delivery touches
	protocol   Protocol
	packet     *network.Packet // the message that is being received
	live       bool
	started    bool
	supervised bool      // see Node.Supervise
	alarms     *alarm    // all that are set
	log        *disk.Log // nil until Recover
	keeping    *keeping  // nil until Keep
	keys       []purposeKey
	processes  []*Process
	inbox      deque.Deque[Request]
	receivers  []*Process    // that wait for the inbox, oldest first
	tagged     map[Tag]Alarm // nil until SetTimer
	conns      []*Conn       // that it has dialled and not closed
	server     *server       // nil until an Exchange comes
	vanished   sim.Time      // its machine went off; 0: it has not
}

// ID returns the node's address.
func (env *Env) ID() ID { return env.node.id }

// Name returns the node's name.
func (env *Env) Name() string { return env.node.name }

// Members returns all nodes that run the protocol together, in one order for
// all of them. The node itself is one of them, unless it only coordinates or
// asks. All share one list, which must not be changed.
func (env *Env) Members() []ID { return env.node.members }

// Peers returns the members without the node itself, in the same order.
func (env *Env) Peers() iter.Seq[ID] {
	return func(yield func(ID) bool) {
		for _, id := range env.node.members {
			if id != env.node.id && !yield(id) {
				return
			}
		}
	}
}

// Now returns what the node's own clock shows. It may be ahead or behind,
// drift and jump; nothing but its name says that it is the time.
func (env *Env) Now() sim.Time { return env.node.Clock() }

// Monotonic returns how long the node's clock has been running, since it was
// added: what CLOCK_MONOTONIC is to CLOCK_REALTIME. It drifts as Now does, but
// no jump moves it, so that it never runs backwards.
func (env *Env) Monotonic() sim.Time {
	if n := env.node; !n.clock.skewed {
		return n.cluster.engine.Now()
	}
	return env.skewedMonotonic()
}

// skewedMonotonic is apart, so that the usual case is inlined.
//
//go:noinline
func (env *Env) skewedMonotonic() sim.Time {
	return env.node.clock.monotonic(env.node.cluster.engine.Now())
}

// Cause returns what the running event descends from.
func (env *Env) Cause() sim.Cause { return env.node.cluster.engine.Cause() }

// SetCause changes what the rest of the running event descends from: a node
// that flushes many operations at once answers each in its own cause.
func (env *Env) SetCause(c sim.Cause) { env.node.cluster.engine.SetCause(c) }

// Draw returns random numbers for one purpose. They are addressed by the
// node's name, the purpose, the cause of the running event and how often that
// cause drew for it: whatever else happens in the run, they stay the same.
func (env *Env) Draw(purpose string) sim.Stream {
	return env.node.cluster.engine.Draw(env.Key(purpose))
}

// Key addresses the node's random numbers for one purpose, for whoever counts them
// itself.
func (env *Env) Key(purpose string) sim.Key {
	for i := range env.keys {
		if k := &env.keys[i]; k.purpose == purpose {
			return k.key
		}
	}
	key := env.node.cluster.engine.Key(purpose, env.node.hash)
	if len(env.keys) < keysMax {
		env.keys = append(env.keys, purposeKey{purpose, key})
	}
	return key
}

// keysMax is how many keys an incarnation remembers. With more, looking takes as long as hashing.
const keysMax = 8

type purposeKey struct {
	purpose string
	key     sim.Key
}

// Send sends a message. It may be lost, doubled, late or out of order, as the
// network has it. A message to the node itself arrives in an event of its own
// at the current time.
func (env *Env) Send(to ID, m Message) {
	if env.live {
		env.node.cluster.network.Send(network.Packet{From: env.node.id, To: to, Message: m})
	}
}

// receive hands a message to whom it is for. A call that was sent before this
// incarnation began is refused: its connection broke with the last one.
func (env *Env) receive(p *network.Packet) {
	if p.Call != 0 && !p.Reply && p.Sent < env.node.began {
		env.node.refuse(p)
		return
	}
	env.node.counts.Received++
	if p.Reply {
		env.answered(p)
		return
	}
	if env.node.cluster.exchanges.travelling != nil && env.takeExchange(p) {
		return
	}
	env.packet = p
	env.took(p.Call)
	if _, asks := p.Message.(Connect); asks {
		env.Reply(accept{})
	} else {
		env.protocol.Receive(env, p.From, p.Message)
	}
	env.packet = nil
}

// Work keeps a core of the node's CPU busy for d, in turn after what waits
// already, and then calls done. On a slow node it takes longer.
func (env *Env) Work(d time.Duration, done func()) {
	if !env.live {
		return
	}
	n := env.node
	if n.cpu == nil {
		n.cpu = newProcessor(n, CPU{})
	}
	n.cpu.work(d, done)
}

// Disk returns the node's disk; nil if it has none.
func (env *Env) Disk() *disk.Disk { return env.node.disk }

// Halt kills the process from within: what a server does that finds its disk dead.
// The node stays down until somebody restarts it.
func (env *Env) Halt(reason string) {
	if env.live {
		env.Log("halts: %s", reason)
		env.node.Kill()
		if env.supervised {
			env.node.Restart()
		}
	}
}
