package nodes

import (
	"slices"
	"time"

	"nines/network"
	"nines/sim"
)

// Connect asks whether a process listens on a node: what the first packets of a
// TCP connection find out. Every node answers it by itself, whatever its protocol.
type Connect struct {
	// Kernel lets the machine answer for a paused process, as its kernel does.
	Kernel bool `trace:"omitzero"`
}

// Fold folds the message into the digest of a run.
func (c Connect) Fold(d *sim.Digest) {
	if c.Kernel {
		d.Word(1)
	}
}

// accept answers a Connect.
type accept struct{}

// Refusal is what the caller gets, with ok = false, if no process was there to
// take a call: the machine is up, but its process is dead, or has restarted since
// the call was sent. The call certainly had no effect.
type Refusal struct{}

// reset breaks the connection of a call whose process was killed. It may have been
// handled.
type reset struct{}

func (Refusal) Kind() string { return "refuse" }

// Reach asks whether a process listens on another node, and tells done: false if
// the node refuses, or does not answer in time.
func (env *Env) Reach(to ID, timeout time.Duration, done func(up bool)) {
	env.Call(to, Connect{}, timeout, func(_ Message, ok bool) { done(ok) })
}

// acceptPaused answers a Connect in the place of a paused process.
func (n *Node) acceptPaused(p *network.Packet) {
	n.counts.Received++
	n.cluster.network.Send(network.Packet{From: n.id, To: p.From, Message: accept{}, Call: p.Call, Reply: true})
}

// refuse answers a call that nobody takes.
func (n *Node) refuse(p *network.Packet) {
	n.counts.Missed++
	n.tell(Missed, p)
	if p.Call != 0 && !p.Reply {
		n.cluster.network.Send(network.Packet{From: n.id, To: p.From, Message: Refusal{}, Call: p.Call, Reply: true})
	}
}

// Kill ends the node's process, and leaves the machine up. All that is volatile is
// gone, as in a crash, but callers are told at once: their connections break, and
// new ones are refused. It tells whether the node was up.
func (n *Node) Kill() bool {
	if n.env == nil { // it refuses if its machine is up, which another process on that shows
		n.refuses = n.refuses || slices.ContainsFunc(n.Tenants(), (*Node).Up)
		return false
	}
	n.stop()
	n.refuses, n.fellSilent = true, sim.Never
	n.reviewFlows()
	for _, a := range n.cluster.alarms.all {
		if a.answer != nil && a.to == n.id {
			n.cluster.network.Send(network.Packet{From: n.id, To: a.env.node.id, Message: reset{}, Call: a.id, Reply: true})
		}
	}
	return true
}
