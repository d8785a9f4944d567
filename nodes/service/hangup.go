package service

import "time"

// HangUp is what a machine does when the caller of a request stops waiting. It learns that only
// of a request that is a nodes.Exchange.
type HangUp uint8

const (
	Ignore HangUp = iota // it goes on
	Leave                // the request leaves the queue, and begins no further call or work
	Abort                // its present work ends, too
)

// watch lets the visit hear of a hang-up. It tells whether the caller is still there.
func (v *visit) watch() bool {
	if v.exchange = v.request.Exchange(v.machine.env); v.exchange.HungUp() {
		v.end(Expired)
		return false
	}
	v.exchange.OnHangUp(func() {
		isQueued := !v.holds && !v.calling
		if v.job.Stop() || isQueued && v.machine.station.Withdraw(v) {
			v.end(Expired)
		}
	})
	return true
}

// compute keeps a core busy for the request.
func (v *visit) compute(d time.Duration, done func()) {
	m := v.machine
	if m.meters {
		v.busy += m.env.Slowed(d)
	}
	if m.options.HangUp == Abort {
		v.job = m.env.StartJob(d, done)
	} else {
		m.env.Work(d, done)
	}
}
