package nodes

import (
	"time"

	"nines/sim"
)

// Answering is a Protocol that answers every call sooner or later, unless its node crashes.
// A call that lingers waits for it without a limit.
type Answering interface {
	// AnswersEveryCall does nothing. It marks the protocol.
	AnswersEveryCall()
}

// Awaiting is a Protocol whose lingering calls can outlast a pause of the called process.
type Awaiting interface {
	// Awaits tells whether it still waits for a peer that is paused.
	Awaits(peer ID) bool
}

const (
	// flightMax is how long a lingering call waits for a request or an answer that is in the network.
	flightMax = time.Second
	// holdMax is how long it waits for a protocol that is not Answering, which may have dropped it.
	holdMax = time.Minute
)

// lingering is what a connection knows of a call that outlasts its time-out.
type lingering struct {
	period   time.Duration
	extended func(by time.Duration)
	holder   *Env     // that has the request and has not answered; nil: a message is in the network
	until    sim.Time // in true time; no answer comes later
}

// Linger lets a call outlast its time-out while the called process has the request and has
// not answered, as a connection with keep-alives does. The call is looked at again every
// period, but at most once a second. It times out when the process is then gone or paused, or
// the request or the answer was lost. extended hears each time how much longer the call waits;
// it may be nil. Call Linger in the event that made the call.
func (a Alarm) Linger(period time.Duration, extended func(by time.Duration)) {
	if !a.IsSet() {
		return
	}
	c := a.alarm.env.node.cluster
	c.alarms.lingers = true
	a.alarm.linger = &lingering{period: max(period, flightMax), extended: extended, until: c.engine.Now().Add(flightMax)}
}

// lingeringOf returns the state of a call; nil if it does not linger.
func (s *alarms) lingeringOf(call uint64) *lingering {
	if !s.lingers || call == 0 {
		return nil
	}
	if a := s.find(call); a != nil {
		return a.linger
	}
	return nil
}

// took notes that the process has got the request of a call.
func (env *Env) took(call uint64) {
	c := env.node.cluster
	if l := c.alarms.lingeringOf(call); l != nil {
		l.holder, l.until = env, c.engine.Now().Add(holdMax)
		if _, answers := env.protocol.(Answering); answers {
			l.until = sim.Never
		}
	}
}

// replied notes that the answer to a call is on its way.
func (env *Env) replied(call uint64) {
	c := env.node.cluster
	if l := c.alarms.lingeringOf(call); l != nil {
		l.holder, l.until = nil, c.engine.Now().Add(flightMax)
	}
}

// extend puts off the time-out of a lingering call if an answer can still come, and tells whether it did.
func (a *alarm) extend() bool {
	l, c := a.linger, a.env.node.cluster
	now := c.engine.Now()
	holderStopped := l.holder != nil && (!l.holder.live || l.holder.node.paused)
	caller, mayAwait := a.env.protocol.(Awaiting)
	by := l.period
	switch {
	case mayAwait && c.Node(a.to).paused && caller.Awaits(a.to):
	case now >= l.until || holderStopped:
		return false
	case l.until != sim.Never:
		by = min(by, l.until.Sub(now))
	}
	a.schedule(c.kinds.timeout, by)
	if l.extended != nil {
		l.extended(by)
	}
	return true
}
