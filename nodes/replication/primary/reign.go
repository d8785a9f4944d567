package primary

import (
	"slices"
	"time"

	"nines/nodes"
	"nines/nodes/replication/register"
	"nines/sim"
	"nines/sim/dist"
)

// reign is what a primary knows besides its log, from its promotion to its end.
type reign struct {
	epoch    Epoch
	opening  uint64   // index of the epoch's first entry
	open     bool     // that entry is in the log: the waits of the takeover are over
	first    sim.Time // when heartbeat 0 was due; number n is n intervals later
	sequence uint64   // of the last one
	peers    []peer
	released uint64   // index up to which the log may be shipped
	due      sim.Time // when the last entry is released
	alone    bool     // it has fallen back, and waits for no backup
	mark     uint64   // index that backups must have reached to have caught up

	writes  []pendingWrite // to be acknowledged, in the order of the log
	reads   []pendingRead  // that wait for the opening entry
	matches []uint64       // of the peers, where reached sorts them
	entered []sim.Time     // when it took each entry, from the opening one; only with InSync

	restoring uint64 // index of the last entry of its latest restore
	switchover
}

// peer is a backup as the primary sees it.
type peer struct {
	id    nodes.ID
	next  uint64   // index of the entry to be sent next
	match uint64   // index up to which it has the log, on disk
	heard sim.Time // when a heartbeat was sent that it has answered
	beats bool     // it has answered one

	arbiter     bool
	inSyncUntil sim.Time
	standby
	readiness
}

type pendingWrite struct {
	index   uint64
	request nodes.Request
}

type pendingRead struct {
	key     uint64
	level   Level
	many    []uint64 // all keys, of a read of several
	request nodes.Request
}

// first returns the first key that is read.
func (r pendingRead) first() uint64 {
	if r.many != nil {
		return r.many[0]
	}
	return r.key
}

// promote makes the member the primary of an epoch that it has won. It begins
// with an entry that says nothing: once that is acknowledged, so is all that
// earlier primaries have left, and clients may see it. Heartbeat 0 announces it at
// once, and is late by part of an interval: the others come in a phase of their own.
func (m *Member) promote(e Epoch) {
	first := m.env.Now().Add(m.env.Phase("heartbeat", m.options.Interval) - m.options.Interval)
	m.reign = &reign{epoch: e, opening: m.last().Index + 1, first: first, released: m.last().Index}
	m.role = isPrimary
	if m.options.Defects.VolatileIdentities {
		m.state.forget()
	}
	m.env.Tell(Decision, 0)
	m.trust()
	for id := range m.env.Peers() {
		m.peers = append(m.peers, peer{id: id, next: m.opening, arbiter: slices.Contains(m.options.Arbiters, id)})
	}
	if g := m.options.Manager; g != nil && g.latest == e {
		g.unsynced = false
	}
	if m.backing != nil {
		m.backed = m.env.Monotonic()
		m.backing.Reset(m.options.StepDown)
	}
	if m.inherits() {
		m.commit = m.last().Index
		m.apply()
	}
	if m.namesStandbys() {
		m.resetStandbys()
	}
	m.takeOver()
	m.sendBeat()
}

// abdicate ends the reign. What was not acknowledged may yet survive, or not.
func (m *Member) abdicate() {
	ended := m.reign
	m.reign = nil
	if m.pulse != nil {
		*m.pulse = pulse{} // it has missed no heartbeats while it sent them
	}
	m.beats.Stop()
	m.degrading.Stop()
	ended.deadline.Stop()
	for i := range ended.peers {
		ended.peers[i].connection.Stop()
	}
	m.env.Log("is deposed")
	if m.options.Demotion.Closes {
		m.env.CloseConns(m.options.Demotion.Restart)
	}
	if ended.alone {
		m.env.Over(FellBack)
	}
	m.acts()
	for _, w := range ended.writes {
		w.request.Reply(m.env, register.Result{Outcome: register.Unknown, Reason: "the primary was deposed"})
	}
	for _, r := range ended.reads {
		m.refuse(r.request)
	}
}

// mayServe tells whether the primary may answer clients: without a lease, until it
// shuts down; with one, only while a majority was heard within it.
func (m *Member) mayServe() bool {
	return !m.shutsDown && (m.options.Lease == 0 || m.hasMajority(m.ownLease()))
}

// ownLease returns how long the lease is for the primary.
func (m *Member) ownLease() time.Duration { return m.options.Lease - m.options.Lease/driftAllowance }

// driftAllowance is by what part of itself a lease is shorter for the primary
// than for those who gave it: clocks that run apart by less do no harm.
const driftAllowance = 100

// hasMajority tells whether a majority, the primary included, has answered
// heartbeats that were sent no longer ago than a span.
func (m *Member) hasMajority(span time.Duration) bool {
	return 2*(1+m.answering(span, true)) > int64(len(m.members))
}

// answering returns how many backups have answered such heartbeats, with or without the arbiters.
func (m *Member) answering(span time.Duration, arbiters bool) (count int64) {
	now := m.env.Monotonic()
	for i := range m.peers {
		if p := &m.peers[i]; p.beats && now < p.heard.Add(span) && (arbiters || !p.arbiter) {
			count++
		}
	}
	return count
}

// beat sends the next heartbeat. Its number follows from the time, so that a
// primary that was paused goes on where its backups expect it to be.
func (m *Member) beat() {
	passed := m.env.Now().Sub(m.first)
	m.sequence = max(m.sequence+1, uint64(max(0, passed/m.options.Interval)))
	m.sendBeat()
	if m.namesStandbys() && m.open {
		m.nameStandbys()
	}
	if m.options.InSync > 0 {
		m.settle() // a backup may have dropped out
	}
}

func (m *Member) sendBeat() {
	m.send(heartbeat{m.epoch, m.sequence, m.first, m.env.Monotonic(), m.position(m.released), m.commit})
	late := m.env.Now().Sub(m.first) % m.options.Interval
	m.beats.Reset(m.options.Interval - max(0, late))
	m.mark = m.durable
	m.report(m.epoch)
	m.recordPosition()
	m.acts()
	if m.state.damage != 0 {
		m.callOperator()
	}
}

// acts lets those look who are interested in whether two act as primary.
func (m *Member) acts() {
	if m.options.Acts != nil {
		m.options.Acts()
	}
}

// enter appends to the primary's own log, and ships when that is on disk.
func (m *Member) enter(e entry) {
	epoch, index := m.reign, m.last().Index+1
	if m.options.InSync > 0 {
		m.entered = append(m.entered, m.env.Monotonic())
	}
	m.append(m.env, []entry{e}, func() {
		if m.reign != epoch {
			return
		}
		m.settle()
		m.release(index)
		m.awaitBackups()
	})
}

// awaitBackups begins the time after which the primary falls back.
func (m *Member) awaitBackups() {
	if m.options.Fallback > 0 && m.commit < m.durable && !m.degrading.Armed() {
		m.degrading.Reset(m.options.Fallback)
	}
}

// release ships an entry, after the shipper's lag if there is one. Entries
// leave in order: one that is late keeps back the next.
func (m *Member) release(index uint64) {
	if m.options.Lag == nil {
		m.ship(index)
		return
	}
	draws := m.env.Draw("primary.lag")
	m.due = max(m.due, m.env.Now().Add(dist.Duration(m.options.Lag, &draws)))
	epoch := m.reign
	m.env.After(m.due.Sub(m.env.Now()), func() {
		if m.reign == epoch {
			m.ship(index)
		}
	})
}

// ship sends an entry to the backups that have been sent all before it. The
// others are catching up: each of their answers brings them more.
func (m *Member) ship(index uint64) {
	m.released = max(m.released, index)
	for i := range m.peers {
		if m.peers[i].next == index {
			m.feed(&m.peers[i])
		}
	}
}

// batchMax is how many entries one message carries.
const batchMax = 128

// feed sends a backup the next entries.
func (m *Member) feed(p *peer) {
	if p.arbiter {
		return
	}
	to := min(p.next-1+batchMax, m.released)
	m.env.Send(p.id, shipment{m.epoch, m.position(p.next - 1), m.entries.slice(p.next-1, to), m.commit})
	p.next = to + 1
}

// hearBackup takes what a backup answers to its primary.
func (m *Member) hearBackup(from nodes.ID, message nodes.Message) {
	if m.role != isPrimary {
		return
	}
	p := &m.peers[slices.IndexFunc(m.peers, func(p peer) bool { return p.id == from })]
	if m.namesStandbys() {
		m.noteAlive(p)
	}
	switch v := message.(type) {
	case heartbeatHeard:
		if v.epoch == m.epoch {
			p.heard, p.beats = max(p.heard, v.sent), true
			m.reach(p, v.match)
		}
	case missing:
		if v.epoch == m.epoch && v.have < m.released {
			p.next = v.have + 1
			m.feed(p)
		}
	case shipped:
		if v.epoch != m.epoch {
			return
		}
		if p.next = max(p.next, v.match+1); p.next <= m.released {
			m.feed(p)
		}
		m.reach(p, v.match)
	}
	if m.options.Plan != nil {
		m.followPlan(p)
	}
}

// reach notes how far a backup has the log.
func (m *Member) reach(p *peer, match uint64) {
	if match > p.match {
		p.match = match
		m.settle()
	}
	m.follow(p)
}

// settle acknowledges what enough backups have. A primary that has fallen back
// waits for them again when they have all that was there at the last heartbeat.
func (m *Member) settle() {
	target := m.safe()
	if m.alone && target >= m.mark {
		m.alone = false
		m.env.Over(FellBack)
	}
	if m.alone {
		target = m.durable
	}
	if target < m.opening || target <= m.commit {
		return
	}
	if m.commit < m.opening {
		m.env.Tell(Promotion, 0)
	}
	m.commit = target
	if g := m.options.Manager; g != nil && g.latest == m.epoch {
		g.acknowledged = m.position(target)
	}
	damage := m.state.damage
	m.apply()
	if m.state.damage != damage {
		m.callOperator()
		m.acts()
	}
	m.acknowledge()
}

// acknowledge answers the clients whose operations are settled.
func (m *Member) acknowledge() {
	done := register.Result{Outcome: register.Done}
	serves := m.mayServe()
	if !serves {
		done = register.Result{Outcome: register.Unknown, Reason: "the lease is over"}
	}
	settled := 0
	for settled < len(m.writes) && m.writes[settled].index <= m.commit {
		if w := &m.writes[settled]; serves && m.state.mismatches[w.index] {
			w.request.Reply(m.env, mismatch)
		} else if serves && m.state.rejected != nil && m.state.rejected[w.index] {
			w.request.Reply(m.env, gone)
		} else {
			w.request.Reply(m.env, done)
		}
		settled++
	}
	if settled > 0 {
		m.acts()
	}
	m.writes = m.writes[settled:]
	for _, r := range m.reads {
		m.answer(r)
	}
	m.reads = nil
	switch {
	case m.commit == m.durable:
		m.degrading.Stop()
	case m.options.Fallback > 0:
		m.degrading.Reset(m.options.Fallback)
	}
}

// fallBack gives up waiting for backups, until enough have caught up.
func (m *Member) fallBack() {
	if m.alone {
		return
	}
	if g := m.options.Manager; g != nil && g.Lossless && !m.report(m.epoch) { // the manager must know first
		m.degrading.Reset(m.options.Interval)
		return
	}
	m.alone, m.mark = true, m.durable
	m.env.Begin(FellBack)
	m.settle()
}
