package queue

import (
	"cmp"
	"fmt"

	"nines/nodes"
	"nines/nodes/ask"
	"nines/sim"

	"github.com/google/btree"
)

// Queue is the behaviour of one incarnation of the queue's machine. It implements
// nodes.Protocol.
type Queue struct {
	options  Options
	env      *nodes.Env
	messages map[ask.Value]*message  // that are to be handled, and dead letters
	ready    *btree.BTreeG[*message] // that may be delivered, the oldest first
	last     uint64                  // serial number
	workers  *ask.Caller             // nil: they come by themselves
	busy     int64                   // messages that are with the workers
	pushing  bool
	record   []byte // that was written last; the log has copied it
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
	return &Queue{options: o, messages: make(map[ask.Value]*message), ready: btree.NewG(degree, older)}
}

// Start reads back the messages that survived on the disk.
func (q *Queue) Start(env *nodes.Env) {
	q.env = env
	if q.options.Dial != nil {
		q.workers = q.options.Dial(env)
	}
	env.Recover(q.replay, func() {
		q.options.Ledger.recovered(q)
		q.push()
	})
}

// replay applies a record. Messages that were under way when the queue crashed are ready
// again, because their acknowledgements may have been lost.
func (q *Queue) replay(record []byte) {
	m := decode(record)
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
	if q.workers != nil {
		q.workers.Crashed()
	}
}

// KeptCauses names those of all messages that wait.
func (q *Queue) KeptCauses(keep func(sim.Cause)) {
	q.ready.Ascend(func(m *message) bool {
		keep(m.cause)
		return true
	})
	if q.workers != nil {
		q.workers.KeptCauses(keep)
	}
}

// Holds tells whether the queue has a message, be it among the dead letters.
func (q *Queue) Holds(content ask.Value) bool { return q.messages[content] != nil }

// Receive serves a client.
func (q *Queue) Receive(env *nodes.Env, from nodes.ID, m nodes.Message) {
	r, ok := m.(ask.Request)
	if !ok {
		panic(fmt.Sprintf("queue: unknown message %T from %d", m, from))
	}
	request := env.Request()
	confirm := func() { request.Reply(env, ask.Answer{Outcome: ask.OK}) }
	switch r.Verb {
	case Publish:
		q.publish(&r.Operation, confirm)
	case Receive:
		q.acknowledge(r.Old, func() {})
		if !q.deliver(func(m *message) {
			m.hide()
			request.Reply(env, ask.Answer{Outcome: ask.OK, Result: m.content})
		}) {
			confirm()
		}
	case Acknowledge:
		if m := q.messages[r.Old]; r.Old != ask.Nil && (m == nil || m.state == dead) {
			q.keep(cmp.Or(m, &message{content: r.Old, state: gone}), confirm) // that may not be on the disk yet
			return
		}
		q.acknowledge(r.Old, confirm)
	default:
		env.Reply(ask.Answer{Outcome: ask.Fail, Reason: "a queue cannot " + r.Verb.Name})
	}
}

// publish adds a message when it is on the disk, and not before: a crash must not lose a
// message that was delivered.
func (q *Queue) publish(o *ask.Operation, confirm func()) {
	q.last++
	m := &message{queue: q, serial: q.last, content: o.Arg, client: o.Client, key: o.Key, cause: q.env.Cause()}
	q.keep(m, func() {
		q.messages[m.content] = m
		q.options.Ledger.published(m.content)
		confirm()
		m.show()
	})
}

// keep writes down what a message is now.
func (q *Queue) keep(m *message, done func()) {
	q.record = m.encode(q.record[:0])
	if !q.options.Unsynced {
		q.env.Keep(q.record, done)
		return
	}
	q.env.Keep(q.record, func() {})
	done()
}

// acknowledge removes a message, if it is still there.
func (q *Queue) acknowledge(content ask.Value, done func()) {
	m := q.messages[content]
	if m == nil || m.state == dead {
		done()
		return
	}
	q.remove(m)
	q.options.Ledger.handled(content)
	q.keep(m, done)
}

func (q *Queue) remove(m *message) {
	m.state = gone
	delete(q.messages, m.content)
	q.ready.Delete(m)
}

// deliver takes the oldest message that is ready and gives it to a function, as soon as
// the delivery is on the disk: otherwise a crash could make the queue forget to count it.
// It returns false if no message is ready.
func (q *Queue) deliver(to func(*message)) bool {
	m, found := q.ready.DeleteMin()
	if !found {
		return false
	}
	if m.deliveries++; m.deliveries > 1 {
		q.env.Tell(Redelivered, 1)
	}
	if q.options.AtMostOnce {
		q.remove(m)
	}
	q.keep(m, func() {
		q.options.Ledger.delivered(m)
		m.hidden = q.env.Monotonic().Add(q.options.Visibility)
		to(m)
	})
	return true
}

// hide makes a message available again when nobody has acknowledged it in time.
func (m *message) hide() {
	if env := m.queue.env; m.state == kept {
		env.After(m.hidden.Sub(env.Monotonic()), m.show)
	}
}

// show makes a message available, or puts it aside if it was delivered too often.
func (m *message) show() {
	q := m.queue
	switch {
	case m.state != kept:
		return
	case m.deliveries < q.options.Deliveries:
		q.ready.ReplaceOrInsert(m)
		q.push()
		return
	case q.options.Drop:
		q.remove(m)
		q.env.Tell(Dropped, 1)
	default:
		m.state = dead
		q.env.Tell(DeadLettered, 1)
	}
	q.options.Ledger.gaveUp(m.content)
	q.keep(m, func() {})
}
