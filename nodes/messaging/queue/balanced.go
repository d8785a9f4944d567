package queue

import (
	"slices"
	"time"

	"nines/nodes"
	"nines/nodes/ask"
)

// Balancer is that of the workers. Real consumers have none, so a queue uses it only while it makes no
// difference: it is neutral, no message waits for a place, and each delivery has been taken once, by a
// consumer with room, and has ended with that consumer's answer. From then on the queue chooses the consumers.
//
// Until then, nothing in this file sets a timer, sends or draws.
type Balancer interface {
	// IsNeutral tells whether it chooses among exactly the machines that run, and these are alike.
	IsNeutral(queue nodes.ID) bool
	// Watch tells a function of each job that a machine takes, with a nil answer, and of each that
	// it answers. It replaces the function of the last call.
	Watch(func(machine nodes.ID, job ask.ID, answer *ask.Answer))
}

// relays is what a queue knows of its deliveries through the Balancer.
type relays struct {
	open     map[ask.ID][]*delivery // by ID.Operation
	indexOf  map[nodes.ID]int       // among the consumers
	diverged bool                   // one has not gone as a direct one would
}

// relay is the part of a delivery that concerns the Balancer.
type relay struct {
	relayed  bool
	job      ask.ID      // as its consumer got it
	answer   *ask.Answer // of the consumer; nil: none has come
	lost     bool        // the consumer has answered while it was cut off
	detached bool        // the queue hears the consumer itself, and no longer the balancer
	checking nodes.Alarm
}

func (q *Queue) watchBalancer(b Balancer) {
	q.relays = relays{open: make(map[ask.ID][]*delivery), indexOf: make(map[nodes.ID]int)}
	for i := range q.consumers {
		q.relays.indexOf[q.consumers[i].machine] = i
	}
	b.Watch(func(machine nodes.ID, job ask.ID, answer *ask.Answer) {
		if answer == nil {
			q.jobTaken(machine, job)
		} else {
			q.jobAnswered(machine, job, answer)
		}
	})
}

// keepsBalancer tells whether the Balancer still makes no difference.
func (q *Queue) keepsBalancer() bool {
	b, waits := q.options.Consumers.Balancer, q.ready.Len() > 0
	if b == nil || q.relays.diverged || waits && q.busy >= q.options.Prefetch {
		return false
	}
	isIdle := !waits && q.busy == 0
	return isIdle || b.IsNeutral(q.env.ID()) && !q.restartLostJobs()
}

// restartLostJobs tells whether a consumer has restarted since it took a job that is still open.
func (q *Queue) restartLostJobs() bool {
	return q.contactsChanged() && slices.ContainsFunc(q.consumers, func(c consumer) bool {
		return c.held > 0 && q.contact(&c).Incarnation != c.contact.Incarnation
	})
}

func (r *relays) add(d *delivery) {
	key := ask.ID(d.content).Operation()
	d.relayed, r.open[key] = true, append(r.open[key], d)
}

func (r *relays) remove(d *delivery) {
	key := ask.ID(d.content).Operation()
	if r.open[key] = slices.DeleteFunc(r.open[key], func(x *delivery) bool { return x == d }); len(r.open[key]) == 0 {
		delete(r.open, key)
	}
}

// jobTaken counts a delivery towards the prefetch of the consumer that the balancer chose.
func (q *Queue) jobTaken(machine nodes.ID, job ask.ID) {
	open := q.relays.open[job.Operation()]
	i := slices.IndexFunc(open, func(d *delivery) bool { return d.consumer == nil || d.job == job })
	if i < 0 {
		return
	}
	d, chosen := open[i], q.relays.indexOf[machine]
	if d.consumer != nil { // the balancer has repeated it
		q.relays.diverged = true
		return
	}
	c := &q.consumers[chosen]
	if c.held == 0 {
		c.contact.Incarnation = q.contact(c).Incarnation
	}
	d.consumer, d.job, q.turn = c, job, chosen+1
	c.held++
	c.add(d)
	if prefetch := q.options.Consumers.Prefetch; prefetch > 0 && c.held > prefetch {
		q.relays.diverged = true
	}
	if q.direct {
		d.detach()
	}
}

// jobAnswered keeps the answer of a consumer, unless a direct connection would lose it.
func (q *Queue) jobAnswered(machine nodes.ID, job ask.ID, answer *ask.Answer) {
	for _, d := range q.relays.open[job.Operation()] {
		if d.consumer == nil || d.consumer.machine != machine || d.job != job || d.answer != nil || d.lost {
			continue
		}
		if d.lost = !q.contact(d.consumer).Heard(); !d.lost {
			d.answer = answer
		}
		if d.detached && !d.lost {
			d.checkAfter(0)
		}
	}
}

// callsPlainly tells whether no policy of the call can end a delivery in the place of its consumer.
func (q *Queue) callsPlainly() bool {
	p := &q.workers.balanced.Policies
	return max(p.Timeout, p.Deadline) == 0 && p.Retry == nil && p.Hedge == nil && p.Backup == "" && p.Breaker == nil && p.Bulkhead == nil
}

// ignoresBalancer takes the balancer's answer, and tells whether the delivery goes by its consumer instead.
func (d *delivery) ignoresBalancer(a *ask.Answer) bool {
	q := d.queue
	if d.ended {
		return d.detached
	}
	isConsumers := a.Outcome == ask.OK || d.answer != nil && !isSilence(a)
	if !isConsumers && q.callsPlainly() {
		q.relays.diverged = true
	}
	if q.relays.diverged {
		q.choosesConsumers()
	}
	if d.detached && d.consumerEnded() { // as a reset would tell
		d.checkAfter(0)
	}
	return d.detached
}

// detach lets a delivery go on as if it had been sent straight to its consumer, so that the balancer's
// time-outs, retries and failures no longer concern it.
func (d *delivery) detach() {
	q := d.queue
	if d.detached = q.callsPlainly(); !d.detached {
		return
	}
	if d.answer != nil || d.consumerEnded() {
		d.checkAfter(0)
	} else {
		d.checkAfter(q.patience() - q.env.Monotonic().Sub(d.sent)%q.patience())
	}
}

// consumerEnded tells whether the process that took the delivery was killed or replaced.
func (d *delivery) consumerEnded() bool {
	contact := d.queue.contact(d.consumer)
	return contact.Closed || contact.Incarnation != d.consumer.contact.Incarnation
}

func (d *delivery) checkAfter(wait time.Duration) {
	d.checking.Stop()
	d.checking = d.queue.env.After(wait, d.check)
}

// check does for a detached delivery what a lingering call does for a direct one.
func (d *delivery) check() {
	q := d.queue
	contact := q.contact(d.consumer)
	isGivenUp := contact.Silent && q.grace(d.consumer, contact) == 0
	switch {
	case d.answer != nil:
		d.hear(d.answer)
	case d.ended:
	case d.lost || isGivenUp || d.consumerEnded():
		d.hear(&ask.Answer{Reason: ask.NoAnswer})
	default:
		d.checkAfter(q.patience())
		d.Overdue()
	}
}
