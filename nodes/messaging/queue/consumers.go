package queue

import (
	"slices"
	"time"

	"nines/nodes"
	"nines/nodes/ask"
	"nines/sim"
)

// Consumers describe workers whose machines each have their own connection to the queue. They get
// messages in turn, and one that has its prefetch is skipped.
type Consumers struct {
	// Machines returns all that can ever run a worker. It is called when the queue starts.
	Machines func() []nodes.ID
	// Dial makes the caller of one of them.
	Dial func(env *nodes.Env, machine nodes.ID) *ask.Caller
	// Contact stands for their heartbeats or polls; see [nodes.Cluster.Contact].
	Contact func(queue, machine nodes.ID) nodes.Contact
	// Changes grows whenever a contact changes; see [nodes.Cluster.Changes].
	Changes func() uint64

	// Prefetch is that of each; 0: they have equal shares of Options.Prefetch.
	Prefetch int64

	// Heartbeats says that the queue goes on delivering to a silent consumer, and drops it after two to
	// three times Options.WorkerTimeout. Otherwise consumers poll, so a silent one takes nothing.
	Heartbeats bool

	// Balancer stands behind Options.Dial; nil: the queue chooses the consumers from the start.
	Balancer Balancer
}

// consumer is what one queue knows of a machine of the workers.
type consumer struct {
	*connection
	contact    nodes.Contact // at the last review
	subscribed bool
	held       int64       // places of its prefetch that are taken
	deliveries []*delivery // that were sent, the oldest first; some may have ended
	stalled    bool        // some of them wait for the end of its silence
}

// dispatcher is the state of a queue that chooses the consumers itself.
type dispatcher struct {
	consumers  []consumer
	direct     bool   // it does so by now
	turn       int    // the consumer that is offered the next message first
	subscribed int64  // at the last review
	settled    bool   // that review left nothing that changes with time
	changes    uint64 // Consumers.Changes at the last look
	watch      nodes.Alarm
	relays     relays
}

// reviewPause is the time between two reviews while messages wait for a consumer that is away.
const reviewPause = 500 * time.Millisecond

// attach gives the queue the callers of its machine.
func (q *Queue) attach(w *workers) {
	if q.workers = w; w == nil {
		return
	}
	for i := range w.connections {
		q.consumers = append(q.consumers, consumer{connection: &w.connections[i], subscribed: true})
	}
	if o := q.options.Consumers; o != nil && o.Balancer != nil {
		q.watchBalancer(o.Balancer)
	}
}

// review finds out which consumers may get messages.
func (q *Queue) review() {
	if !q.choosesConsumers() {
		return
	}
	if q.contactsChanged() || !q.settled {
		q.subscribed, q.settled = 0, true
		for i := range q.consumers {
			c := &q.consumers[i]
			if q.reviewConsumer(c); c.subscribed {
				q.subscribed++
				q.settled = q.settled && c.contact.Heard()
			}
		}
	}
	q.options.Ledger.attended(q, q.subscribed > 0)
}

// contactsChanged tells whether any may have changed since the last call.
func (q *Queue) contactsChanged() bool {
	before := q.changes
	q.changes = q.options.Consumers.Changes()
	return q.changes != before
}

// choosesConsumers tells whether the queue does so, and begins it if that is due.
func (q *Queue) choosesConsumers() bool {
	if q.consumers == nil || q.direct {
		return q.direct
	}
	if q.keepsBalancer() {
		return false
	}
	q.direct = true
	if each := q.options.Consumers.Prefetch; each > 0 {
		q.options.Prefetch = each * int64(len(q.consumers))
		q.window.size = q.options.Prefetch
	}
	defer q.env.SetCause(q.env.Cause())
	for i := range q.consumers {
		q.consumers[i].eachOpen((*delivery).detach)
	}
	return true
}

func (q *Queue) contact(c *consumer) nodes.Contact {
	return q.options.Consumers.Contact(q.env.ID(), c.machine)
}

func (q *Queue) reviewConsumer(c *consumer) {
	before := c.contact
	if c.contact = q.contact(c); before.Incarnation != 0 && c.contact.Incarnation != before.Incarnation {
		c.giveBack()
	}
	switch {
	case c.contact.Heard():
		c.subscribed = true
		c.resume()
	case q.grace(c, c.contact) > 0:
	default:
		c.subscribed = false
		if c.stalled || c.contact.Silent && q.options.Consumers.Heartbeats {
			c.giveBack()
		}
	}
}

// grace returns how much longer the queue takes a silent consumer for alive; 0 for any other.
// RabbitMQ looks for data once in each time-out, and closes the connection at the second look in a
// row that finds none (rabbit_heartbeat.erl).
func (q *Queue) grace(c *consumer, contact nodes.Contact) time.Duration {
	if !contact.Silent || !c.subscribed || !q.options.Consumers.Heartbeats {
		return 0
	}
	connectedFor := q.env.Monotonic().Sub(q.workers.dialed) - contact.Silence
	if connectedFor < 0 { // it fell silent before this machine started
		return 0
	}
	timeout, draws := q.patience(), q.env.Key("phase of heartbeats").At(0, uint64(c.machine))
	sinceLook := (connectedFor + time.Duration(draws.Below(uint64(timeout)))) % timeout
	return max(0, min(3*timeout-sinceLook, q.options.Visibility)-contact.Silence)
}

// choose returns the next consumer in turn that has room; -1 if none has.
func (q *Queue) choose() int {
	prefetch := q.options.Consumers.Prefetch
	if prefetch == 0 && q.subscribed > 0 {
		prefetch = (q.options.Prefetch + q.subscribed - 1) / q.subscribed
	}
	for k := range q.consumers {
		i := (q.turn + k) % len(q.consumers)
		if c := &q.consumers[i]; c.subscribed && c.held < prefetch && !c.refuses(q.env) {
			return i
		}
	}
	return -1
}

// watchConsumers sets the next review, if one can let a message move. While all consumers are
// heard it sets nothing, because their answers do that.
func (q *Queue) watchConsumers() {
	if !q.direct || q.watch.IsSet() {
		return
	}
	for i := range q.consumers {
		c := &q.consumers[i]
		isAway := !c.contact.Heard() || c.refuses(q.env)
		if c.stalled || isAway && (c.held > 0 || q.ready.Len() > 0) {
			q.watch = q.env.After(reviewPause, q.push)
			return
		}
	}
}

// stall keeps a delivery for a silent consumer, as its connection would, and tells whether it did.
func (d *delivery) stall() bool {
	q, c := d.queue, d.consumer
	if c == nil || q.deposed || q.grace(c, q.contact(c)) == 0 || !q.choosesConsumers() {
		return false
	}
	d.stalled, c.stalled = true, true
	q.watchConsumers()
	return true
}

// add notes a delivery. Those that have ended are removed only now and then, because a prefetch can be large.
func (c *consumer) add(d *delivery) {
	if int64(len(c.deliveries)) > 2*c.held {
		c.deliveries = slices.DeleteFunc(c.deliveries, func(d *delivery) bool { return d.ended })
	}
	c.deliveries = append(c.deliveries, d)
}

// resume lets a consumer that is heard again have the deliveries that have waited for it.
func (c *consumer) resume() {
	if !c.stalled {
		return
	}
	c.stalled = false
	c.eachOpen(func(d *delivery) {
		switch {
		case !d.stalled:
		case d.called: // the request or its answer was lost
			d.abandon()
		default:
			d.stalled = false
			d.call()
		}
	})
}

// giveBack ends all deliveries to a consumer whose connection is gone.
func (c *consumer) giveBack() {
	c.eachOpen((*delivery).abandon)
	c.deliveries, c.stalled = nil, false
}

// eachOpen visits the deliveries that have not ended, each in its own cause. Its caller
// restores the cause, and adds no delivery meanwhile.
func (c *consumer) eachOpen(visit func(*delivery)) {
	for _, d := range c.deliveries {
		if !d.ended {
			d.queue.env.SetCause(d.cause)
			visit(d)
		}
	}
}

func (c *consumer) keptCauses(keep func(sim.Cause)) {
	for _, d := range c.deliveries {
		if !d.ended {
			keep(d.cause)
		}
	}
}

// Awaits implements nodes.Awaiting: a paused consumer keeps its messages until it is dropped.
func (q *Queue) Awaits(peer nodes.ID) bool {
	return q.direct && slices.ContainsFunc(q.consumers, func(c consumer) bool {
		return c.machine == peer && q.grace(&c, q.contact(&c)) > 0
	})
}

// Attendance is the state of the consumers of a queue.
type Attendance struct {
	Deserted bool          // none would get a message now, and none has one
	Settles  time.Duration // within this time, those that are silent will have been dropped
}

// Attendance returns the zero value unless the queue chooses its consumers. It changes nothing.
func (q *Queue) Attendance() (a Attendance) {
	if !q.direct {
		return a
	}
	a.Deserted = q.busy == 0
	for i := range q.consumers {
		c := &q.consumers[i]
		contact := q.contact(c)
		grace := q.grace(c, contact)
		if grace > 0 || c.stalled {
			a.Settles = max(a.Settles, grace+reviewPause)
		}
		a.Deserted = a.Deserted && grace == 0 && !contact.Heard()
	}
	return a
}
