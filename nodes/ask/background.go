package ask

import (
	"time"

	"nines/nodes"
	"nines/sim"
)

// Reminded is an Asker that wants to know when a request for a Background operation is
// still being worked on at its deadline. It may be told more than once.
type Reminded interface {
	Overdue()
}

// detach returns the deadline that ends the call. A Background operation has none; the one
// that was given only says when its request is first looked at.
func (k *call) detach(deadline sim.Time) sim.Time {
	if k.asked.Background == 0 {
		return deadline
	}
	k.due = deadline
	return sim.Never
}

// pace completes an attempt of a Background operation. With a time-out the caller does hang
// up, so the attempt is an ordinary one. Otherwise it gets at least half a period, because
// clients divide that time among the machines that they try.
func (t *try) pace(now sim.Time) {
	switch period := t.Background; {
	case period == 0:
	case t.Until != sim.Never:
		t.Background = 0
	case t.call.due != sim.Never && t.call.due.Sub(now) > period/2:
		t.Until = t.call.due
	default:
		t.Until = now.Add(period)
	}
}

// linger keeps a request of a Background operation open while its machine works on it.
func (t *try) linger(request nodes.Alarm) {
	if t.Background == 0 {
		return
	}
	if t.extended == nil {
		t.extended = t.extend
	}
	request.Linger(t.Background, t.extended)
}

func (t *try) extend(by time.Duration) {
	t.Until = max(t.Until, t.call.caller.env.Monotonic().Add(by))
	if !t.call.won {
		t.call.Overdue()
	}
}

// Overdue tells the asker. The caller of a backup tells the call that it stands in for.
func (k *call) Overdue() {
	if asker, ok := k.asker.(Reminded); ok {
		asker.Overdue()
	}
}
