package nodes

import "nines/network"

// ID names a node: it is the node's endpoint on the network. IDs are dense,
// from 0, in the order of Cluster.Add. They say where to send; what must not
// change when another node is added goes by the node's name.
type ID = network.ID

// Message is what nodes send each other: plain data, of any type with a name. It
// must not be changed once it was sent. See the network package for what a message
// may tell of itself.
type Message = network.Message

// WireSize returns the bytes of a message that holds so many numbers, for its method
// Size. A number takes 8 bytes. The headers take 64, about those of Ethernet, IP and TCP.
func WireSize(numbers int64) int64 { return 64 + 8*numbers }

// Protocol is the behaviour of one node, from one start to its end: Boot makes
// a new value for every incarnation, and what only that value knew is gone
// after a crash. Its methods run one at a time, each at one instant of virtual
// time, and act on the world through env alone. One that lets requests wait in
// queues of its own is a sim.Keeper, which tells in which causes they are.
type Protocol interface {
	// Start is called once, before anything else. A node that was there before
	// gets back what it kept, with env.Recover.
	Start(env *Env)

	// Receive is called for every message that arrives, except the answers to
	// Call. It may be called twice for one message, or out of order, or never:
	// that is up to the network.
	Receive(env *Env, from ID, m Message)
}

// CrashHandler is a Protocol that is told of its crash: for the books of an
// experiment, which outlive it. The node is inert by then, and nothing that is
// done reaches anybody.
type CrashHandler interface {
	Crashed()
}
