package primary

import (
	"time"

	"nines/nodes"
)

// LagLimit keeps a backup that lacks too many writes from being promoted, as Patroni's
// maximum_lag_on_failover does. The primary records its position outside the store with each
// heartbeat, so the writes since the last one do not count. All members of a store share one.
type LagLimit struct {
	Writes int64 // that a backup may lack

	// Reaches tells whether a primary can record its position. nil: it always can.
	Reaches func(nodes.ID) bool

	// Adjust returns how many writes a member would lack at the real load, for a run that leaves out
	// requests. nil: those that it does lack.
	Adjust func(member nodes.ID, lacks int64) int64

	position Position // acknowledged by the primary of its epoch
}

// recordPosition counts only acknowledged writes. A real server has few others, because each holds a connection.
func (m *Member) recordPosition() {
	l := m.options.LagLimit
	if l == nil || m.epoch.Compare(l.position.Epoch) < 0 || l.Reaches != nil && !l.Reaches(m.env.ID()) {
		return
	}
	acknowledged := max(m.commit, m.opening-1)
	l.position = Position{m.epoch, acknowledged}
}

// exceeded tells whether a member whose log ends at an index is too far behind. Like Patroni, it
// compares only the lengths of the logs.
func (l *LagLimit) exceeded(member nodes.ID, index uint64) bool {
	if l == nil || member == l.position.Epoch.Owner {
		return false
	}
	lacks := max(0, int64(l.position.Index)-int64(index))
	if l.Adjust != nil {
		lacks = l.Adjust(member, lacks)
	}
	return lacks > l.Writes
}

// passesLagLimit is the last check of a candidate that would win otherwise. One that has the votes
// of all members skips it, because no better log is left to wait for.
func (m *Member) passesLagLimit() bool {
	if m.hasMandate() || !m.options.LagLimit.exceeded(m.env.ID(), m.last().Index) {
		return true
	}
	if !m.heldBack {
		m.heldBack = true
		m.env.Tell(TooFarBehind, 0)
	}
	return false
}

// Shipping is how far a primary has come with its log.
type Shipping struct {
	Acknowledged   uint64        // index
	Delay          time.Duration // until the latest entry is shipped; see Options.Lag
	SinceHeartbeat time.Duration
}

// Shipping describes a member that Reigns.
func (m *Member) Shipping() Shipping {
	now := m.env.Now()
	return Shipping{m.commit, max(0, m.due.Sub(now)), now.Sub(m.first) % m.options.Interval}
}
