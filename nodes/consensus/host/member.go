package host

import (
	"slices"
	"time"

	"nines/nodes"
	"nines/nodes/ask"
	"nines/nodes/consensus/raft"
	"nines/sim"
	"nines/sim/dist"
)

// Core is an implementation of Raft. Its methods mean what those of raft.Node mean.
// It sets its own timers on Member.Env, and calls Member.Flush after each.
type Core interface {
	// Step handles a message, and returns false if it is not one of the core's.
	Step(m nodes.Message) bool
	// Act carries out what the inputs so far require, by the member's methods Save,
	// Send, Restore, Apply and Confirm. It saves an entry before it applies it.
	Act()

	Propose(data []byte) (index uint64, ok bool)
	Read(number uint64) bool
	Reconfigure(c raft.Config) bool // c differs from Status().Config in one server
	Transfer(to raft.ID) bool
	Compact(index uint64, data []byte)

	Status() raft.Status
	Progress(id raft.ID) (match uint64, active bool)
}

// Machine is a replicated state machine, with the server in front of it. It may call the
// member's Propose and Read from any of its methods and from its own timers.
type Machine interface {
	// Receive handles every message that is not the core's, on leaders and followers.
	Receive(r nodes.Request)
	// Apply executes a committed command, on every member and again after a restart. The new
	// state and the answer must depend only on the old state and the arguments.
	Apply(index uint64, command []byte) ask.Answer
	// Snapshot returns the state, and Restore replaces the state by it.
	Snapshot() []byte
	Restore(snapshot []byte)
}

// Leading is a Machine that has duties on the leader, such as expiring sessions.
type Leading interface {
	// Lead is called with true when the member leads and has applied all entries of
	// earlier terms, and with false when it steps down after that.
	Lead(leads bool)
}

// Growing is a Machine whose state can become large. Its snapshots are at least as many entries
// apart as it has items, so that their cost stays in proportion to the entries.
type Growing interface {
	Items() int64
}

// Options are shared by the members of a group. The fields up to Voters are required.
type Options struct {
	Core    func(m *Member, disk raft.Stable) Core // Raft, or another implementation
	Machine func(m *Member) Machine                // NewMap, or another state machine

	raft.Options                   // needs MinTimeout
	Election     dist.Distribution // of election time-outs; draws below MinTimeout count as that
	Heartbeat    time.Duration
	Voters       raft.Set // at the start; server i is Env.Members()[i-1]

	First       raft.ID       // campaigns at once in a new group; None: all wait for a time-out
	Eager       bool          // First also campaigns at once after a restart
	Reads       Reads         // how Member.Read works
	Forward     bool          // followers serve too, if the core's Propose and Read go to the leader
	Linger      time.Duration // how long a request waits for others to join its batch
	Snapshots   int64         // applied entries between two snapshots; 0: no snapshots
	Deduplicate int64         // how many of the latest commands are remembered with their answers
	Plan        *Plan         // nil: no changes of members or leaders are wanted
	Observer    *Observer     // may be nil
	Defect      Defect

	// OwnFormat is for a core that is not Raft, and keeps something else than Raft's log.
	// It calls Recovered, Load, Keep and Execute, not Save and Apply, and logs its own roles.
	// The Observer then sees only the roles.
	OwnFormat bool
}

// Events that members report.
var (
	Compacted = &nodes.Event{Name: "snapshot", Unit: "snapshots", Frequent: true, Doc: "replicas replaced old entries of their logs by a snapshot"}
	Installed = &nodes.Event{Name: "snapshot-installed", Noun: "snapshot transfer", Doc: "a replica was so far behind that it got the leader's snapshot"}
)

// Member runs a core and a state machine on one machine. It is a nodes.Protocol.
// Cores and machines read its fields and do not change them.
type Member struct {
	Env     *nodes.Env
	ID      raft.ID
	Options *Options

	core    Core // nil until the disk is read
	machine Machine
	status  raft.Status // after the last Flush
	leading bool        // it leads, and has applied all entries of earlier terms

	applied   raft.Position
	compacted uint64 // index of the latest snapshot
	answers   answers

	due       bool // the core has an input that it has not acted on
	flushing  bool // Flush is running
	lingering bool // a timer will call Flush for the proposals that wait

	storage
	requests
	forwarding
	steering
}

// New returns one incarnation of a member. Its machine needs a disk.
func New(o *Options) *Member { return &Member{Options: o} }

// Start reads the disk, and then starts the state machine and the core.
func (m *Member) Start(env *nodes.Env) {
	m.Env, m.ID = env, raft.ID(slices.Index(env.Members(), env.ID())+1)
	if m.Options.Forward {
		m.startForwarding()
	}
	m.recover(func(disk raft.Stable) {
		m.Options.Observer.Started(m.ID, disk)
		m.steerTimer = env.NewTimer("plan", m.steer)
		m.machine = m.Options.Machine(m)
		if len(disk.Snapshot.Data) > 0 {
			m.load(&disk.Snapshot)
		}
		m.core = m.Options.Core(m, disk)
		m.Flush()
	})
}

// Receive hands a message to the core or to the state machine.
func (m *Member) Receive(env *nodes.Env, _ nodes.ID, message nodes.Message) {
	if m.core.Step(message) {
		m.Flush()
	} else {
		m.machine.Receive(env.Request())
	}
}

// Status returns what the member believes. It is zero until the disk is read.
func (m *Member) Status() raft.Status { return m.status }

// Leader tells whether the member believes that it leads.
func (m *Member) Leader() bool { return m.status.Role == raft.Leader }

// Applied returns the index of the last entry that the state machine has.
func (m *Member) Applied() uint64 { return m.applied.Index }

// Address returns the machine of a server.
func (m *Member) Address(id raft.ID) nodes.ID { return m.Env.Members()[id-1] }

// Send sends a message to a server.
func (m *Member) Send(to raft.ID, message nodes.Message) { m.Env.Send(m.Address(to), message) }

// Flush lets the core act until it has nothing left to do. Acting can give it new inputs:
// for example, a state machine may propose a command while it applies another. Such an
// input waits for the next pass, so the core never acts twice at the same time.
func (m *Member) Flush() {
	m.due = true
	if m.flushing {
		return
	}
	m.flushing = true
	for m.due || m.waiterReady() {
		m.due = false
		for m.waiterReady() {
			m.waiters.Pop().done()
		}
		m.core.Act()
		m.noteStatus()
		m.answerReads()
		m.compact()
	}
	m.flushing = false
}

// noteStatus acts on a change of role or term.
func (m *Member) noteStatus() {
	role, term, is := m.status.Role, m.status.Term, &m.status
	if d, ok := m.core.(*driver); ok {
		*is = d.Status() // inlined; through the interface it is copied three times
	} else {
		*is = m.core.Status()
	}
	if role != is.Role || term != is.Term {
		if !m.Options.OwnFormat {
			m.Env.Log("is %v in term %d", is.Role, is.Term)
		}
		m.Options.Observer.Became(m.ID, *is)
		m.lead(false)
		m.abandon()
	}
	m.lead(is.Role == raft.Leader && m.applied.Term == is.Term)
}

func (m *Member) lead(leads bool) {
	if m.leading == leads {
		return
	}
	m.leading = leads
	if leads && m.Options.Plan != nil {
		m.steerTimer.Reset(m.Options.Heartbeat)
	}
	if l, ok := m.machine.(Leading); ok {
		l.Lead(leads)
	}
}

// Apply hands committed entries to the state machine, and answers their proposals.
func (m *Member) Apply(entries []raft.Entry) {
	if len(entries) == 0 {
		return
	}
	m.Options.Observer.Committed(m.ID, m.core.Status().Term, entries)
	m.Execute(entries)
}

// Execute is Apply without the Observer, which knows only Raft's guarantees.
func (m *Member) Execute(entries []raft.Entry) {
	for _, e := range entries {
		m.applied = e.Position
		m.settle(e, m.execute(e))
	}
}

// execute applies the command of an entry, unless it has none or is a retry.
func (m *Member) execute(e raft.Entry) ask.Answer {
	id, command := unwrap(e)
	if len(command) == 0 {
		return ask.Answer{Outcome: ask.OK}
	}
	answer, isRetry := m.answers.byID[id]
	if !isRetry {
		answer = m.machine.Apply(e.Index, command)
		m.answers.remember(id, answer, m.Options.Deduplicate)
	}
	return answer
}

// Restore replaces the state machine by a snapshot from the leader.
func (m *Member) Restore(s *raft.Snapshot) {
	m.Env.Tell(Installed, 0)
	m.load(s)
}

func (m *Member) load(s *raft.Snapshot) {
	d := Decoder(s.Data)
	m.applied, m.compacted, m.answers = s.Position, s.Index, decodeAnswers(&d)
	m.machine.Restore(d)
}

// Snapshot returns the data of a snapshot at Applied.
func (m *Member) Snapshot() []byte { return append(m.answers.encode(), m.machine.Snapshot()...) }

func (m *Member) compact() {
	if every := uint64(m.Options.Snapshots); every == 0 || m.applied.Index < m.compacted+every {
		return
	}
	if g, ok := m.machine.(Growing); ok && m.applied.Index < m.compacted+uint64(g.Items()) {
		return
	}
	m.compacted, m.due = m.applied.Index, true
	m.core.Compact(m.compacted, m.Snapshot())
	m.Env.Tell(Compacted, 1)
}

// KeptCauses names the requests that wait; see sim.Keeper.
func (m *Member) KeptCauses(keep func(sim.Cause)) {
	for p := range m.proposals.All() {
		keep(p.cause)
	}
	for r := range m.reads.All() {
		keep(r.cause)
	}
	if k, ok := m.machine.(sim.Keeper); ok {
		k.KeptCauses(keep)
	}
	if k, ok := m.core.(sim.Keeper); ok {
		k.KeptCauses(keep)
	}
}
