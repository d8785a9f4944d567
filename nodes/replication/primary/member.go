package primary

import (
	"fmt"
	"slices"
	"time"

	"nines/nodes"
	"nines/nodes/ask"
	"nines/nodes/disk"
	"nines/nodes/replication/register"
	"nines/nodes/routing/balancer"
)

// Member is one machine of the store: a backup, until it is promoted. It
// implements nodes.Protocol.
type Member struct {
	options Options
	env     *nodes.Env
	members []nodes.ID
	journal
	role    role
	arbiter bool
	wasRead bool // as a backup

	commit  uint64 // index up to which the log is acknowledged
	applied uint64 // and up to which clients may see what it did
	state   state

	local        state // for reads that see more than is acknowledged
	localApplied uint64

	backup
	candidate
	office
	*reign // of the primary that this member is; nil unless it is one
}

// role is what a member takes itself for.
type role uint8

const (
	isBackup role = iota
	isCandidate
	isPrimary
)

// New returns a member for one incarnation of a machine. It panics if the
// options are impossible.
func New(o Options) *Member {
	if err := o.Validate(); err != nil {
		panic("primary: " + err.Error())
	}
	return &Member{options: o.orDefault(), state: newState(o.Deduplicate)}
}

// Start reads back what survived on the disk. Where nothing was ever kept, the
// first member stands for election at once and the others wait for it. After a
// crash nobody does: an epoch ends with the incarnation that won it, for what
// it had shipped is not known. With Options.Manual the first member stands again,
// because no other will. A Manager may let a primary resume, in a new epoch.
func (m *Member) Start(env *nodes.Env) {
	m.env = env
	m.members = env.Members()
	m.suspicion = env.NewTimer("suspicion", m.suspect)
	m.standing = env.NewTimer("candidacy", m.stand)
	m.beats = env.NewTimer("heartbeat", m.beat)
	m.degrading = env.NewTimer("fallback", m.fallBack)
	if m.options.StepDown > 0 {
		m.backing = env.NewTimer("step-down", m.checkBacking)
	}
	m.arbiter = slices.Contains(m.options.Arbiters, env.ID())
	m.recover(env, &m.options, m.awake)
}

// awake begins the life of a member that knows what it knew.
func (m *Member) awake() {
	m.enrol()
	m.watch(m.env.Now())
	restarted := m.promised != Epoch{}
	if restarted {
		m.bind(m.options.Lease) // it may have answered a heartbeat just before it crashed
	}
	if m.resume() {
		return
	}
	if g := m.options.Manager; restarted && g.decides() && g.Reaches(m.env.ID()) { // the manager knows how long the primary has been silent
		m.watch(m.env.Now().Add(g.reported.Sub(g.Now())))
	}
	if m.isEmptied() { // it has forgotten which rounds there were, and must not use one again
		m.seen = uint64(time.Duration(m.env.Monotonic()).Milliseconds())
		return
	}
	if m.env.ID() == m.firstPrimary() && m.lock == nil && (!restarted || m.options.Manual) {
		m.stand()
	}
}

// Receive handles one message.
func (m *Member) Receive(env *nodes.Env, from nodes.ID, message nodes.Message) {
	switch v := message.(type) {
	case register.Read:
		m.read(pendingRead{key: v.Key, request: env.Request()})
	case register.Write:
		m.change(env.Request(), entry{key: v.Key, value: v.Value, id: v.ID})
	case ask.Request:
		m.do(env.Request(), &v.Operation)
	case balancer.Probe:
		env.Reply(balancer.Condition{Serving: m.Leader()})
	default:
		if m.lock == nil || !m.lock.Receive(message) {
			m.hear(from, message)
		}
	}
}

// hear takes what another member says.
func (m *Member) hear(from nodes.ID, message nodes.Message) {
	switch v := message.(type) {
	case shipment:
		m.take(v)
	case heartbeat:
		m.hearBeat(v)
	case canvass:
		m.consider(from, v, false)
	case mandatedCanvass:
		m.consider(from, v.canvass, true)
	case resignation:
		m.hearResignation(v)
	case vote:
		m.count(from, v)
	case shipped, missing, heartbeatHeard:
		m.hearBackup(from, message)
	case fenced:
		m.hearFence(v.promised)
	case connection:
	case Fetch:
		m.copy(m.env.Request())
	case Restore:
		m.restore(v)
	default:
		panic(fmt.Sprintf("primary: unknown message %T from %d", message, from))
	}
}

// Leader tells whether this member takes itself for the primary, and serves:
// only then it is healthy to a health check.
func (m *Member) Leader() bool { return m.role == isPrimary && m.commit >= m.opening && m.mayServe() }

// Reigns tells whether this member has been elected, and not deposed. It may not
// serve yet, or no longer: see Leader.
func (m *Member) Reigns() bool { return m.role == isPrimary }

// Epoch returns the latest epoch that this member has promised or obeyed.
func (m *Member) Epoch() Epoch { return m.promised }

// Writes returns the ids of the writes in the log, in order: for tests and
// measures.
func (m *Member) Writes() (ids []uint64) {
	for _, e := range m.entries.since(0) {
		if id := e.id; id != 0 {
			ids = append(ids, id)
		}
	}
	return ids
}

// Survey returns the member on a machine, for whoever judges a run. If the machine is down, that is one
// with the log on its disk, which does not run. damaged tells that the disk cannot be read to the end.
func Survey(n *nodes.Node, o Options) (m *Member, damaged bool) {
	if m, ok := n.Recovered().(*Member); ok {
		return m, false
	}
	if m = New(o); o.Persistence == WrittenBack {
		return m, n.SurveyCached(m.journal.replay) == disk.Damaged
	}
	return m, n.Disk().Survey(m.journal.replay) == disk.Damaged
}

// Last returns how advanced the log is.
func (m *Member) Last() Position { return m.last() }

// obey promises an epoch that has begun elsewhere. Whoever was primary is not
// any longer. The promise need not be kept on disk: a quorum that did so, in
// voting, is what binds the others.
func (m *Member) obey(e Epoch) {
	if e.Compare(m.promised) <= 0 {
		return
	}
	m.promised = e
	m.stepDown()
	m.watch(m.env.Now())
}

// hearFence obeys a later epoch. That may be only a vote within a minority that was cut off, so
// the primary asks its backups at once whether they still want it.
func (m *Member) hearFence(e Epoch) {
	reigned := m.role == isPrimary
	if m.obey(e); reigned && m.role != isPrimary && m.reelects() && m.mayStand() {
		m.stand()
	}
}

// reelects tells whether backups vote for their own primary without waiting for a time-out.
func (m *Member) reelects() bool { return m.options.Votes > 0 || m.options.Manager != nil }

// stepDown makes a backup of the member.
func (m *Member) stepDown() {
	was := m.role
	m.role = isBackup
	m.standing.Stop()
	if was == isPrimary {
		m.abdicate()
	}
}

// apply lets clients see what is acknowledged and on this member's disk.
func (m *Member) apply() {
	m.applied = m.state.advance(&m.entries, m.applied, min(m.commit, m.durable))
}

// drop forgets what comes after an index, for a primary has it otherwise.
func (m *Member) drop(index uint64) {
	diverged := int64(0)
	for _, e := range m.entries.since(index) {
		if e.id != 0 {
			diverged++
		}
	}
	m.truncate(index)
	if diverged > 0 {
		m.env.Tell(Diverged, diverged)
	}
	if m.commit = min(m.commit, index); m.localApplied > index {
		m.localApplied = 0
	}
	if m.applied > index { // what clients have seen vanishes: begin anew
		m.applied = 0
		m.state.clear()
	}
}

// send sends one message to all others.
func (m *Member) send(message nodes.Message) {
	for peer := range m.env.Peers() {
		m.env.Send(peer, message)
	}
}
