package primary

import (
	"slices"
	"time"

	"nines/nodes"
	"nines/sim"
)

// Plan says who should be the primary. A primary that should not hands over in a switchover, which
// loses no acknowledged write. All members of a store share one.
type Plan struct {
	// Primary takes the place of the first member: it leads at the start, and is the only candidate
	// with Options.Manual. A switchover changes it.
	Primary nodes.ID

	// Wanted returns the members of which an operator wants one to lead now, or nil. It may be nil.
	Wanted func() []nodes.ID

	// Failback is how long one of Options.Preferred must have been back before it takes over, while no
	// member is Wanted. 0: it never does.
	Failback time.Duration

	// Timeout is how long a successor may need to catch up. It must be positive.
	Timeout time.Duration

	// Shutdown is how long the primary then serves nothing, before it hands over.
	Shutdown time.Duration
}

// switchover is the state of a primary that has stopped taking writes for a successor.
type switchover struct {
	successor *peer       // nil: it takes writes
	deadline  nodes.Alarm // of the catching up, and then of the shutdown
	shutsDown bool
}

// readiness tells whether a backup could take over soon. It must first catch up once within the
// time-out while writes go on, so that a dead or slow one never stops them.
type readiness struct {
	upSince, lastAnswer sim.Time
	goal                uint64 // the index that it is to reach; 0: none
	goalExpires         sim.Time
}

// firstPrimary returns the member that leads without a fail-over.
func (m *Member) firstPrimary() nodes.ID {
	if plan := m.options.Plan; plan != nil {
		return plan.Primary
	}
	return m.members[0]
}

// Replan tells a member that the Plan has changed. A primary then asks its backups at once how far
// they are. A backup that has only now become a candidate acts on a suspicion that it already has.
func (m *Member) Replan() {
	if m.suspects {
		m.suspicion.Reset(0)
	}
	if m.role != isPrimary {
		return
	}
	for i := range m.peers {
		m.peers[i].goal = 0
	}
	m.env.After(0, func() {
		if m.role == isPrimary {
			m.sendBeat()
		}
	})
}

// SwitchesOver tells whether this member is a primary that waits for a successor to catch up.
func (m *Member) SwitchesOver() bool {
	catchesUp := func(p peer) bool { return p.goal > 0 && m.env.Monotonic() <= p.goalExpires }
	return m.role == isPrimary && (m.successor != nil || slices.ContainsFunc(m.peers, catchesUp))
}

// followPlan takes the next step of a switchover, after a backup has answered.
func (m *Member) followPlan(p *peer) {
	now := m.env.Monotonic()
	if p.lastAnswer == 0 || now > p.lastAnswer.Add(m.answerSpan()) {
		p.upSince = now
	}
	p.lastAnswer = now
	if now > p.goalExpires {
		p.goal = 0
	}
	if p.goal == 0 && m.wants(p) && m.canSucceed(p) {
		p.goal, p.goalExpires = m.last().Index, now.Add(m.options.Plan.Timeout)
	}
	if m.successor == nil && p.goal > 0 && min(p.match, m.commit) >= p.goal {
		m.stopWrites(p)
	}
	if next := m.successor; next != nil && min(next.match, m.commit) == m.last().Index && m.canSucceed(next) {
		m.shutDown()
	}
}

// wants tells whether the plan puts a backup before this primary.
func (m *Member) wants(p *peer) bool {
	plan := m.options.Plan
	var wanted []nodes.ID
	if plan.Wanted != nil {
		wanted = plan.Wanted()
	}
	if wanted == nil && plan.Failback > 0 && p.lastAnswer >= p.upSince.Add(plan.Failback) {
		wanted = m.options.Preferred
	}
	return slices.Contains(wanted, p.id) && !slices.Contains(wanted, m.env.ID())
}

// canSucceed tells whether a backup would be elected once it has the whole log.
func (m *Member) canSucceed(p *peer) bool {
	o := &m.options
	switch {
	case !m.Leader(), p.arbiter, o.Candidates != nil && !slices.Contains(o.Candidates, p.id):
		return false
	case m.namesStandbys() && !p.named, o.LagLimit.exceeded(p.id, p.match):
		return false
	case o.Manager.decides():
		return o.Manager.Reaches(m.env.ID()) && o.Manager.Reaches(p.id)
	}
	voters := []nodes.ID{m.env.ID()}
	for i := range m.peers {
		if voter := &m.peers[i]; voter.lastAnswer > 0 && m.env.Monotonic() <= voter.lastAnswer.Add(m.answerSpan()) {
			voters = append(voters, voter.id)
		}
	}
	return o.Hear != HearQuorum || o.Elects(voters, m.members)
}

// stopWrites lets a successor get the rest of the log. If it fails meanwhile, writes go on after the time-out.
func (m *Member) stopWrites(p *peer) {
	r := m.reign
	r.successor = p
	r.deadline = m.env.After(m.options.Plan.Timeout, func() {
		r.successor, p.goal = nil, 0
		m.env.Log("gives up the switchover")
	})
}

// shutDown goes on sending heartbeats, so that nobody else stands meanwhile.
func (m *Member) shutDown() {
	m.deadline.Stop()
	m.shutsDown, m.deadline = true, m.env.After(m.options.Plan.Shutdown, m.resign)
}

// resign ends the reign before the successor hears of it, so the two never serve at one time.
func (m *Member) resign() {
	const patiences = 8 // for the successor to ask for votes several times
	r := resignation{m.last(), m.successor.id}
	m.options.Plan.Primary = r.successor
	m.env.Tell(Switchover, 0)
	m.stepDown()
	m.watch(m.env.Now())
	m.send(r)
	if m.lock != nil {
		m.requeue()
	} else if m.mayStand() { // in case the successor fails just now
		m.standing.Reset(patiences * m.patience())
	}
}

// hearResignation lets the successor stand at once. The others let it pass in the queue for the lock.
func (m *Member) hearResignation(r resignation) {
	switch {
	case r.last.Epoch != m.promised || m.hasMandate():
	case r.successor != m.env.ID():
		if m.lock != nil && m.eligible() {
			m.requeue()
		}
	case r.last == m.last():
		if m.mandate = r.last.Epoch; m.mayStand() {
			m.stand()
		}
	}
}

// hasMandate tells whether the latest primary has resigned in favour of this member. Nobody then
// waits for a time-out or a lease. That is safe only in the very next round: a quorum has voted
// for any later primary, and refuses that round.
func (m *Member) hasMandate() bool { return m.mandate != Epoch{} && m.mandate == m.promised }
