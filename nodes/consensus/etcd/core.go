package etcd

import (
	"cmp"
	"time"

	"nines/nodes"
	"nines/nodes/consensus/host"
	"nines/nodes/consensus/raft"
	"nines/sim"

	library "go.etcd.io/raft/v3"
	pb "go.etcd.io/raft/v3/raftpb"
	"go.etcd.io/raft/v3/tracker"
	"google.golang.org/protobuf/proto"
)

// Panicked is what a member tells before an assertion of the library ends its process.
var Panicked = &nodes.Event{Name: "library-panic", Noun: "library panic", Doc: "a member crashed because an assertion in etcd's Raft library failed. This happens when a member has lost entries that it had acknowledged"}

// A core gives a server its clock, its jitter, its disk and its network.
type core struct {
	server
	member *host.Member
	jitter *jitter
	ticker *nodes.Timer
	busy   bool // a batch waits for the disk, or the library has panicked
	ticked bool // a tick waits for that batch

	firstRead        uint64   // the number of this incarnation's first read
	asked, confirmed uint64   // those of its latest reads
	askAgain         sim.Time // if the latest is not confirmed by then

	applied     raft.Position
	config      raft.Config              // as of applied
	change      raft.Position            // of the latest configuration that was proposed here
	compacted   uint64                   // index of the latest snapshot
	activeUntil [raft.MaxID + 1]sim.Time // an election time-out after each server's last message
}

// New returns the library as a core. One tick is Options.Heartbeat, and the library draws
// time-outs of whole ticks, from Options.MinTimeout to just below twice that. It ignores
// Election, Lease, Batch and EagerCommit. ReadLease needs CheckQuorum.
func New(m *host.Member, disk raft.Stable) host.Core {
	o := m.Options
	c := &core{member: m, server: open(m.ID, disk, o)}
	c.jitter = newJitter(c.node, int(o.MinTimeout/o.Heartbeat), m.Env.Draw("election time-out"))
	c.startAt(&disk.Snapshot)
	if disk.Term == 0 && m.ID == o.First {
		must(c.node.Campaign())
	}
	c.ticker = m.Env.Every("tick", o.Heartbeat, func() {
		c.tick()
		m.Flush()
	})
	return c
}

// readRetry is how long the etcd server waits before it asks for a read index again.
const readRetry = 500 * time.Millisecond

// tick lets time pass for the library, but not during a write: the etcd server ticks and
// writes in one loop. Its ticker keeps one of the ticks that it misses.
func (c *core) tick() {
	if c.ticked = c.busy; c.ticked {
		return
	}
	c.jitter.tick()
	if c.confirmed < c.asked && !c.leads() && c.member.Env.Monotonic() >= c.askAgain {
		c.readIndex(c.asked)
	}
}

func (c *core) startAt(s *raft.Snapshot) {
	c.applied, c.config, c.compacted = s.Position, s.Config, s.Index
}

func (c *core) Step(m nodes.Message) bool {
	p, ok := m.(packet)
	if ok {
		c.activeUntil[p.GetFrom()] = c.member.Env.Monotonic().Add(c.member.Options.MinTimeout)
		c.step(p.Message)
	}
	return ok
}

func (c *core) step(m *pb.Message) {
	defer c.haltOnAssertion()
	// A slow follower gets the same megabyte many times. The library does not read it again.
	isStale := m.GetType() == pb.MsgApp && m.GetIndex() < c.status().Commit
	if len(m.Entries) > 0 && !isStale || m.Snapshot != nil {
		m = proto.CloneOf(m) // the library keeps these, and machines must not share memory
	}
	// The library refuses replies from removed servers, and proposals that it cannot take.
	if c.node.Step(m) == nil && m.GetType() == pb.MsgProp && c.leads() {
		c.appended()
	}
}

// haltOnAssertion ends the simulated process where a real one would end. The library's
// assertions panic with a string. Every other panic is a bug and ends the run.
func (c *core) haltOnAssertion() {
	switch reason := recover().(type) {
	case nil:
	case string:
		c.busy = true
		c.member.Env.Tell(Panicked, 0)
		c.member.Env.Halt(reason)
	default:
		panic(reason)
	}
}

// Act handles one batch at a time, as the etcd server does. So a member whose disk is
// stuck falls silent.
func (c *core) Act() {
	if c.busy || !c.node.HasReady() {
		return
	}
	c.busy = true
	r, update := c.ready()
	c.refreshSnapshots(r.Messages)
	later := r.Messages
	if c.leads() { // it promises nothing, so it may send while it writes
		c.send(r.Messages)
		later = nil
	}
	// A follower that lags gets entries that are already committed. It writes them first.
	committed := convert(r.CommittedEntries, fromEntry)
	unwritten := len(committed) > 0 && len(update.Entries) > 0 && committed[len(committed)-1].Index >= update.Entries[0].Index
	c.member.Save(update, func() {
		if unwritten {
			c.apply(update.Snapshot, committed)
		}
		c.send(later)
		c.node.Advance(r)
		if c.busy = false; c.ticked {
			c.tick()
		}
	})
	if !unwritten {
		c.apply(update.Snapshot, committed)
	}
	c.confirm(r.ReadStates)
}

func (c *core) send(messages []*pb.Message) {
	for _, m := range messages {
		to := raft.ID(m.GetTo())
		if m.GetType() != pb.MsgProp {
			c.member.Send(to, packet{m})
			continue
		}
		// A proposal that arrived twice would be applied twice. Real members talk over TCP, so
		// it travels as a call, which is never duplicated. Nobody waits for an answer.
		c.member.Env.CallPatiently(c.member.Address(to), packet{m}, time.Second, time.Second, func(nodes.Message, bool) {}).Stop()
	}
}

// refreshSnapshots puts the current state into snapshots that are about to leave, as the etcd
// server does. A new member would refuse a snapshot from before it joined.
func (c *core) refreshSnapshots(messages []*pb.Message) {
	for _, m := range messages {
		if m.GetType() == pb.MsgSnap {
			m.Snapshot = toSnapshot(&raft.Snapshot{Position: c.applied, Config: c.config, Data: c.member.Snapshot()})
			// If it is lost, the follower rejects the next append and gets another one.
			c.node.ReportSnapshot(m.GetTo(), library.SnapshotFinish)
		}
	}
}

func (c *core) apply(s *raft.Snapshot, entries []raft.Entry) {
	if s != nil {
		c.startAt(s)
		c.member.Restore(s)
	}
	for _, e := range entries {
		c.applied = e.Position
		if e.Config.Voters != 0 {
			c.config = e.Config
			c.node.ApplyConfChange(decodeChange(e.Data))
		}
	}
	c.member.Apply(entries)
}

func (c *core) confirm(reads []library.ReadState) {
	for _, r := range reads {
		// The library lets a sole voter read before it has committed in its term. After a
		// restart its commit index may be old, so the read waits for the whole log.
		if c.leads() && c.applied.Term < c.last.Term {
			r.Index = max(r.Index, c.last.Index)
		}
		d := host.Decoder(r.RequestCtx)
		number := d.Number()
		if number <= c.asked && number >= c.firstRead { // or else an earlier incarnation has asked
			c.confirmed = max(c.confirmed, number)
			c.member.Confirm(number, r.Index)
		}
	}
}

func (c *core) leads() bool { return c.status().Role == raft.Leader }

// forwards tells whether this is a follower that serves clients. A learner does not, as in
// etcd, and a removed member would never see their entries.
func (c *core) forwards() bool {
	s := c.status()
	return c.member.Options.Forward && s.Role == raft.Follower && s.Leader != raft.None && c.config.Voters.Has(c.member.ID)
}

func (c *core) Propose(data []byte) (index uint64, ok bool) {
	if c.forwards() {
		return 0, c.node.Propose(data) == nil
	}
	if !c.leads() || c.node.Propose(data) != nil {
		return 0, false
	}
	return c.appended(), true
}

func (c *core) Read(number uint64) bool {
	if !c.leads() && !c.forwards() {
		return false
	}
	c.firstRead = cmp.Or(c.firstRead, number)
	c.readIndex(number)
	return true
}

// readIndex asks the leader how much of the log the reads up to a number must see.
func (c *core) readIndex(number uint64) {
	c.asked, c.askAgain = number, c.member.Env.Monotonic().Add(readRetry)
	c.node.ReadIndex(host.Encode(nil, number))
}

func (c *core) Reconfigure(next raft.Config) bool {
	// The library would silently turn a second change into an empty entry.
	if !c.leads() || c.applied.Behind(c.change) || c.node.ProposeConfChange(toChange(c.config, next)) != nil {
		return false
	}
	c.appended()
	c.change = c.last
	return true
}

func (c *core) Transfer(to raft.ID) bool {
	if !c.leads() || c.node.BasicStatus().LeadTransferee != library.None {
		return false
	}
	c.node.TransferLeader(uint64(to))
	return c.node.BasicStatus().LeadTransferee == uint64(to)
}

// Compact keeps the entries since the previous snapshot, for followers that are slightly behind.
func (c *core) Compact(index uint64, data []byte) {
	s := &raft.Snapshot{Position: c.applied, Config: c.config, Data: data}
	_, err := c.log.CreateSnapshot(index, toSnapshot(s).Metadata.ConfState, nil) // refreshSnapshots adds data
	must(err)
	if err := c.log.Compact(c.compacted); err != library.ErrCompacted {
		must(err)
	}
	c.compacted = index
	c.member.Save(raft.Update{Snapshot: s}, func() {})
}

func (c *core) Status() raft.Status {
	s := c.status()
	s.Config = c.config
	return s
}

func (c *core) Progress(id raft.ID) (match uint64, active bool) {
	c.node.WithProgress(func(other uint64, _ library.ProgressType, p tracker.Progress) {
		if other == uint64(id) {
			match = p.Match
		}
	})
	return match, c.member.Env.Monotonic() < c.activeUntil[id]
}
