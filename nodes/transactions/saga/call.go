package saga

import (
	"nines/nodes/ask"
	"nines/nodes/internal/replicated"
)

// rounds is after how many repetitions of a call its attempts have the same identities again.
// The systems behind it need the remaining bits for their own retries.
const rounds = 1024

// pending is a call under way.
type pending struct {
	orchestrator *orchestrator
	order        *order
	call         *Call
	epoch        int64
	done         func(result)
}

// call asks another system for an order. All rounds have one operation, and so one idempotency key.
func (o *orchestrator) call(s *order, c *Call, round int64, done func(result)) {
	op := ask.Operation{ID: s.id, Verb: c.Verb, Endpoint: c.Endpoint, Client: s.client, Key: s.keyOf(c)}
	if c.Verb.Takes("NEW") {
		op.Arg = ask.Value(op.ID)
	}
	op = op.Beside(c.Beside).Attempt(round%rounds, rounds)
	if o.callers[c] == nil {
		o.callers[c] = c.Dial(o.env)
		o.dialed = append(o.dialed, o.callers[c])
	}
	o.Journal.note(s, Event{What: Asked, Call: c})
	replicated.Within(o.env, s.cause, func() {
		o.callers[c].Do(op, o.env.Monotonic().Add(c.Limit), &pending{o, s, c, o.epoch, done})
	})
}

func (s *order) keyOf(c *Call) uint64 {
	if c.ByClient {
		return s.client
	}
	return s.key
}

// Answered hears how the call has ended. A compare-and-set that finds another value, and a
// transaction that rolls back, say no as well.
func (p *pending) Answered(_ *ask.Caller, _ *ask.Operation, a *ask.Answer) {
	r := [...]result{ask.OK: succeeded, ask.Fail: failed, ask.Unknown: unknown}[a.Outcome]
	if r == succeeded && (a.Declined || a.Mismatch) {
		r = declined
	}
	o := p.orchestrator
	o.Journal.note(p.order, Event{What: Answered, Call: p.call, Outcome: a.Outcome, Declined: r == declined, Strays: a.Strays, Reason: a.Reason})
	if o.epoch == p.epoch {
		p.done(r)
	}
}
