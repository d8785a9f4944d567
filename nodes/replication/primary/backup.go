package primary

import (
	"time"

	"nines/nodes"
	"nines/nodes/detection"
	"nines/sim"
)

// backup is what a member knows of its primary.
type backup struct {
	shipper  Epoch  // of the primary that it last took entries from
	verified uint64 // index up to which its log is as that primary's
	asked    uint64 // index after which it has asked for what is missing, plus one
	informed bool   // it has been told how far the log is acknowledged
	unfed    bool   // its primary has shipped nothing yet, because the run is younger than Options.Lag

	detector  detection.Detector
	heard     Epoch // of the primary whose heartbeats the detector knows
	suspects  bool
	suspicion *nodes.Timer
	bound     sim.Time // until then it promotes nobody
	pulse     *pulse   // nil unless somebody watches

	// These are for Options.Stages.
	lastBeat, lastMessage sim.Time // on the monotonic clock
	connection            nodes.Alarm
	connected             Epoch // of the primary at its other end
	broken                bool  // that one has died since its last heartbeat
	lingers               bool
	held                  shipment // the last one that came while it lingered
}

// heeds tells whether a primary is to be obeyed. One whose epoch is over is
// told so: that is the fence. Without it, a backup takes what anybody ships, and
// nobody says a word.
func (m *Member) heeds(e Epoch) bool {
	if e == m.mandate { // it was sent before the resignation
		return false
	}
	if m.votedForLoser(e) {
		m.promised = e
	}
	isOver := e.Compare(m.promised) < 0
	switch {
	case isOver && !m.options.Unfenced:
		m.env.Send(e.Owner, fenced{m.promised})
		return false
	case isOver && m.role == isPrimary:
		return false
	}
	m.obey(e)
	if m.role == isCandidate { // there is a primary after all
		m.stepDown()
		m.watch(m.env.Now())
	}
	if m.options.Stages.Linger > 0 {
		m.linger(e)
	}
	if e != m.shipper {
		m.shipper, m.verified, m.asked = e, 0, 0
	}
	return true
}

// votedForLoser tells whether this member's promise is only a vote for a rival of a
// primary. With quorums a round has one winner, so that vote protects nobody. Members that
// lose their disks can elect two, so a rival that is known to have won keeps the promise.
func (m *Member) votedForLoser(winner Epoch) bool {
	rival := m.promised
	hasWon := rival.Owner == m.env.ID() || rival == m.shipper || rival == m.last().Epoch
	return m.options.Hear == HearQuorum && rival.Round == winner.Round && rival.Owner > winner.Owner && !hasWon
}

// take appends what a primary has shipped, if it joins on to what is there.
func (m *Member) take(s shipment) {
	if !m.heeds(s.epoch) {
		return
	}
	if m.options.Stages.Since == SinceMessage {
		m.noteShipment(s.epoch)
	}
	if m.lingers {
		m.held = s
		return
	}
	if !m.has(s.after) {
		m.ask(s.after)
		return
	}
	index := s.after.Index
	entries := s.entries
	for len(entries) > 0 && m.has(Position{entries[0].epoch, index + 1}) {
		entries = entries[1:]
		index++
	}
	m.verified = max(m.verified, index+uint64(len(entries)))
	m.asked = 0
	if len(entries) > 0 {
		m.drop(index)
		m.append(m.env, entries, m.confirm)
	}
	m.learn(s.commit)
	m.confirm()
}

// ask wants to have what is missing before a position, once.
func (m *Member) ask(p Position) {
	have := min(p.Index, m.entries.len())
	if have == p.Index { // it is there, but another: go back before that epoch
		for epoch := m.position(have).Epoch; have > 0 && m.position(have).Epoch == epoch; {
			have--
		}
	}
	if m.asked == have+1 {
		return
	}
	m.asked = have + 1
	m.env.Send(m.shipper.Owner, missing{m.shipper, have})
}

// confirm tells the primary how far this log is safe and the same as its own.
func (m *Member) confirm() {
	m.apply()
	if match := min(m.verified, m.durable); match > 0 && m.role == isBackup {
		m.env.Send(m.shipper.Owner, shipped{m.shipper, match})
	}
}

// learn notes how far the primary has acknowledged.
func (m *Member) learn(commit uint64) {
	m.commit = max(m.commit, min(commit, m.verified))
	m.informed = m.informed || m.verified >= commit
	m.apply()
}

// hearBeat trusts the primary for another while, and asks for what was lost on
// the way.
func (m *Member) hearBeat(h heartbeat) {
	if h.epoch.Compare(m.promised) < 0 && m.options.Unfenced {
		return // a backup that takes anything still follows the latest
	}
	if !m.heeds(h.epoch) {
		return
	}
	if m.heard != h.epoch || m.broken {
		m.heard, m.detector = h.epoch, m.options.Detector(h.first)
	}
	if m.pulse != nil {
		m.recordBeat(h)
	}
	m.unfed = m.options.Lag != nil && h.last.Index == 0
	m.noteBeat(h)
	m.review()
	m.bind(max(m.options.Lease, m.options.Interval))
	switch {
	case m.arbiter:
		if m.records == 0 {
			m.promise(m.env, h.epoch, func() {})
		}
	case m.has(h.last):
		m.verified = max(m.verified, h.last.Index)
		m.learn(h.commit)
	default:
		m.asked = 0
		m.ask(h.last)
	}
	if m.synced > 0 { // or a crash would make it forget what it has promised
		m.env.Send(h.epoch.Owner, heartbeatHeard{shipped{h.epoch, min(m.verified, m.durable)}, h.sent})
	}
}

// bind promises not to promote anybody for a while: before the lease is over
// that the primary has from this member, and before its next heartbeat is due. A
// primary whose heartbeats come late, but come, is not deposed.
func (m *Member) bind(span time.Duration) {
	m.bound = max(m.bound, m.env.Monotonic().Add(span))
}

// watch waits for a primary of which nothing was heard yet.
func (m *Member) watch(start sim.Time) {
	m.trust()
	m.heard, m.detector = Epoch{}, m.options.Detector(start)
	m.review()
}

// review asks the detector, and again when it may change its mind.
func (m *Member) review() {
	now := m.env.Now()
	if m.detector.Suspects(now) {
		m.suspect()
		return
	}
	m.trust()
	if at := m.detector.Deadline(); at != sim.Never {
		m.suspicion.Reset(at.Sub(now))
	}
}

// trust takes a suspicion back.
func (m *Member) trust() {
	m.suspicion.Stop()
	m.standing.Stop()
	m.heldBack = false
	if m.suspects {
		m.suspects = false
		m.env.Over(Suspicion)
	}
}
