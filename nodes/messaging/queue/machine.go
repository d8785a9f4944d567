package queue

import (
	"cmp"
	"fmt"
	"maps"
	"slices"

	"nines/nodes"
	"nines/nodes/ask"
	"nines/sim"

	"github.com/google/btree"
)

// Queue is the behaviour of one incarnation of the queue's machine. It implements
// nodes.Protocol. In a group, a Replica runs one for each term in which it leads.
type Queue struct {
	options  Options
	env      *nodes.Env
	messages map[ask.Value]*message  // that are to be handled, and dead letters
	ready    *btree.BTreeG[*message] // that may be delivered, the oldest first
	last     uint64                  // serial number
	workers  *workers                // nil: they come by themselves
	busy     int64                   // messages that are with the workers
	window   window
	expiry   expiry
	lines    map[uint64][]*message // by key; see admits
	pushing  bool
	record   []byte // that was written last; the log has copied it

	dispatcher

	replica *Replica // that keeps the records; nil: the disk does
	term    uint64   // in which the replica leads
	deposed bool     // its replica has stepped down, so it must not act any more
}

const degree = 32 // of the tree: a node fills a few cache lines

// New returns an empty queue. It panics on options that Validate refuses.
func New(o Options) *Queue {
	if err := o.Validate(); err != nil {
		panic("queue: " + err.Error())
	}
	o.Visibility = cmp.Or(o.Visibility, VisibilityDefault)
	o.Deliveries = cmp.Or(o.Deliveries, DeliveriesDefault)
	o.Prefetch = cmp.Or(o.Prefetch, PrefetchDefault)
	o.Ordered = o.Ordered && !o.AtMostOnce
	return &Queue{options: o, messages: make(map[ask.Value]*message), lines: make(map[uint64][]*message), ready: btree.NewG(degree, older), window: window{size: o.Prefetch}}
}

// Start reads back the messages that survived on the disk.
func (q *Queue) Start(env *nodes.Env) {
	q.env = env
	q.attach(q.options.dial(env, env.Monotonic()))
	env.Recover(q.replay, func() {
		q.options.Ledger.recovered(q)
		q.push()
	})
}

// replay applies a record. Messages that were under way when the queue crashed are ready
// again, because their acknowledgements may have been lost.
func (q *Queue) replay(record []byte) {
	decoded := decode(record)
	m := &decoded
	m.queue, m.cause = q, q.env.Cause()
	q.last = max(q.last, m.serial)
	q.messages[m.content] = m
	switch m.state {
	case kept:
		q.ready.ReplaceOrInsert(m)
	case dead:
		q.ready.Delete(m)
	case gone:
		q.remove(m)
	}
}

// Crashed tells the caller, whose breaker ends with the machine.
func (q *Queue) Crashed() {
	q.options.Ledger.stopped(q)
	q.workers.crashed()
}

// KeptCauses names those of all messages that wait.
func (q *Queue) KeptCauses(keep func(sim.Cause)) {
	q.ready.Ascend(func(m *message) bool {
		keep(m.cause)
		return true
	})
	for _, key := range slices.Sorted(maps.Keys(q.lines)) {
		for _, m := range q.lines[key] {
			keep(m.cause)
		}
	}
	for i := range q.consumers {
		q.consumers[i].keptCauses(keep)
	}
	q.workers.keptCauses(keep)
}

// Holds tells whether the queue has a message, be it among the dead letters.
func (q *Queue) Holds(content ask.Value) bool { return q.messages[content] != nil }

// Receive serves a client.
func (q *Queue) Receive(env *nodes.Env, from nodes.ID, m nodes.Message) {
	r, ok := m.(ask.Request)
	if !ok {
		panic(fmt.Sprintf("queue: unknown message %T from %d", m, from))
	}
	q.serve(&r.Operation, env.Request())
}

func (q *Queue) serve(r *ask.Operation, request nodes.Request) {
	env := q.env
	confirm := func() { request.Reply(env, ask.Answer{Outcome: ask.OK}) }
	switch r.Verb {
	case Publish:
		q.publish(r, request, confirm)
	case Receive:
		if q.accepts(r) {
			q.acknowledge(r.Old, nobody, func() {})
		}
		q.hand(r.Client, request)
	case Acknowledge:
		if m := q.messages[r.Old]; r.Old != ask.Nil && (m == nil || m.state == dead) {
			q.keep(cmp.Or(m, &message{content: r.Old, state: gone}), request, confirm) // that may not be on the disk yet
			return
		}
		if !q.accepts(r) {
			request.Reply(env, ask.Answer{Outcome: ask.Fail, Reason: "the message stays in the queue"})
			return
		}
		q.acknowledge(r.Old, request, confirm)
	default:
		request.Reply(env, ask.Answer{Outcome: ask.Fail, Reason: "a queue cannot " + r.Verb.Name})
	}
}

// hand answers a client's Receive with the next message, if there is one.
func (q *Queue) hand(client uint64, request nodes.Request) {
	m := q.next()
	q.options.Ledger.polled(q, m != nil)
	if m == nil {
		request.Reply(q.env, ask.Answer{Outcome: ask.OK})
		return
	}
	m.taker, m.hidden = client, sim.Never
	q.deliver(m, request, func(m *message) {
		q.options.Ledger.ended(m)
		m.hide(m.offer)
		request.Reply(q.env, ask.Answer{Outcome: ask.OK, Result: m.content})
	})
}

// accepts tells whether a client's acknowledgement of Old counts. After a crash the queue
// does not know who had a message, and takes everybody's word.
func (q *Queue) accepts(o *ask.Operation) bool {
	m := q.messages[o.Old]
	switch {
	case m == nil || m.state == dead:
		return true
	case q.poison(m):
		return false
	case m.turn == 0 || q.options.Late.deletes(q.env.Monotonic() >= m.hidden, m.taker != o.Client):
		return true
	}
	q.options.Ledger.worked(m.content)
	return false
}

// publish adds a message when it is on the disk, and not before: a crash must not lose a
// message that was delivered.
func (q *Queue) publish(o *ask.Operation, request nodes.Request, confirm func()) {
	q.last++
	m := &message{queue: q, serial: q.last, content: o.Arg, client: o.Client, key: o.Key, cause: q.env.Cause()}
	if q.options.Retention > 0 {
		m.born = q.env.Now().Sub(sim.Start).Milliseconds()
	}
	q.keep(m, request, func() {
		q.messages[m.content] = m
		q.options.Ledger.published(m)
		confirm()
		q.probe()
		m.offer()
	})
}

// nobody stands for the request of a record that no client waits for.
var nobody nodes.Request

// keep writes down what a message is now. If a leader steps down first, done is not called, and
// the request is answered in its place.
func (q *Queue) keep(m *message, request nodes.Request, done func()) {
	q.record = m.encode(q.record[:0])
	if !q.options.Unsynced {
		q.write(request, done)
		return
	}
	q.write(nobody, func() {})
	done()
}

func (q *Queue) write(request nodes.Request, done func()) {
	if q.replica == nil {
		q.env.Keep(q.record, done)
	} else {
		q.replica.commit(q, request, done)
	}
}

// acknowledge removes a message, if it is still there.
func (q *Queue) acknowledge(content ask.Value, request nodes.Request, done func()) {
	m := q.messages[content]
	if m == nil || m.state == dead {
		done()
		return
	}
	q.remove(m)
	q.options.Ledger.handled(m)
	q.release(m)
	q.expire()
	q.keep(m, request, done)
}

func (q *Queue) remove(m *message) {
	m.state = gone
	delete(q.messages, m.content)
	q.ready.Delete(m)
}

// poison tells whether a message fails at every delivery. All attempts to publish it are alike.
func (q *Queue) poison(m *message) bool {
	if q.options.Poison == 0 {
		return false
	}
	key := q.env.Key("poison")
	if q.replica != nil {
		key = q.replica.group.Poison
	}
	draws := key.At(0, uint64(m.content.Operation()))
	return draws.Float64() < q.options.Poison
}

// next takes the oldest message that may be delivered; nil if there is none. It gives up
// those before it that have had all their deliveries.
func (q *Queue) next() *message {
	for {
		q.expire()
		switch m, found := q.ready.DeleteMin(); {
		case !found:
			return nil
		case m.spent():
			m.giveUp()
		case q.admits(m):
			return m
		}
	}
}

// deliver gives a message to a function, as soon as the delivery is on the disk: otherwise a
// crash could make the queue forget to count it.
func (q *Queue) deliver(m *message, request nodes.Request, to func(*message)) {
	m.turn++
	if m.deliveries++; m.deliveries > 1 && q.replica == nil {
		q.env.Tell(Redelivered, 1)
	}
	if q.options.AtMostOnce {
		q.remove(m)
	}
	q.options.Ledger.taken(m)
	q.keep(m, request, func() {
		if m.deliveries > 1 && q.replica != nil { // not before, because a leader may be cut off
			q.env.Tell(Redelivered, 1)
		}
		q.options.Ledger.delivered(m)
		m.hidden = q.env.Monotonic().Add(q.options.Visibility)
		to(m)
	})
}

// hide calls a function when the message has been hidden for long enough.
func (m *message) hide(then func()) {
	if env := m.queue.env; m.state == kept {
		env.After(m.hidden.Sub(env.Monotonic()), then)
	}
}

// offer makes a message available. Even after its last delivery it waits for its turn,
// because until then a late acknowledgement can save it from the dead letters.
func (m *message) offer() {
	if m.state == kept {
		m.queue.ready.ReplaceOrInsert(m)
		m.queue.push()
	}
}

// show offers a message that no worker has, or gives it up if it was delivered too often.
func (m *message) show() {
	if q := m.queue; m.state == kept && m.spent() && !q.deposed {
		if m.giveUp(); q.options.Ordered {
			q.push()
		}
	}
	m.offer()
}

// giveUp makes a message a dead letter, or drops it.
func (m *message) giveUp() {
	q, event := m.queue, DeadLettered
	if q.options.Drop {
		q.remove(m)
		event = Dropped
	} else {
		m.state = dead
		q.ready.Delete(m)
	}
	m.abandon(event)
}

// abandon notes that a message will not be handled.
func (m *message) abandon(event *nodes.Event) {
	q := m.queue
	q.release(m)
	if again := q.options.Ledger.gaveUp(m); !again {
		q.env.Tell(event, 1)
	}
	q.keep(m, nobody, func() {})
}
