package primary

import (
	"time"

	"nines/nodes"
	"nines/nodes/detection"
	"nines/nodes/routing/balancer"
	"nines/sim/dist"
)

// Stages are the waits of a fail-over besides the detector's time-out. The zero value has none.
// A wait for the old primary ends when it answers, or refuses because its process is dead.
type Stages struct {
	Since  Since
	Killed time.Duration // from a broken connection to the suspicion; 0: the detector decides

	Delay   dist.Distribution // from the suspicion to the candidacy, drawn by each backup
	Probe   time.Duration     // the winner asks the old primary once, with this time-out
	CatchUp time.Duration     // the winner awaits its current heartbeat to the old primary, which has this time-out
	Takes   dist.Distribution // from then until it takes requests
	Linger  time.Duration     // backups stay with the old primary for so long after its last message
}

// Since says from when the detector counts. All but the first need a fixed time-out.
type Since uint8

const (
	// SinceHeartbeat counts from the last heartbeat.
	SinceHeartbeat Since = iota
	// SinceMessage counts from the last heartbeat or shipment.
	SinceMessage
	// SinceMiss counts from the first heartbeat that is missed, or from a broken connection.
	SinceMiss
)

// Longest returns about how much the stages can add to a fail-over.
func (s Stages) Longest() time.Duration {
	return 2*longest(s.Delay) + max(max(s.Probe, s.CatchUp)+longest(s.Takes), s.Linger)
}

// longest returns a time that few draws exceed.
func longest(d dist.Distribution) time.Duration {
	if d == nil {
		return 0
	}
	return time.Duration(dist.Saturate(min(3*d.Mean(), float64(forever))))
}

// connection is a call that is never answered, so it ends when the process at its other end dies.
type connection struct{}

const forever = 10 * 365 * 24 * time.Hour

// noteBeat gives a heartbeat to the detector, and keeps a connection to its sender if a break matters.
func (m *Member) noteBeat(h heartbeat) {
	s, now := &m.options.Stages, m.env.Now()
	m.lastBeat, m.broken = m.env.Monotonic(), false
	if s.Since == SinceMiss {
		m.detector = m.options.Detector(now.Add(m.options.Interval))
	} else {
		m.detector.Heartbeat(now, h.sequence)
	}
	breakMatters := s.Since == SinceMiss || s.Killed != 0
	if !breakMatters || m.connected == h.epoch && m.connection.IsSet() {
		return
	}
	m.connection.Stop()
	m.connected = h.epoch
	m.connection = m.env.CallPatiently(h.epoch.Owner, connection{}, forever, forever, func(nodes.Message, bool) { m.noteBreak() })
}

// noteBreak brings the suspicion forward, because the primary's process has died.
func (m *Member) noteBreak() {
	if m.heard != m.connected || m.role != isBackup {
		return
	}
	d := m.options.Detector(m.env.Now())
	if killed := m.options.Stages.Killed; killed > 0 {
		d = detection.NewFixedTimeout(killed, m.env.Now())
	}
	if m.broken = true; d.Deadline() < m.detector.Deadline() {
		m.detector = d
		m.review()
	}
}

// noteShipment starts the time-out again. The timer stays, and finds the new deadline when it fires.
func (m *Member) noteShipment(e Epoch) {
	if e != m.heard || m.broken {
		return
	}
	if m.detector = m.options.Detector(m.env.Now()); m.suspects {
		m.review()
	}
}

func (m *Member) draw(purpose string, d dist.Distribution) time.Duration {
	if d == nil || d.Mean() == 0 {
		return 0
	}
	draws := m.env.Draw(purpose)
	return dist.Delay(d, &draws)
}

// await goes on when a machine answers or refuses, and at the latest after a time-out.
func (m *Member) await(id nodes.ID, timeout time.Duration, then func()) {
	if timeout <= 0 {
		then()
		return
	}
	m.env.Call(id, balancer.Probe{}, timeout, func(nodes.Message, bool) { then() })
}

// takeOver opens the epoch after the waits of a winner. It sends heartbeats meanwhile, so nobody else stands.
func (m *Member) takeOver() {
	r, old := m.reign, m.last().Epoch
	open := func() {
		if m.reign == r {
			m.open = true
			m.enter(m.openingEntry(r.epoch))
		}
	}
	if old == (Epoch{}) || old.Owner == m.env.ID() {
		open()
		return
	}
	m.await(old.Owner, max(m.options.Stages.Probe, m.catchUp()), func() {
		if takes := m.draw("primary.takeover", m.options.Stages.Takes); takes > 0 {
			m.env.After(takes, open)
		} else {
			open()
		}
	})
}

// TakesOver tells whether this member has been elected, and still waits before it takes requests.
func (m *Member) TakesOver() bool { return m.role == isPrimary && !m.open }

// catchUp returns what is left of the heartbeat to a silent primary. The first one was sent an interval
// after the last that succeeded, and each further one an interval after a time-out. Between two, one is sent now.
func (m *Member) catchUp() time.Duration {
	timeout, interval := m.options.Stages.CatchUp, m.options.Interval
	if spent := m.env.Monotonic().Sub(m.lastBeat)%(interval+timeout) - interval; spent > 0 {
		return timeout - spent
	}
	return timeout
}

// linger notes a message of a primary. If that is a new one, its shipments wait until the
// request to the old one has ended.
func (m *Member) linger(e Epoch) {
	now, old := m.env.Monotonic(), m.shipper
	if old != (Epoch{}) && old.Owner != e.Owner && !m.lingers {
		m.lingers = true
		m.await(old.Owner, m.lastMessage.Add(m.options.Stages.Linger).Sub(now), func() {
			held := m.held
			m.lingers, m.held, m.asked = false, shipment{}, 0
			if held.epoch == m.promised {
				m.take(held)
			}
		})
	}
	m.lastMessage = now
}
