package primary

import (
	"cmp"
	"slices"

	"nines/nodes"
	"nines/nodes/internal/packed"
	"nines/sim"
)

// standby is what a primary needs to name its synchronous standbys, as Patroni does. Writes wait
// for just these, and the manager promotes no other backup.
type standby struct {
	named      bool
	aliveUntil sim.Time
	connection nodes.Alarm
}

func (m *Member) namesStandbys() bool {
	o := &m.options
	waitsForBackups := len(m.members) > 1 && (o.Ack != AckNone || o.Groups != nil)
	return o.Manager.decides() && o.Manager.Lossless && waitsForBackups
}

// resetStandbys begins a reign without standbys. Only a new store has them at once, because a run
// stands for a store that was there before.
func (m *Member) resetStandbys() {
	for i := 0; m.opening == 1 && i < len(m.peers); i++ {
		m.noteAlive(&m.peers[i])
	}
	if g := m.options.Manager; g.latest == m.epoch {
		g.standbys = nil
	}
	m.nameStandbys()
}

// noteAlive counts on a backup until its process dies or its record at the manager expires.
// On average it has renewed that half an interval ago.
func (m *Member) noteAlive(p *peer) {
	interval := m.options.Interval
	p.aliveUntil = m.env.Monotonic().Add(max(m.options.Manager.Timeout, 2*interval) - interval/2)
	if !p.connection.IsSet() {
		p.connection = m.env.CallPatiently(p.id, connection{}, forever, forever, func(nodes.Message, bool) { p.aliveUntil = 0 })
	}
}

// nameStandbys replaces the standbys that are gone, if the manager can be told. The set changes
// only if the manager hears of it in the same step. So every backup that the manager lists is one
// that writes wait for.
func (m *Member) nameStandbys() {
	gone := func(p peer) bool { return p.arbiter || p.aliveUntil <= m.env.Monotonic() }
	allInPlace := m.enoughNamed() && !slices.ContainsFunc(m.peers, func(p peer) bool { return p.named && gone(p) })
	if allInPlace || !m.report(m.epoch) {
		return
	}
	ranked := m.rankPeers()
	for _, p := range ranked {
		p.named = !gone(*p)
	}
	g := m.options.Manager
	g.standbys = nil
	for _, p := range ranked {
		if !p.named {
			continue
		}
		p.named = false
		if p.named = !m.enoughNamed(); p.named && (m.options.Candidates == nil || slices.Contains(m.options.Candidates, p.id)) {
			g.standbys = append(g.standbys, p.id)
		}
	}
	if _, some := m.atStandbys(); !some && m.options.Fallback > 0 {
		m.fallBack()
	}
	m.settle()
}

// rankPeers returns the backups, the least suitable standby first.
func (m *Member) rankPeers() (ranked []*peer) {
	for i := range m.peers {
		ranked = append(ranked, &m.peers[i])
	}
	merit := func(p *peer) uint64 {
		return 4*packed.Bit(slices.Contains(m.options.Candidates, p.id)) + 2*packed.Bit(p.named) + packed.Bit(slices.Contains(m.options.Preferred, p.id))
	}
	slices.SortFunc(ranked, func(a, b *peer) int {
		return cmp.Or(cmp.Compare(merit(a), merit(b)), cmp.Compare(a.match, b.match), cmp.Compare(b.id, a.id))
	})
	return ranked
}

func (m *Member) enoughNamed() bool {
	return m.reached(1, func(p *peer) uint64 { return packed.Bit(p.named) }) == 1
}

// atStandbys returns the index up to which all standbys have the log, and whether there is any.
func (m *Member) atStandbys() (index uint64, some bool) {
	index = m.durable
	for i := range m.peers {
		if p := &m.peers[i]; p.named {
			index, some = min(index, p.match), true
		}
	}
	return index, some
}

// isPromotable tells whether a lossless manager would promote a member with such a log.
func (m *Member) isPromotable(id nodes.ID, last Position) bool {
	g := m.options.Manager
	isListed := !m.namesStandbys() || id == g.latest.Owner || slices.Contains(g.standbys, id)
	return last.Compare(g.acknowledged) >= 0 && isListed
}

// compareCandidate is positive if a candidate would be a better primary than this member. A standby
// is better than a backup with a longer log, which could never be promoted.
func (m *Member) compareCandidate(c canvass) int {
	logs := c.last.Compare(m.last())
	if !m.namesStandbys() || m.options.Manager.acknowledged.Index == 0 {
		return logs
	}
	return cmp.Or(cmp.Compare(packed.Bit(m.isPromotable(c.epoch.Owner, c.last)), packed.Bit(m.isPromotable(m.env.ID(), m.last()))), logs)
}
