package sharded

import (
	"slices"

	"nines/nodes/ask"
)

// A deadlock may span shards, so no machine sees all of it. A probe follows it from a statement
// that waits to the coordinator of the lock's holder, on to the shard where that one waits, and so
// on (Chandy, Misra and Haas, 1983). It goes only to older transactions than its sender. So only
// the probe of the youngest comes back, and one transaction is aborted.

// search sends a probe for a statement that has waited for a while.
func (s *shard) search(t *task) {
	t.search = s.env.After(s.DeadlockTimeout, func() { s.search(t) })
	s.chase(probe{[]id{t.id}, t.step})
}

// chase passes a probe on, if the last transaction of its path waits here.
func (s *shard) chase(p probe) {
	b := s.branches[p.path[len(p.path)-1]]
	if b == nil || b.waiting == nil {
		return
	}
	holder := b.waiting.lock.holder
	mayWait := holder != nil && holder.state == running // one that has voted waits for no lock
	if !mayWait || compareIDs(holder.id, p.path[0]) > 0 || slices.Contains(p.path[1:], holder.id) {
		return
	}
	s.env.Send(holder.coordinator, probe{append(slices.Clip(p.path), holder.id), p.step})
}

// chase aborts the transaction whose probe has come back, or sends the probe to where the last one is.
func (c *coordinator) chase(p probe) {
	t := c.running[p.path[len(p.path)-1]]
	switch {
	case t == nil || t.step == len(t.statements) || t.statements[t.step].Action >= ask.Commit:
	case t.id != p.path[0]:
		c.send(c.shardOf(t.statements[t.step].Key), p)
	case int64(t.step) == p.step:
		c.env.Tell(Deadlocked, 1)
		c.abort(t, Deadlock)
	}
}
