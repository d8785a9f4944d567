package primary

import "nines/nodes"

// Lock is a lock of a coordination service. It chooses the candidate, as in HDFS. The
// candidate still needs votes, because only they fence the old primary and protect its writes.
type Lock interface {
	Acquire()
	Release()
	Receive(m nodes.Message) bool // false: the message is not the lock's
}

// office is what a member knows of the lock.
type office struct {
	lock   Lock // nil without Options.Elect
	holds  bool
	health *nodes.Timer
}

// enrol joins the queue for the lock, if there is one.
func (m *Member) enrol() {
	if m.options.Elect == nil {
		return
	}
	m.health = m.env.NewTimer("health", m.checkHealth)
	m.lock = m.options.Elect(m.env, func(token uint64) {
		if m.holds = token != 0; m.holds {
			m.awaitHealth()
			m.stand()
			return
		}
		m.health.Stop()
		m.stepDown()
		m.watch(m.env.Now())
	})
	if m.eligible() {
		m.lock.Acquire()
	}
}

// awaitHealth leaves time for the old primary's lease to end, and to ask for votes twice.
func (m *Member) awaitHealth() {
	m.health.Reset(max(m.options.Lease, m.options.Interval) + 4*m.patience())
}

// checkHealth passes the lock on if its holder cannot serve: its log is behind, or it
// reaches the coordinator but too few members.
func (m *Member) checkHealth() {
	if m.role == isPrimary && (m.options.Hear != HearQuorum || m.isContent()) {
		m.awaitHealth()
		return
	}
	m.requeue()
}

// requeue goes to the end of the queue for the lock.
func (m *Member) requeue() {
	m.lock.Release()
	m.lock.Acquire()
}
