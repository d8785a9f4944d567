package log

import (
	"time"

	"nines/nodes"
	"nines/nodes/ask"
	"nines/sim"
	"nines/sim/deque"
	"nines/sim/dist"
)

// deliveriesMax is how many deliveries of a record to a group have identities of their own.
// Later ones have those of earlier ones.
const deliveriesMax = 1000

// callPatience is when a consumer first looks whether a silent system is still at its call.
const callPatience = 30 * time.Second

// consumer is one incarnation of a machine that polls records and handles them, one at a time.
type consumer struct {
	metadataCache
	membership
	group  *Group
	caller *ask.Caller // nil: it calls nobody

	partitions []*partitionState // of its partitions
	turn       int               // the partition that the next poll begins with
	batch      []*partitionState // where each record of the last poll is that has not been handled
	busy       bool              // between two polls, or in a rebalance
	limit      nodes.Alarm

	current  *partitionState // whose first record is being handled
	delivery int64           // of that record to the group, from 0
	looping  bool            // work is running
}

// partitionState is a consumer's state of one partition.
type partitionState struct {
	partition int64
	fetched   position
	buffer    deque.Deque[item]
	polled    int64 // so many of the buffer are in the batch
	// handled is the position after the last record that was handled or given up. Only CommitBefore
	// commits beyond it, which is why that rule alone can lose a record in a crash.
	handled    position
	committed  position
	pending    nodes.Alarm
	failures   int64
	offsetLost bool // its committed offset was lost, and it has not found the end yet
}

// item is a record, with the position after it.
type item struct {
	*record
	after position
}

// NewConsumer returns one incarnation of a consumer of a group.
func NewConsumer(o *Options, group int64) nodes.Protocol {
	c := &consumer{group: &o.Groups[group]}
	c.Options, c.member.group = o, group
	return c
}

func (c *consumer) Start(env *nodes.Env) {
	c.metadataCache = newMetadataCache(c.Options, env, func() {})
	if c.group.Dial != nil {
		c.caller = c.group.Dial(env)
	}
	c.member.machine, c.member.since = env.ID(), env.Monotonic()
	env.Every("heartbeat", c.group.Heartbeat, c.heartbeat)
	if c.group.Commit == CommitAuto {
		env.Every("commit", c.group.CommitInterval, func() {
			c.due = true
			c.poll()
		})
	}
	c.rejoin = true
	c.poll()
}

// Receive has nothing to do, because a consumer only asks.
func (c *consumer) Receive(*nodes.Env, nodes.ID, nodes.Message) {}

// Crashed tells the ledger, and the caller, whose breaker ends with the machine.
func (c *consumer) Crashed() {
	if c.caller != nil {
		c.caller.Crashed()
	}
	if c.current != nil {
		c.Ledger.ended(c.member.group, c.current, c.delivery, ask.Unknown, false)
	}
	c.revoke()
}

// KeptCauses names those of the caller. The ledger names those of the records.
func (c *consumer) KeptCauses(keep func(sim.Cause)) {
	if c.caller != nil {
		c.caller.KeptCauses(keep)
	}
}

// revoke drops the partitions, with all that was fetched of them.
func (c *consumer) revoke() {
	for _, f := range c.partitions {
		f.pending.Stop()
		c.Ledger.revoked(c.member.group, f)
	}
	c.partitions, c.batch = nil, nil
}

// fetch asks for more records while the consumer has fewer of the partition than a poll can take.
func (c *consumer) fetch(f *partitionState) {
	if f.pending.IsSet() || f.buffer.Len() >= c.group.PollRecords {
		return
	}
	to, known := c.leader(f.partition)
	failed := func() {
		f.failures++
		c.suspect(to)
		f.pending = c.env.After(backoff(f.failures), func() { c.fetch(f) })
	}
	if !known {
		failed()
		return
	}
	timeout := c.fetchTimeout(f.failures / 4)
	f.pending = c.env.CallPatiently(to, fetch{partition: f.partition, from: f.fetched, replica: nobody, latest: c.group.Latest, adrift: f.offsetLost}, timeout, timeout, func(answer nodes.Message, ok bool) {
		if m, _ := answer.(fetched); ok && m.problem != notLeader {
			c.fetched(f, m)
		} else {
			failed()
		}
	})
}

// fetched goes on wherever the leader says: further back after a truncation, further on after retention.
func (c *consumer) fetched(f *partitionState, m fetched) {
	before := f.fetched
	f.fetched, f.failures = m.from, 0
	if c.group.Latest && m.from.offset > before.offset && f.buffer.Len() == 0 {
		f.handled = m.from // or a failed call would go back, and jump again
	}
	if f.offsetLost { // what it has passed has not expired
		f.offsetLost, before = false, m.from
	} else if m.from.offset > before.offset {
		c.env.Tell(reset, 1)
	}
	for i := range m.records {
		f.fetched = position{f.fetched.offset + 1, m.records[i].epoch}
		f.buffer.Push(item{&m.records[i], f.fetched})
	}
	c.Ledger.fetched(c.member.group, f, before.offset, m.from.offset)
	c.fetch(f)
	c.poll()
}

// poll takes the next batch, unless the consumer is busy. Only here does it join a rebalance.
func (c *consumer) poll() {
	if c.busy {
		return
	}
	if c.rejoin {
		c.join()
		return
	}
	if c.due {
		c.due = false
		c.commit(false, nil)
	}
	for range c.partitions {
		c.turn = (c.turn + 1) % len(c.partitions)
		f := c.partitions[c.turn]
		for f.polled = 0; f.polled < f.buffer.Len() && int64(len(c.batch)) < c.group.PollRecords; f.polled++ {
			c.batch = append(c.batch, f)
		}
		if int64(len(c.batch)) == c.group.PollRecords {
			break
		}
	}
	if len(c.batch) == 0 {
		return
	}
	c.busy, c.limit = true, c.env.After(c.group.PollInterval, c.leave)
	if c.group.Commit != CommitBefore {
		c.work()
		return
	}
	c.commit(true, func(ok bool) {
		if !ok {
			c.drop()
		}
		c.work()
	})
}

// drop puts the rest of the batch back.
func (c *consumer) drop() {
	for _, f := range c.batch {
		f.polled = 0
	}
	c.batch = nil
}

// work handles the batch. It is a loop and not a recursion, because records may take no time.
func (c *consumer) work() {
	if c.looping {
		return
	}
	c.looping = true
	running := c.env.Cause()
	for c.current == nil && len(c.batch) > 0 {
		c.current, c.batch = c.batch[0], c.batch[1:]
		var cause sim.Cause
		c.delivery, cause = c.Ledger.began(c.member.group, c.current)
		if c.env.SetCause(cause); c.group.Service == nil {
			c.call()
			continue
		}
		draws := c.env.Draw("service")
		c.env.Work(max(dist.Duration(c.group.Service, &draws), 0), c.call)
	}
	c.env.SetCause(running)
	if c.looping = false; c.current == nil {
		c.finish()
	}
}

// call hands the record on. Each delivery is an attempt with an identity of its own.
func (c *consumer) call() {
	if c.caller == nil {
		c.Answered(nil, nil, &ask.Answer{Outcome: ask.OK})
		return
	}
	r := c.current.buffer.First()
	o := ask.Operation{ID: ask.ID(r.value), Verb: c.group.Verb, Endpoint: c.group.Endpoint, Client: r.client, Key: r.key, Arg: r.value, Background: callPatience}
	c.caller.Do(o.Beside(c.group.Beside).Attempt(c.delivery%deliveriesMax, deliveriesMax), c.env.Monotonic().Add(callPatience), c)
}

// Answered goes on with the next record, or ends the batch so that this one is polled again.
func (c *consumer) Answered(_ *ask.Caller, _ *ask.Operation, a *ask.Answer) {
	f := c.current
	c.current = nil
	c.Ledger.ended(c.member.group, f, c.delivery, a.Outcome, c.group.Skip)
	if f.polled--; a.Outcome == ask.OK || c.group.Skip {
		f.handled = f.buffer.Pop().after
		c.fetch(f)
	} else {
		c.drop()
		c.seek()
		f.polled, c.failed = 0, true
	}
	c.work()
}

// seek goes back to the first records that were not handled. They are fetched again, so those
// that the retention has removed meanwhile are gone.
func (c *consumer) seek() {
	for _, f := range c.partitions {
		if f.buffer.Len() > 0 {
			f.pending.Stop()
			f.buffer, f.fetched = deque.Deque[item]{}, f.handled
			c.fetch(f)
		}
	}
}

// finish ends a batch.
func (c *consumer) finish() {
	next := func(bool) {
		var pause time.Duration
		if c.limit.Stop(); c.failed {
			c.failed, pause = false, c.group.Backoff
		}
		c.env.After(pause, func() {
			c.busy = false
			c.poll()
		})
	}
	if c.group.Commit == CommitAfter {
		c.commit(false, next)
	} else {
		next(true)
	}
}
