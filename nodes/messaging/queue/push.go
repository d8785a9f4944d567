package queue

import (
	"cmp"
	"time"

	"nines/nodes"
	"nines/nodes/ask"
	"nines/sim"
)

// push sends messages to the workers, as many as they may have at a time. It is a loop
// and not a recursion, because a thousand may be refused in a row.
func (q *Queue) push() {
	if q.expire(); q.workers == nil || q.pushing || q.deposed {
		return
	}
	q.pushing = true
	running := q.env.Cause()
	q.review()
	for q.busy < q.window.size && q.pushNext() {
	}
	q.env.SetCause(running)
	q.watchConsumers()
	q.pushing = false
}

// pushNext begins a delivery, and tells whether there was a message and a place for it.
func (q *Queue) pushNext() bool {
	var chosen int
	if q.direct {
		if chosen = q.choose(); chosen < 0 {
			return false
		}
	}
	m := q.next()
	if m == nil {
		return false
	}
	d := &delivery{message: m}
	if q.busy++; q.direct {
		d.consumer, q.turn = &q.consumers[chosen], chosen+1
		d.consumer.held++
	}
	q.env.SetCause(m.cause)
	q.deliver(m, nobody, d.send)
	return true
}

// delivery is one call of the workers. It holds one of the Prefetch places until it has
// ended, which can be long after the visibility time-out.
type delivery struct {
	*message
	consumer *consumer // nil: the called system chooses the machine, and which one is not known
	number   int64     // the message's turn when it was sent
	sent     sim.Time  // by the monotonic clock
	alarm    nodes.Alarm

	late    bool // the visibility time-out has passed
	called  bool // the request has left the queue's machine
	stalled bool // it has no open call, and waits until its consumer is heard or dropped
	ended   bool // an answer no longer counts

	relay
}

// send goes on with a delivery that is on the disk.
func (d *delivery) send(m *message) {
	if d.number = m.turn; d.consumer != nil {
		d.consumer.add(d)
	} else if d.queue.consumers != nil {
		d.queue.relays.add(d)
	}
	if !d.stall() {
		d.call()
	}
}

// call asks the workers to handle a message. Each delivery is an attempt with an
// identity of its own, because a store behind the workers may see two of them.
func (d *delivery) call() {
	q, m := d.queue, d.message
	d.sent, d.called = q.env.Monotonic(), true
	caller, patience := q.callerOf(d.consumer), q.patience()
	// A single request reports by itself that it is overdue. A call may also be between two.
	if p := &caller.Policies; p.Retry != nil || p.Bulkhead != nil || p.Backup != "" || max(p.Timeout, p.Deadline) > patience || patience < q.options.Visibility {
		d.alarm = q.env.After(q.options.Visibility, d.timeOut)
	}
	o := ask.Operation{
		ID: ask.ID(m.content), Verb: q.options.Verb, Endpoint: q.options.Endpoint, Client: m.client, Key: m.key, Arg: m.content, Background: patience,
	}
	most := q.options.Deliveries
	if q.options.Unlimited || q.options.WorkerTimeout > 0 {
		most = DeliveriesMax
	}
	caller.Do(o.Attempt((m.deliveries-1)%most, most), d.sent.Add(patience), d)
}

// patience returns how often the queue looks whether a worker is still there.
func (q *Queue) patience() time.Duration {
	return min(cmp.Or(q.options.WorkerTimeout, q.options.Visibility), q.options.Visibility)
}

// unheard tells whether a delivery has ended because its worker was gone. A worker that fails
// says so, a broken connection is noticed sooner, and a time-out of the call limits the job.
func (d *delivery) unheard(a *ask.Answer) bool {
	q := d.queue
	return q.options.WorkerTimeout > 0 && q.workers.balanced.Policies.Timeout == 0 && isSilence(a) && q.env.Monotonic().Sub(d.sent) >= q.patience()/4
}

func isSilence(a *ask.Answer) bool {
	return a.Outcome == ask.Unknown && (a.Reason == ask.NoAnswer || a.Reason == ask.SilentBackend)
}

// latest tells whether no other delivery has taken the message since.
func (d *delivery) latest() bool { return d.number == d.turn }

// Overdue hears that the worker is still at the message when the queue has looked.
func (d *delivery) Overdue() {
	q := d.queue
	if q.patience() == q.options.Visibility && !d.ended {
		d.timeOut()
	}
	if c := d.consumer; c != nil && q.contact(c).Silent {
		q.push()
	}
}

// timeOut offers the message to other workers, while this one goes on with it.
func (d *delivery) timeOut() {
	if !d.late {
		d.late = true
		d.offer()
	}
}

// refusedPause is the time until a message that no worker accepted is tried again.
const refusedPause = time.Second

// Answered hears from the workers.
func (d *delivery) Answered(_ *ask.Caller, _ *ask.Operation, a *ask.Answer) {
	if !d.relayed || !d.ignoresBalancer(a) {
		d.hear(a)
	}
}

func (d *delivery) hear(a *ask.Answer) {
	q, m := d.queue, d.message
	switch {
	case d.ended:
		if a.Outcome == ask.OK && !q.poison(m) {
			q.options.Ledger.worked(m.content)
		}
	case isSilence(a) && d.stall():
	case d.unheard(a):
		if d.consumer == nil { // a real worker that is gone would not have got it
			m.excused++
		}
		d.abandon()
	default:
		d.end(a)
	}
}

// abandon ends a delivery whose worker is gone.
func (d *delivery) abandon() {
	d.queue.env.Tell(unanswered, 1)
	d.end(&ask.Answer{Reason: ask.NoAnswer})
}

// end frees the place of a delivery, and deletes its message or brings it back.
func (d *delivery) end(a *ask.Answer) {
	q, m := d.queue, d.message
	if q.busy--; d.consumer != nil {
		d.consumer.held--
	}
	if d.ended = true; d.relayed {
		q.relays.remove(d)
	}
	d.alarm.Stop()
	q.options.Ledger.ended(m)
	if a.Outcome == ask.Fail {
		q.options.Ledger.refused(m.content, q.options.CountRefusals)
	}
	if q.deposed { // the next leader delivers the message again
		if a.Outcome == ask.OK && !q.poison(m) {
			q.options.Ledger.worked(m.content)
		}
		return
	}
	refused := a.Outcome == ask.Fail && !q.options.CountRefusals
	q.adapt(refused)
	switch {
	case a.Outcome == ask.OK && !q.poison(m):
		d.done()
	case !d.latest():
	case refused && (m.state == kept || q.options.AtMostOnce):
		m.takeBack(d.pauseAfterRefusal())
	default:
		d.failed()
	}
	q.push()
}

// done deletes the message, unless the acknowledgement is too late for that.
func (d *delivery) done() {
	q, m := d.queue, d.message
	switch {
	case q.options.AtMostOnce:
		q.options.Ledger.handled(m)
	case m.state == kept && q.options.Late.deletes(d.late, !d.latest()):
		q.acknowledge(m.content, nobody, func() {})
	default:
		q.options.Ledger.worked(m.content)
		if d.latest() {
			m.show()
		}
	}
}

// failed brings back a message that a worker may have got, and has not acknowledged.
func (d *delivery) failed() {
	q, m := d.queue, d.message
	wait := q.options.Requeue
	if wait != nil && m.deliveries > DeliveriesMax { // time must pass even if deliveries take none
		least := max(*wait, time.Millisecond)
		wait = &least
	}
	if d.late || wait != nil && *wait == 0 { // before a younger message takes the free place
		m.show()
		return
	}
	if wait != nil {
		m.hidden = min(m.hidden, q.env.Monotonic().Add(*wait))
	}
	m.hide(m.show)
}

// pauseAfterRefusal returns how long the message waits: not at all if the queue skips the consumer or balancer that refused it.
func (d *delivery) pauseAfterRefusal() time.Duration {
	byBalancer := d.consumer == nil && d.queue.relays.diverged
	if byBalancer || d.consumer != nil && d.consumer.refuses(d.queue.env) {
		return 0
	}
	return refusedPause
}

// takeBack undoes a delivery that certainly reached no worker.
func (m *message) takeBack(pause time.Duration) {
	q := m.queue
	m.deliveries--
	m.hidden = q.env.Monotonic().Add(pause)
	m.state = kept
	q.messages[m.content] = m
	q.ready.Delete(m)
	q.options.Ledger.waits(m)
	q.keep(m, nobody, func() {})
	m.hide(m.show)
}
