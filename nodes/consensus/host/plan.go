package host

import (
	"nines/nodes"
	"nines/nodes/consensus/raft"
	"nines/sim"
)

// Plan is what an operator wants of a group. It may change at any time. Whoever leads looks
// at it once per heartbeat and takes one step toward it.
type Plan struct {
	Voters  raft.Set
	Leaders raft.Set // one of these should lead; empty: anybody
}

// The steps of a plan.
var (
	Reconfigured = &nodes.Event{Name: "reconfiguration", Doc: "the leader proposed to add a learner, to promote a learner to voter, or to remove a member"}
	Transferred  = &nodes.Event{Name: "handover", Doc: "the leader began to transfer its leadership"}
)

type steering struct {
	steerTimer *nodes.Timer
	mark       uint64 // the commit index of at most one election time-out ago
	markUntil  sim.Time
}

func (m *Member) steer() {
	m.Flush() // brings the core's clock up to date
	if !m.leading {
		return
	}
	m.steerTimer.Reset(m.Options.Heartbeat)
	if now := m.Env.Monotonic(); now >= m.markUntil {
		m.mark, m.markUntil = m.status.Commit, now.Add(m.Options.MinTimeout)
	}
	plan, config := m.Options.Plan, m.status.Config
	if next := m.nextConfig(config, plan.Voters); next != config && m.core.Reconfigure(next) {
		m.Env.Tell(Reconfigured, 0)
		m.Flush()
	} else if to := m.caughtUp(plan.Leaders & config.Voters).First(); to != raft.None && !plan.Leaders.Has(m.ID) && m.core.Transfer(to) {
		m.Env.Tell(Transferred, 0)
		m.Flush()
	}
}

// nextConfig changes one server. It adds before it removes. A new server gets its vote when
// it has caught up, and a server leaves only if a working majority remains.
func (m *Member) nextConfig(c raft.Config, wanted raft.Set) raft.Config {
	if id := (wanted &^ c.Members()).First(); id != raft.None {
		return raft.Config{Voters: c.Voters, Learners: c.Learners.With(id)}
	}
	if id := m.caughtUp(wanted & c.Learners).First(); id != raft.None {
		return raft.Config{Voters: c.Voters.With(id), Learners: c.Learners.Without(id)}
	}
	for id := range (c.Members() &^ wanted).All() {
		next := raft.Config{Voters: c.Voters.Without(id), Learners: c.Learners.Without(id)}
		if wanted&c.Learners == 0 && next.Quorum(m.caughtUp(next.Voters)) {
			return next
		}
	}
	return c
}

// caughtUp returns the servers that answer and are less than an election time-out behind.
func (m *Member) caughtUp(servers raft.Set) (ready raft.Set) {
	for id := range servers.All() {
		if match, active := m.core.Progress(id); id == m.ID || active && match >= m.mark {
			ready = ready.With(id)
		}
	}
	return ready
}
