package ask

import (
	"slices"
	"time"

	"nines/nodes"
	"nines/sim"
)

// try is one attempt of a call, with the requests that its client sends for it. A call has
// several at a time only if it is hedged.
type try struct {
	Attempt
	call   *call
	parked *Turn  // its last request in the journal, while another try has the record
	lease  *lease // nil: requests are plain calls
	heard  Heard  // of the last request

	current request   // or rest
	silent  []request // that may still be answered

	answered func(nodes.Message, bool) // the method hear, bound once
	woken    func()                    // the method wake, bound once
	extended func(time.Duration)       // the method extend, bound once
}

// request is a machine that was asked.
type request struct {
	nodes.Alarm
	machine nodes.ID
	sent    sim.Time // in true time
}

// begin makes the next attempt of a call, which has time until an instant.
func (t *try) begin(k *call, now, until sim.Time, avoid []nodes.ID) {
	if t.call == nil {
		t.call, t.answered, t.woken = k, t.hear, t.wake
	}
	k.caller.Journal.attempt(k.record)
	t.parked, t.heard = nil, Nothing
	t.Attempt = Attempt{} // filled in place, because it is large
	t.Operation = k.asked
	t.Until, t.Avoid = until, avoid
	t.Operation.become(k.attempts, k.caller.most)
	t.pace(now)
	k.attempts++
	k.live++
	if k.caller.connected != nil {
		t.acquire(now)
		return
	}
	t.start(now)
}

// start hands the attempt to its client.
func (t *try) start(now sim.Time) {
	if c := t.call.caller.conductor; c != nil {
		t.conduct(c, now)
		return
	}
	t.proceed(now, Nothing, nil)
}

// proceed does what the client says, as long as the attempt has time.
func (t *try) proceed(now sim.Time, heard Heard, m nodes.Message) {
	k, c := t.call, t.call.caller
	if k.won { // the client learns how the request ended, but gets no time for another
		t.Until = min(t.Until, now)
	}
	var step Step
	if t.lease == nil {
		step = c.Client.Next(now, &t.Attempt, heard, forClient(m))
	} else {
		step = t.lease.next(now, heard, m)
	}
	if heard != Nothing && heard != Woken {
		t.note()
	}
	wait := t.Until.Sub(now)
	if step.For > 0 {
		wait = min(wait, step.For)
	}
	switch {
	case wait <= 0 || step == Step{}:
		t.end(now)
	case step.Message == nil:
		t.current.Alarm = c.env.After(wait, t.woken)
	default:
		t.Machine = step.To
		t.Turns++
		k.turnTo(t)
		c.Journal.send(k.record, &t.Attempt, k.until(k.deadline))
		t.send(now, step, wait)
	}
}

// send makes the request of a step, and waits so long before the client may turn elsewhere.
func (t *try) send(now sim.Time, step Step, patience time.Duration) {
	c, left := t.call.caller, t.Until.Sub(now)
	var link *nodes.Conn
	if t.lease != nil {
		link = t.lease.linkTo(step.To)
	}
	t.current = request{machine: step.To, sent: t.call.until(now)}
	if t.Background > 0 { // it notices a lost message or machine by itself
		t.current.Alarm = c.env.CallPatiently(step.To, step.Message, patience, left, t.answered)
	} else {
		t.current.Alarm = c.env.CallTCP(&c.Policies.TCP, link, step.To, step.Message, patience, left, t.answered)
	}
	if t.linger(t.current.Alarm); t.lease != nil {
		t.lease.exchange, t.lease.sent = t.current.Over(link, t.lease.query), now
	}
}

// note writes into the journal how the last request ended.
func (t *try) note() {
	k := t.call
	if k.won {
		k.caller.Journal.lost(t.parked, &t.Answer)
		return
	}
	k.turnTo(t)
	k.caller.Journal.hear(k.record, &t.Answer)
}

// hear hears the answer of a machine, or the lack of one. Whoever has turned to another
// machine still takes the answer of the first.
func (t *try) hear(answer nodes.Message, ok bool) {
	if i := slices.IndexFunc(t.silent, func(r request) bool { return !r.IsSet() }); i >= 0 {
		answered := t.silent[i]
		t.silent = slices.Delete(t.silent, i, i+1)
		if _, turnedAway := answer.(Unavailable); ok && !turnedAway {
			t.late(answered, answer)
		}
		return
	}
	heard := Answered
	switch a := answer.(type) {
	case nil:
		heard = Silence
		if t.current.IsSet() && t.call.won {
			return // no other machine is to be asked, so patience has no meaning
		}
		if t.current.IsSet() {
			t.silent = append(t.silent, t.current)
		}
	case nodes.Refusal, nodes.ConnectTimeout:
		heard = Refused
	case Unavailable:
		heard = Refused
		if a.Forwarded {
			heard = Silence
		}
	}
	if t.heard = heard; t.lease != nil || t.call.caller.Policies.RetryOn != 0 {
		t.lookBehind(answer)
	}
	t.proceed(t.call.caller.env.Monotonic(), heard, answer)
}

// forClient returns a message as a Client knows it, which has no connections.
func forClient(m nodes.Message) nodes.Message {
	if _, timedOut := m.(nodes.ConnectTimeout); timedOut {
		return Unavailable{Reason: ConnectTimedOut}
	}
	return m
}

// late takes the answer of a machine that was silent for too long, if it is a good one.
func (t *try) late(r request, answer nodes.Message) {
	k, c := t.call, t.call.caller
	now, before := c.env.Monotonic(), t.Attempt
	t.Machine = r.machine
	c.Client.Next(now, &t.Attempt, Late, answer)
	if t.Outcome != OK {
		t.Attempt = before
		return
	}
	if k.won {
		c.Journal.lost(t.parked, &t.Answer)
	} else {
		k.turnTo(t)
		c.Journal.late(k.record, &t.Attempt, r.sent)
	}
	t.end(now)
}

func (t *try) wake() {
	now := t.call.caller.env.Monotonic()
	if t.call.won {
		t.end(now)
		return
	}
	t.proceed(now, Woken, nil)
}

// end stops waiting, and tells the call. It must be called exactly once for each attempt, because
// it gives back the connection and the call counts its live attempts.
func (t *try) end(now sim.Time) {
	t.current.Stop()
	for _, r := range t.silent {
		r.Stop()
	}
	if t.silent = t.silent[:0]; t.lease != nil {
		t.lease.release()
	}
	t.call.ended(now, t)
}
