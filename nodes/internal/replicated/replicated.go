package replicated

import (
	"nines/nodes"
	"nines/nodes/ask"
	"nines/nodes/consensus/host"
	"nines/nodes/consensus/raft"
	"nines/sim"
	"nines/sim/dist"
)

// Member is one incarnation of a machine. Its group are the Env.Members, of which the first
// leads at first. It needs a disk.
type Member struct {
	host.Member
	Group host.Options // timers of a group of several, and snapshots
	State func(*host.Member) host.Machine

	state host.Machine
}

// Start joins the group.
func (m *Member) Start(env *nodes.Env) {
	h := m.Group
	if len(env.Members()) == 1 {
		h = host.Options{Election: dist.Constant(host.Forever), Heartbeat: host.Forever, Eager: true, Snapshots: h.Snapshots}
		h.MinTimeout = host.Forever
	}
	for i := range env.Members() {
		h.Voters = h.Voters.With(raft.ID(i + 1))
	}
	h.First, h.Core = 1, host.Raft
	h.Machine = func(member *host.Member) host.Machine {
		m.state = m.State(member)
		return m.state
	}
	m.Options = &h
	m.Member.Start(env)
}

// Machine returns the state machine; nil until the disk is read.
func (m *Member) Machine() host.Machine { return m.state }

// Crashed tells a state machine that wants to know.
func (m *Member) Crashed() {
	if c, ok := m.state.(interface{ Crashed() }); ok {
		c.Crashed()
	}
}

// Port returns the machines of a group for those who ask it.
func Port(c *nodes.Cluster, group []nodes.ID) ask.Port {
	return ask.Port{Machines: ask.Machines(c, group), Codec: ask.Plain{}, Alike: true, Led: len(group) > 1}
}

// Within runs f in a cause, because one event may go on with many requests.
func Within(env *nodes.Env, cause sim.Cause, f func()) {
	before := env.Cause()
	env.SetCause(cause)
	f()
	env.SetCause(before)
}

// Reply answers a request in its own cause, if it is a call.
func Reply(env *nodes.Env, r nodes.Request, a ask.Answer) {
	if r.Called() {
		Within(env, r.Cause(), func() { r.Reply(env, a) })
	}
}

// WholeLog is embedded by a state machine that remembers every request. A snapshot would be as
// large as its log, so its group must take none.
type WholeLog struct{}

// Snapshot panics.
func (WholeLog) Snapshot() []byte {
	panic("replicated: this state machine needs Options.Snapshots = 0")
}

// Restore panics.
func (w WholeLog) Restore([]byte) { w.Snapshot() }
