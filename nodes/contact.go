package nodes

import (
	"time"

	"nines/sim"
)

// Contact is what the heartbeats or polls of a process would tell another one. A model can use it in
// their place, so that an idle connection costs no events.
type Contact struct {
	Incarnation uint64        // changes when the process restarts
	Closed      bool          // the process has ended, and its machine has closed its connections
	Silent      bool          // it is paused or cut off, or its machine has crashed
	Silence     time.Duration // for how long, in true time
}

// Heard tells whether the process runs and can be reached.
func (c Contact) Heard() bool { return !c.Closed && !c.Silent }

// Contact returns what one node would know of another. It changes nothing.
func (c *Cluster) Contact(listener, peer ID) Contact {
	n := c.Node(peer)
	contact := Contact{Incarnation: n.starts, Closed: !n.Up() && n.fellSilent == sim.Never}
	since := c.network.DisconnectedSince(listener, peer)
	if !n.Up() || n.paused {
		since = min(since, n.fellSilent)
	}
	if since != sim.Never && !contact.Closed {
		contact.Silent, contact.Silence = true, c.engine.Now().Sub(since)
	}
	return contact
}

// Changes grows whenever a node starts, ends, pauses, resumes or changes its speed, and with the faults
// of the network. In between, only the Silence of a Contact changes.
func (c *Cluster) Changes() uint64 { return c.changes + c.network.Changes() }
