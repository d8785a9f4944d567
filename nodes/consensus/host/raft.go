package host

import (
	"nines/nodes"
	"nines/nodes/consensus/raft"
	"nines/nodes/internal/packed"
	"nines/sim"
	"nines/sim/deque"
	"nines/sim/dist"
)

// driver gives a raft.Node its clock, its timers, its disk and its network.
type driver struct {
	*raft.Node
	member              *Member
	started             sim.Time
	election, heartbeat *nodes.Timer

	promises deque.Deque[[]raft.Message] // that wait for the disk, which answers in order
	saved    func()                      // sends the first of them
}

// Raft returns package raft as a Core.
func Raft(m *Member, disk raft.Stable) Core {
	d := &driver{Node: raft.New(m.ID, disk, m.Options.Options), member: m, started: m.Env.Monotonic()}
	d.election, d.heartbeat = d.timer("election time-out", d.Timeout), d.timer("heartbeat", d.Heartbeat)
	d.saved = func() { d.send(d.promises.Pop()) }
	d.resetElection()
	if (disk.Term == 0 || m.Options.Eager) && m.ID == m.Options.First {
		d.election.Reset(0)
	}
	return m.Options.Defect.wrap(d)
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
	if ok {
		d.setClock()
		d.Node.Step(raft.Message(*p))
	}
	return ok
}

func (d *driver) Read(number uint64) bool {
	d.setClock()
	return d.Node.Read(number)
}

func (d *driver) Act() {
	d.setClock()
	m := d.member
	e := d.Effects()
	if e.ResetTimer {
		d.resetElection()
	}
	if !d.heartbeat.Armed() && d.Status().Role == raft.Leader {
		wait := m.Options.Heartbeat
		if m.status.Role != raft.Leader {
			wait = m.Env.Phase("heartbeat", wait)
		}
		d.heartbeat.Reset(wait)
	}
	d.send(e.Messages)
	if len(e.Promises) > 0 || !e.Save.Empty() {
		d.promises.Push(e.Promises)
		m.Save(e.Save, d.saved)
	}
	if e.Restore != nil {
		m.Restore(e.Restore)
	}
	m.Apply(e.Committed)
	m.Confirm(e.Readable, m.Applied())
}

func (d *driver) send(messages []raft.Message) {
	for i := range messages {
		if p := (*packet)(&messages[i]); p.To != d.member.ID {
			d.member.Send(p.To, p)
		} else {
			d.Step(p) // a promise to itself
		}
	}
}

// packet is a message on the simulated network.
type packet raft.Message

func (p *packet) String() string { return raft.Message(*p).String() }

func (p *packet) Details() string { return raft.Message(*p).Details() }

func (p *packet) Kind() string {
	if p.Type == raft.Append && len(p.Entries) == 0 {
		return "heartbeat"
	}
	return p.Type.String()
}

func (p *packet) Size() int64 {
	size := nodes.WireSize(7)
	for i := range p.Entries {
		size += 16 + int64(len(p.Entries[i].Data))
	}
	if p.Snapshot != nil {
		size += int64(len(p.Snapshot.Data))
	}
	return size
}

func (p *packet) Fold(d *sim.Digest) {
	sum := *d // in a register
	sum.Word(p.Term)
	sum.Word(p.Log.Index)
	sum.Word(p.Log.Term)
	sum.Word(p.Commit)
	sum.Word(p.Round)
	sum.Word(uint64(len(p.Entries)))
	sum.Word(packed.Bit(p.Reject))
	*d = sum
}
