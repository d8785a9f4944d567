package saga

import (
	"fmt"
	"time"

	"nines/nodes"
	"nines/nodes/ask"
	"nines/nodes/consensus/host"
	"nines/nodes/internal/replicated"
	"nines/sim"

	"github.com/google/btree"
)

// orchestrator makes the calls that the state asks for, while its machine leads.
type orchestrator struct {
	replicated.WholeLog
	state
	member  *host.Member
	env     *nodes.Env
	callers map[*Call]*ask.Caller
	dialed  []*ask.Caller
	phase   time.Duration // of the polls

	serving bool
	// epoch counts the changes of serving. A call or a timer remembers it, and does nothing if it
	// has changed, so a leader that has stepped down starts no further call.
	epoch int64
}

func newOrchestrator(options *Options, m *host.Member) *orchestrator {
	o := &orchestrator{member: m, env: m.Env, callers: make(map[*Call]*ask.Caller)}
	o.state = state{Options: options, orders: make(map[ask.ID]*order), open: btree.NewG(degree, func(a, b *order) bool { return a.number < b.number })}
	if o.Poll > 0 {
		o.phase = o.env.Phase("relay", o.Poll)
	}
	for i := 0; o.TwoPhase && i < len(o.Steps); i++ {
		o.addRelay(o.Steps[i].Commit, 0)
		o.addRelay(o.Steps[i].Undo, 0)
	}
	for i := 0; o.Outbox && i < len(o.Publish); i++ {
		o.addRelay(o.Publish[i], o.Poll)
	}
	return o
}

// Lead takes over the unfinished orders, or hangs up on those who wait for them. A new leader
// resumes no order before its takeover record is applied. From then on the log rejects the results
// of earlier leaders.
func (o *orchestrator) Lead(leads bool) {
	o.serving = leads
	o.epoch++
	for _, r := range o.relays {
		r.sending = sending{}
	}
	if !leads {
		for _, s := range o.unfinished() {
			o.answer(s, ask.Answer{Reason: "leadership lost"})
		}
		return
	}
	left, cause := o.unfinished(), o.env.Cause()
	o.log(cause, func() {
		if len(left) > 0 {
			o.env.Tell(Resumed, int64(len(left)))
		}
		for _, s := range left {
			s.cause = cause
			o.Journal.note(s, Event{What: TakenOver})
			o.advance(s)
		}
		o.wakeRelays()
	}, takeover)
}

// log makes a record durable and applies it. Then it goes on in a cause, unless the record was
// stale or the epoch is over.
func (o *orchestrator) log(cause sim.Cause, then func(), words ...uint64) {
	o.propose(cause, func(a ask.Answer) {
		if a.Outcome == ask.OK && o.serving {
			then()
		}
	}, words...)
}

func (o *orchestrator) propose(cause sim.Cause, done func(ask.Answer), words ...uint64) {
	record := host.Encode(nil, words...)
	applied := func(a ask.Answer) { replicated.Within(o.env, cause, func() { done(a) }) }
	if o.Volatile {
		applied(o.Apply(0, record))
	} else {
		o.member.Propose(0, record, applied)
	}
}

// Receive begins an order, unless an earlier attempt has.
func (o *orchestrator) Receive(request nodes.Request) {
	r, ok := request.Message.(ask.Request)
	switch {
	case !ok:
		panic(fmt.Sprintf("saga: unknown message %T from %d", request.Message, request.From))
	case !o.serving:
		o.reply(request, o.member.Refusal())
	case r.Verb != Place:
		o.reply(request, ask.Answer{Outcome: ask.Fail, Reason: "a saga cannot " + r.Verb.Name})
	default:
		id, incarnation := r.ID.Operation(), o.env.Draw("life")
		o.propose(request.Cause(), func(a ask.Answer) { o.began(id, request, a.Outcome == ask.OK) }, begun, uint64(id), r.Client, r.Key, incarnation.Uint64())
	}
}

func (o *orchestrator) began(id ask.ID, request nodes.Request, fresh bool) {
	s := o.orders[id]
	if s == nil || !o.serving {
		o.reply(request, ask.Answer{Reason: "leadership lost"})
		return
	}
	s.waiting = append(s.waiting, request)
	if fresh {
		s.cause = request.Cause()
		o.advance(s)
	} else {
		o.tell(s)
	}
}

// advance does what the last record of an order asks for. That record must have been applied, so
// that the log knows of an order before any of its steps is called.
func (o *orchestrator) advance(s *order) {
	o.tell(s)
	switch {
	case s.phase >= Completed:
		o.publish(s)
		o.wakeRelays()
	case s.failures > 0:
		o.later(s.failures, func() { o.work(s, s.step) })
	default:
		o.work(s, s.step)
	}
}

// work calls a step or its compensation, and logs the result. Only the last vote of a two-phase
// commit needs a record.
func (o *orchestrator) work(s *order, step int64) {
	c, version := o.Steps[step].Do, s.version
	if s.phase == Undoing {
		c = o.Steps[step].Undo
	}
	o.call(s, c, int64(version), func(r result) {
		if o.TwoPhase && r == succeeded && step+1 < int64(len(o.Steps)) {
			o.work(s, step+1)
			return
		}
		o.log(s.cause, func() { o.advance(s) }, answered, uint64(s.id), version, uint64(step), uint64(r))
	})
}

// publish makes the calls that have no outbox, once. A crash after the order's last record loses
// them, which is the dual write that the outbox is there to avoid.
func (o *orchestrator) publish(s *order) {
	for i := 0; s.phase == Completed && !o.Outbox && i < len(o.Publish); i++ {
		o.call(s, o.Publish[i], 0, func(result) {})
	}
}

// later calls f after the wait that follows so many failures.
func (o *orchestrator) later(failures int64, f func()) {
	draws := o.env.Draw("backoff")
	o.after(o.Backoff.Wait(failures, 0, &draws), f)
}

func (o *orchestrator) after(d time.Duration, f func()) {
	epoch := o.epoch
	o.env.After(d, func() {
		if o.epoch == epoch {
			f()
		}
	})
}

// tell answers those who wait for an order, as soon as its end is certain.
func (o *orchestrator) tell(s *order) {
	switch {
	case o.Accepts || s.phase == Completed:
		o.answer(s, ask.Answer{Outcome: ask.OK})
	case s.declined:
		o.answer(s, ask.Answer{Outcome: ask.OK, Declined: true, Reason: "declined"})
	case s.phase != Doing:
		o.answer(s, ask.Answer{Reason: "a step failed"}) // unknown, because steps may stay done
	}
}

func (o *orchestrator) answer(s *order, a ask.Answer) {
	for _, request := range s.waiting {
		o.reply(request, a)
	}
	s.waiting = nil
}

func (o *orchestrator) reply(r nodes.Request, a ask.Answer) { replicated.Reply(o.env, r, a) }

// Crashed tells the callers, whose breakers end with the machine.
func (o *orchestrator) Crashed() {
	for _, c := range o.dialed {
		c.Crashed()
	}
}

// KeptCauses names the orders whose rows or calls wait.
func (o *orchestrator) KeptCauses(keep func(sim.Cause)) {
	for _, r := range o.relays {
		r.rows.Ascend(func(w *row) bool {
			keep(w.order.cause)
			return true
		})
	}
	for _, c := range o.dialed {
		c.KeptCauses(keep)
	}
}
