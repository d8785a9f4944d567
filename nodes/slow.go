package nodes

import (
	"fmt"
	"time"
)

// Slow makes all CPU work of the node's machine take factor times as long, from what
// begins now on; 1 is normal speed again, and the last call holds. A node
// without service times is slow at handling messages: see CPU.Handling. This
// is a grey failure: timers are on time and heartbeats go out, so to whoever
// only looks at those the node seems well.
func (n *Node) Slow(factor float64) {
	for _, t := range n.Tenants() {
		t.SlowProcess(factor)
	}
}

// SlowProcess is Slow without the other nodes on the machine.
func (n *Node) SlowProcess(factor float64) {
	if !(factor > 0) {
		panic(fmt.Sprintf("nodes: %s cannot be slowed by the factor %v", n.name, factor))
	}
	if n.cpu == nil {
		n.cpu = newProcessor(n, CPU{})
	}
	n.slow = factor
	n.tell(Slowed, nil)
	n.redirect()
}

// Slowed returns how long some work takes on the node at present.
func (env *Env) Slowed(d time.Duration) time.Duration { return scale(d, env.node.slow) }
