package cache

import (
	"cmp"
	"fmt"
	"time"

	"nines/nodes"
	"nines/nodes/ask"
	"nines/sim"
)

// Cache is the behaviour of one incarnation of a machine. It implements
// nodes.Protocol.
type Cache struct {
	options Options
	env     *nodes.Env
	store   *ask.Caller
	memory  *memory
	leases  leases
	calls   []*call // all that were ever made
	free    *call

	unconfirmed map[nodes.ID]*unconfirmed // by peer
}

// New returns a cache with nothing in it. It panics on options that Validate
// refuses.
func New(o Options) *Cache {
	if err := o.Validate(); err != nil {
		panic("cache: " + err.Error())
	}
	c := &Cache{options: o, memory: newMemory(cmp.Or(o.Size, SizeDefault)), leases: leases{of: make(map[uint64]lease)}}
	c.memory.held = o.Held
	return c
}

// Start connects the machine to the store.
func (c *Cache) Start(env *nodes.Env) {
	c.env, c.store = env, c.options.Dial(env)
	if c.options.Purge != nil {
		c.unconfirmed = make(map[nodes.ID]*unconfirmed)
		env.Every("purge", purgeInterval, c.repeatPurges)
	}
}

// Crashed notes that the machine has crashed.
func (c *Cache) Crashed() {
	c.memory.tell(-int64(len(c.memory.entries)))
	if c.store != nil { // it had started
		c.store.Crashed()
	}
}

// AnswersEveryCall marks the cache as nodes.Answering.
func (*Cache) AnswersEveryCall() {}

// KeptCauses names the causes of the operations that wait for the store.
func (c *Cache) KeptCauses(keep func(sim.Cause)) {
	if c.store != nil {
		c.store.KeptCauses(keep)
	}
	for _, k := range c.calls {
		for _, r := range k.waiting {
			keep(r.Cause())
		}
	}
}

// Receive handles one message.
func (c *Cache) Receive(env *nodes.Env, from nodes.ID, message nodes.Message) {
	switch m := message.(type) {
	case ask.Request:
		c.serve(env, m)
	case purge:
		c.obey(from, m)
	case purged:
		c.confirm(from, m)
	default:
		panic(fmt.Sprintf("cache: unknown message %T from %d", message, from))
	}
}

// serve takes an operation. A read may be answered from memory; all else is the store's.
func (c *Cache) serve(env *nodes.Env, r ask.Request) {
	switch {
	case r.Verb.Each != nil || r.Verb.Transaction: // some of its keys may be in the memories of other machines
		env.Reply(ask.Answer{Outcome: ask.Fail, Reason: "a cache passes on no operation on several keys"})
		return
	case r.Verb != ask.Read:
		c.ask(r, false)
		return
	}
	known := c.memory.use(r.Key)
	hit := known.serves(env.Monotonic(), c.options.StaleWhileRevalidate)
	if c.options.Told != nil {
		c.options.Told(hit)
	}
	if hit {
		env.Reply(known.answer)
		if !known.serves(env.Monotonic(), 0) {
			c.revalidate(r)
		}
		return
	}
	if first := c.leases.of[r.Key].fetch; first != nil && (known == nil || known.kept < first.began) {
		first.waiting = append(first.waiting, env.Request())
		return
	}
	c.ask(r, false)
}

// revalidate fetches an expired value again, unless the store is being asked for its key.
func (c *Cache) revalidate(r ask.Request) {
	c.env.Tell(Revalidating, 1)
	if c.leases.of[r.Key].holders == 0 {
		c.ask(r, true)
	}
}

// call is an operation that the store is asked for.
type call struct {
	cache   *Cache
	next    *call           // of the free ones
	waiting []nodes.Request // for the answer
	began   sim.Time
	lease   uint64
}

// ask asks the store for the operation that is being received, which may have been
// answered from memory.
func (c *Cache) ask(r ask.Request, answered bool) {
	if c.store == nil {
		c.answerAlone(r, answered)
		return
	}
	k := c.free
	if k == nil {
		k = &call{cache: c}
		c.calls = append(c.calls, k)
	} else {
		c.free = k.next
	}
	k.began = c.env.Monotonic()
	if !answered {
		k.waiting = append(k.waiting, c.env.Request())
	}
	shared := c.options.SingleFlight && r.Verb == ask.Read
	c.leases.take(r.Key, k, shared)
	if answered || shared { // the fetch is not the reader's own, so it does not end when that hangs up
		r.Background = max(r.Background, r.Remaining)
	}
	deadline := sim.Never
	if r.Remaining > 0 {
		deadline = k.began.Add(r.Remaining)
	}
	c.store.Do(r.Operation, deadline, k)
}

// answerAlone serves a miss or a write without a store. A miss is answered with no value.
func (c *Cache) answerAlone(r ask.Request, answered bool) {
	answer := ask.Answer{Outcome: ask.OK}
	if r.Verb.Mutates {
		c.written(&call{began: c.env.Monotonic()}, &r.Operation, &answer, true)
	}
	if !answered {
		c.env.Reply(answer)
	}
}

// Answered hears from the store, and hands the answer on.
func (k *call) Answered(_ *ask.Caller, o *ask.Operation, a *ask.Answer) {
	c := k.cache
	var answer nodes.Message = *a // made once for all who are told, now and later
	held := c.leases.giveBack(o.Key, k)
	switch {
	case o.Verb.Mutates:
		c.written(k, o, a, held)
	case o.Verb != ask.Read || a.Degraded:
	case a.Outcome == ask.OK:
		c.learn(k, o.Key, answer, held)
	case len(k.waiting) > 0:
		answer = c.standIn(o.Key, answer, len(k.waiting))
	}
	for _, r := range k.waiting {
		r.Reply(c.env, answer)
	}
	clear(k.waiting)
	k.waiting = k.waiting[:0]
	k.next, c.free = c.free, k
}

// written sees to it that the memory does not hide a write.
func (c *Cache) written(k *call, o *ask.Operation, a *ask.Answer, held bool) {
	if a.Outcome == ask.Fail {
		return
	}
	c.purgePeers(o.Key)
	c.revoke(o.Key) // who reads from now on must not get what was asked for before
	switch {
	case a.Outcome != ask.OK || a.Degraded: // it may have taken effect: what is in memory is for emergencies now
		c.memory.expire(o.Key, c.env.Monotonic())
	case c.options.Update && o.Verb == ask.Write:
		c.learn(k, o.Key, ask.Answer{Outcome: ask.OK, Result: o.Arg}, held)
	default:
		c.memory.drop(o.Key)
	}
}

// learn keeps what the store has said of a key. What comes without a lease may be
// out of date. It is not served, but only compared with what others are told.
func (c *Cache) learn(k *call, key uint64, answer nodes.Message, held bool) {
	now := c.env.Monotonic()
	until := unservable
	if held || c.options.Unleased {
		until = c.expiry(k.began)
	}
	e := c.memory.use(key)
	if e != nil && e.kept >= k.began && !c.options.Unleased {
		if !e.holds(answer) { // both were under way at a time: either may be the older one
			c.forget(key)
			return
		}
		until = max(until, e.until)
	}
	if e == nil {
		if last := c.memory.last(); last != nil && last.kept >= c.leases.of[last.key].since {
			c.revoke(last.key) // who still asks for it could not compare any more
		}
		e = c.memory.place(key)
	}
	e.answer, e.kept, e.until = answer, now, until
}

// expiry returns until when a value may be served that was asked for at a time.
func (c *Cache) expiry(began sim.Time) sim.Time {
	ttl := c.options.TTL
	if ttl == 0 {
		return sim.Never
	}
	if c.options.Jitter > 0 {
		draws := c.env.Draw("time to live")
		ttl -= time.Duration(draws.Below(uint64(c.options.Jitter) + 1))
	}
	return began.Add(ttl)
}

// forget takes a key out of memory, and keeps answers out that are under way.
func (c *Cache) forget(key uint64) {
	c.memory.drop(key)
	c.revoke(key)
}

func (c *Cache) revoke(key uint64) {
	if !c.options.Unleased {
		delete(c.leases.of, key)
	}
}

// standIn returns an expired value for so many reads in the place of an answer that
// did not come, if there is one and it may be served.
func (c *Cache) standIn(key uint64, none nodes.Message, reads int) nodes.Message {
	e := c.memory.use(key)
	if c.options.StaleIfError == 0 || !e.serves(c.env.Monotonic(), c.options.StaleIfError) {
		return none
	}
	c.env.Tell(Stale, int64(reads))
	return e.answer
}
