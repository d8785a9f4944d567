package log

import (
	"nines/nodes"
	"nines/sim"
)

// membership is what a consumer knows of its group.
type membership struct {
	member     member
	generation int64    // 0: it has no partitions
	confirmed  sim.Time // when the coordinator last answered
	rejoin     bool     // the next poll joins the group
	due        bool     // the next poll commits
	failed     bool     // a call has, so the next poll waits
	commits    int64
}

// coordinate sends a message to the coordinator, and tells done what a coordinator answered.
// After any other outcome it looks for the coordinator.
func (c *consumer) coordinate(m nodes.Message, failures int64, done func(a groupAnswer, answered bool)) {
	to, known := c.leader(c.Partitions())
	if !known {
		c.refresh()
		c.env.After(0, func() { done(groupAnswer{}, false) })
		return
	}
	c.env.Call(to, m, c.fetchTimeout(failures/4), func(answer nodes.Message, ok bool) {
		a, _ := answer.(groupAnswer)
		fromCoordinator := a.problem == noProblem || a.problem == rebalancing || a.problem == unknownMember
		if ok = ok && fromCoordinator; ok {
			c.confirmed = c.env.Monotonic()
		} else {
			c.suspect(to)
		}
		done(a, ok)
	})
}

// heartbeat goes on while the consumer works. One that has not heard of its coordinator for a whole
// session must assume that it was removed.
func (c *consumer) heartbeat() {
	generation := c.generation
	if generation == 0 {
		return
	}
	c.coordinate(groupHeartbeat{c.member, generation}, 0, func(a groupAnswer, answered bool) {
		mustRejoin := answered && a.problem != noProblem || c.env.Monotonic().Sub(c.confirmed) > c.group.Session
		if generation == c.generation && mustRejoin {
			c.rejoin = true
			c.poll()
		}
	})
}

// leave ends the membership of a consumer that is too slow. It still handles the rest of its batch.
func (c *consumer) leave() {
	c.env.Tell(evicted, 1)
	if to, known := c.leader(c.Partitions()); known {
		c.env.Send(to, leaveGroup{c.member})
	}
	c.generation, c.rejoin, c.member.since = 0, true, c.env.Monotonic()
}

// join commits what it has handled, gives up all partitions, and asks until it gets new ones.
func (c *consumer) join() {
	c.busy = true
	c.commit(false, func(bool) {
		c.revoke()
		c.generation = 0
		c.askToJoin(0)
	})
}

// askToJoin asks again and again while the rebalance lasts, because the coordinator may have died.
func (c *consumer) askToJoin(failures int64) {
	asked := c.env.Monotonic()
	c.coordinate(joinGroup{c.member}, 0, func(a groupAnswer, answered bool) {
		if !answered {
			c.env.After(backoff(failures)-c.env.Monotonic().Sub(asked), func() { c.askToJoin(failures + 1) })
			return
		}
		c.generation, c.rejoin, c.busy = a.generation, false, false
		for _, o := range a.offsets {
			f := &partitionState{partition: o.partition, fetched: o.position, handled: o.position, committed: o.position}
			f.offsetLost = c.group.Latest && o.offset == 0 && c.Ledger.reader(c.member.group, f).committed > 0
			c.partitions = append(c.partitions, f)
			c.Ledger.assigned(c.member.group, f)
			c.fetch(f)
		}
	})
}

// commit commits what was handled, or also the batch that is ahead. With done it tries until the
// coordinator answers, or a session has passed without it. Without done it tries once.
func (c *consumer) commit(ahead bool, done func(ok bool)) {
	c.commits++
	m := commitOffsets{member: c.member, generation: c.generation, number: c.commits}
	var partitions []*partitionState
	for _, f := range c.partitions {
		at := f.handled
		if ahead {
			at = f.ahead()
		}
		mayCommit := c.group.Commit != CommitBefore || ahead && f.polled > 0
		if at != f.committed && mayCommit {
			partitions, m.offsets = append(partitions, f), append(m.offsets, offset{f.partition, at})
		}
	}
	if partitions != nil && c.generation != 0 {
		c.send(m, partitions, 0, done)
	} else if done != nil {
		done(c.generation != 0)
	}
}

// ahead returns the position after the partition's part of the batch.
func (f *partitionState) ahead() position {
	at, left := f.handled, f.polled
	for item := range f.buffer.All() {
		if left--; left < 0 {
			break
		}
		at = item.after
	}
	return at
}

func (c *consumer) send(m commitOffsets, partitions []*partitionState, failures int64, done func(ok bool)) {
	c.coordinate(m, failures, func(a groupAnswer, answered bool) {
		ok := answered && a.problem == noProblem
		for i := 0; ok && i < len(partitions); i++ {
			partitions[i].committed = m.offsets[i].position
		}
		switch {
		case done == nil:
		case !answered && c.env.Monotonic().Sub(c.confirmed) <= c.group.Session:
			c.env.After(backoff(failures+1), func() { c.send(m, partitions, failures+1, done) })
		default:
			c.rejoin = c.rejoin || !ok
			done(ok)
		}
	})
}
