package paxos

import (
	"nines/nodes"
	"nines/nodes/consensus/host"
	"nines/nodes/consensus/raft"
	"nines/sim"
	"nines/sim/dist"
)

// Preempted is the event of a proposer that loses its ballot.
var Preempted = &nodes.Event{Name: "preemption", Doc: "a proposer gave its ballot up, in phase 1 or as the leader, because it heard of a higher one"}

// Group runs nodes as the cores of package host, whose options need OwnFormat. The host
// calls a ballot a term, and a slot an index.
type Group struct {
	// Options has the quorums, Thrifty and Announce. The others come from the host.
	Options Options
	// Rivals lets every member that gets a request begin phase 1, instead of naming the
	// leader. One that was preempted first waits for BackOff, which is then required.
	Rivals   bool
	BackOff  dist.Distribution
	Observer *Observer // required
}

// driver gives a Node its clock, its timers, its disk and its network.
type driver struct {
	*Node
	group               *Group
	member              *host.Member
	started             sim.Time
	election, heartbeat *nodes.Timer
	rivalry

	record  []byte       // buffer
	entries []raft.Entry // buffer
}

// Core is for host.Options.Core.
func (g *Group) Core(m *host.Member, _ raft.Stable) host.Core {
	var disk Stable
	for _, change := range m.Recovered() {
		disk.Apply(decode(change))
	}
	g.Observer.Started(m.ID, disk)
	if disk.Snapshot != nil {
		m.Load(hostSnapshot(disk.Snapshot))
	}
	o, h := g.Options, m.Options
	o.Servers, o.MinTimeout, o.Lease, o.Batch, o.Pipeline = size(h.Voters), h.MinTimeout, h.Lease, h.Batch, h.Pipeline
	o.PreVote, o.CheckQuorum = h.PreVote && !g.Rivals, h.CheckQuorum && !g.Rivals
	d := &driver{Node: New(m.ID, disk, o), group: g, member: m, started: m.Env.Monotonic()}
	d.election, d.heartbeat = d.timer("election time-out", d.Timeout), d.timer("heartbeat", d.Heartbeat)
	d.backOff = d.timer("back-off", func() {})
	d.resetElection()
	if disk.Promised == 0 && m.ID == h.First {
		d.election.Reset(0)
	}
	return d
}

func (d *driver) timer(name string, input func()) *nodes.Timer {
	return d.member.Env.NewTimer(name, func() {
		d.setClock()
		input()
		d.member.Flush()
	})
}

func (d *driver) setClock() { d.SetClock(d.member.Env.Monotonic().Sub(d.started)) }

func (d *driver) resetElection() {
	o, draws := d.member.Options, d.member.Env.Draw("election time-out")
	d.election.Reset(max(dist.Delay(o.Election, &draws), o.MinTimeout))
}

func (d *driver) Step(m nodes.Message) bool {
	p, ok := m.(*packet)
	if !ok {
		return d.group.Rivals && d.hold(m)
	}
	d.setClock()
	d.Node.Step(Message(*p))
	return true
}

func (d *driver) Read(number uint64) bool {
	d.setClock()
	return d.Node.Read(number)
}

func (d *driver) Reconfigure(raft.Config) bool { return false }

func (d *driver) Status() raft.Status {
	s := d.Node.Status()
	return raft.Status{
		HardState: raft.HardState{Term: uint64(s.Promised), Commit: s.Chosen},
		Role:      s.Role, Leader: s.Leader, Last: s.Has, Config: raft.Config{Voters: d.member.Options.Voters},
	}
}

// Act carries out the Effects in the order that they require: promises wait for the disk, a
// snapshot is restored before the later slots are applied, and reads are answered last.
func (d *driver) Act() {
	d.setClock()
	if d.group.Rivals {
		d.compete()
	}
	m, e := d.member, d.Effects()
	d.keepTime(e.ResetTimer)
	if e.Preempted {
		m.Env.Tell(Preempted, 0)
	}
	d.send(e.Messages)
	if e.Save != nil || len(e.Promises) > 0 {
		d.save(e.Save, e.Promises)
	}
	if e.Restore != nil {
		m.Restore(hostSnapshot(e.Restore))
	}
	d.group.Observer.Applied(m.ID, e.Chosen)
	d.entries = d.entries[:0]
	for _, p := range e.Chosen {
		d.entries = append(d.entries, raft.Entry{Position: raft.Position{Index: p.Slot, Term: uint64(p.Ballot)}, Data: p.Value})
	}
	m.Execute(d.entries)
	m.Confirm(e.Readable, m.Applied())
}

// keepTime sets the timers for the server's role, and logs a new one.
func (d *driver) keepTime(resetElection bool) {
	m, was := d.member, d.member.Status()
	if was.Role != d.role || Ballot(was.Term) != d.promised {
		m.Env.Log("is %v in ballot %v", d.role, d.promised)
		if d.role == raft.Leader {
			d.group.Observer.Led(d.id, d.promised, d.opening)
		}
	}
	if resetElection {
		d.resetElection()
	}
	if d.role == raft.Leader && !d.heartbeat.Armed() {
		wait := m.Options.Heartbeat
		if was.Role != raft.Leader {
			wait = m.Env.Phase("heartbeat", wait)
		}
		d.heartbeat.Reset(wait)
	}
}

// save sends the promises when a change, which may be nil, and all earlier ones are on the disk.
func (d *driver) save(change *Stable, promises []Message) {
	d.record = d.record[:0]
	if change != nil {
		d.record = encode(d.record, change)
	}
	d.member.Keep(d.record, change != nil && change.Snapshot != nil, func() {
		if change != nil {
			d.group.Observer.Saved(d.id, *change)
		}
		d.send(promises)
	})
}

func (d *driver) send(messages []Message) {
	for i := range messages {
		if p := (*packet)(&messages[i]); p.To != d.id {
			d.member.Send(p.To, p)
		} else {
			d.Step(p) // a promise to itself
		}
	}
}

func hostSnapshot(s *Snapshot) *raft.Snapshot {
	return &raft.Snapshot{Position: raft.Position{Index: s.Slot}, Data: s.Data}
}
