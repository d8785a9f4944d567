package ask

import (
	"nines/nodes"
	"nines/sim"
)

// Conductor is a Client whose attempts are conversations with several machines, as when a
// file is written to three of them. It sends its own messages and keeps its own timers.
// Next is called once for an attempt, and only names the machine that the journal shows.
type Conductor interface {
	Client
	// Conduct begins an attempt, and calls done in a later event, unless stop is called before.
	Conduct(o Operation, done func(Answer)) (stop func())
}

// conduct leaves an attempt to a Conductor, for as long as it has time.
func (t *try) conduct(client Conductor, now sim.Time) {
	k, c := t.call, t.call.caller
	if now >= t.Until {
		t.end(now)
		return
	}
	t.Machine, t.Turns = client.Next(now, &t.Attempt, Nothing, nil).To, 1
	k.turnTo(t)
	c.Journal.send(k.record, &t.Attempt, k.until(k.deadline))
	done := func(a Answer) {
		if t.Answer = a; c.env.Monotonic() < t.Until {
			t.heard = Answered
			if proxy, ok := client.(interface{ LastAnswer() nodes.Message }); ok {
				t.lookBehind(proxy.LastAnswer())
			}
		}
		t.note()
		t.end(c.env.Monotonic())
	}
	stop := client.Conduct(t.Operation, done)
	if t.Background > 0 { // only the client's own time-outs end it
		t.current.Alarm = c.env.After(t.Until.Sub(now), k.Overdue)
		t.Until = sim.Never
	} else if t.Until != sim.Never {
		t.current.Alarm = c.env.After(t.Until.Sub(now), func() {
			stop()
			done(Answer{Reason: NoAnswer})
		})
	}
}

// The reasons of answers that tell of silence.
const (
	NoAnswer      = "no answer"                  // the caller heard nothing
	SilentBackend = "the machine did not answer" // a balancer heard nothing
)
