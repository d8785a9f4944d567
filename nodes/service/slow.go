package service

import (
	"time"

	"nines/nodes"
	"nines/nodes/ask"
)

// buffer reads the request of a slow client without a thread. Its visit begins after that.
func (m *Machine) buffer(request nodes.Request, r ask.Request) {
	wait, outcome := m.reading(r.Sending, r.Remaining)
	m.buffered++
	m.env.After(wait, func() {
		m.buffered--
		if r.Sending = 0; r.Remaining > 0 {
			r.Remaining = max(r.Remaining-wait, 1)
		}
		if v := m.visit(request, r); outcome != Answered {
			v.end(outcome)
		} else {
			m.enter(v)
		}
	})
}

// read holds the thread for the rest of a slow client's request. What the client has sent while
// the request waited for its turn is there at once. Limits apply only to a whole request.
func (v *visit) read() {
	m, now := v.machine, v.machine.env.Monotonic()
	wait, outcome := m.reading(v.came.Add(v.asked.Sending).Sub(now), max(v.deadline.Sub(now), 1))
	v.asked.Sending = 0 // calls made for it are not slow
	m.env.After(max(wait, 0), func() {
		if outcome != Answered {
			v.end(outcome)
		} else if m.admission == nil || m.admission.admits(v) {
			v.begin()
		}
	})
}

// reading returns how long the machine waits for a request that needs some more time, and Answered
// if it gets it. The client hangs up after remaining; 0: never.
func (m *Machine) reading(needs, remaining time.Duration) (time.Duration, Outcome) {
	wait, outcome := needs, Answered
	if remaining > 0 && remaining < wait {
		wait, outcome = remaining, Expired
	}
	if timeout := m.options.Overload.HeaderTimeout; timeout > 0 && timeout < wait {
		wait, outcome = timeout, Unread
	}
	return wait, outcome
}
