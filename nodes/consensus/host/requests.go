package host

import (
	"math"

	"nines/nodes/ask"
	"nines/nodes/consensus/raft"
	"nines/nodes/internal/packed"
	"nines/sim"
	"nines/sim/deque"
)

// Reads is a way to make sure that a state machine is up to date.
type Reads uint8

const (
	ReadIndex Reads = iota // the leader waits for a round of heartbeats
	ReadLog                // the leader commits an empty entry
	ReadLease              // as ReadIndex, but at once while Options.Lease lasts
	ReadLocal              // any member answers at once; this is not linearizable
)

// NotLeader is the answer of a member that has done nothing, because it does not lead.
var NotLeader = ask.Answer{Outcome: ask.Fail, Reason: "not the leader"}

// Refusal returns NotLeader, with a hint if the member knows of another that leads.
// A group that forwards needs no hints.
func (m *Member) Refusal() ask.Answer {
	a := NotLeader
	if leader := m.status.Leader; m.Options.Forward {
		a.Reason = "no leader"
	} else if leader != raft.None && leader != m.ID {
		a.Hint = ask.Try(m.Address(leader))
	}
	return a
}

var deposed = ask.Answer{Outcome: ask.Unknown, Reason: "leadership lost"}

// requests wait at a leader, oldest first.
type requests struct {
	proposals deque.Deque[proposal]
	reads     deque.Deque[read]
	lastRead  uint64 // number of the latest read
}

type proposal struct {
	raft.Position
	cause sim.Cause
	done  func(ask.Answer)
}

type read struct {
	number uint64
	index  uint64 // the read waits until this is applied; MaxUint64 until the core confirms it
	cause  sim.Cause
	done   func(ok bool)
}

// Propose replicates a command and calls done once: with the state machine's answer, with
// a Refusal, or with an unknown outcome if the leader steps down first. done may be nil.
// With Options.Forward the outcome is unknown only if the entry does not arrive in time.
// id identifies the command for Options.Deduplicate and Observer.Kept; 0 is no identity.
func (m *Member) Propose(id ask.ID, command []byte, done func(ask.Answer)) {
	if m.Options.Forward {
		m.forward(id, command, done)
		return
	}
	data := append(Encode(make([]byte, 0, 10+len(command)), uint64(id)), command...)
	index, ok := m.core.Propose(data)
	switch {
	case done == nil:
	case ok:
		m.proposals.Push(proposal{raft.Position{Index: index, Term: m.status.Term}, m.Env.Cause(), done})
	default:
		done(m.Refusal())
	}
	if ok {
		m.batch()
	}
}

// unwrap returns what Propose has put into an entry.
func unwrap(e raft.Entry) (id ask.ID, command []byte) {
	if e.Config.Voters != 0 {
		return 0, nil
	}
	_, d := cutTicket(e)
	id = ask.ID(d.Number())
	return id, d
}

// batch decides when a proposal leaves. While the disk is busy it waits for the next Flush,
// so batches grow with the load, and an idle group adds no delay.
func (m *Member) batch() {
	switch {
	case m.lingering:
	case m.Options.Linger > 0:
		m.lingering = true
		m.Env.After(m.Options.Linger, func() {
			m.lingering = false
			m.Flush()
		})
	case m.synced == m.written:
		m.Flush()
	}
}

// settle answers the proposal of an entry, if it was made here.
func (m *Member) settle(e raft.Entry, answer ask.Answer) {
	if m.Options.Forward {
		number, _ := cutTicket(e)
		m.redeem(number, answer)
	} else if p := m.proposals.First(); p != nil && p.Position == e.Position {
		m.proposals.Pop().done(answer)
	}
}

// Read calls done once: with true when the state machine may be read, as Options.Reads
// defines it, or with false if the member neither leads nor can forward the read.
func (m *Member) Read(done func(ok bool)) {
	m.lastRead++
	switch {
	case m.Options.Reads == ReadLocal:
		done(true)
	case m.Options.Reads == ReadLog:
		m.Propose(0, nil, func(a ask.Answer) { done(a.Outcome == ask.OK) })
	default:
		m.reads.Push(read{m.lastRead, math.MaxUint64, m.Env.Cause(), done})
		if !m.core.Read(m.lastRead) {
			m.reads.PopLast().done(false)
		}
		m.Flush()
	}
}

// Confirm allows the reads up to a number, once the log is applied up to an index.
func (m *Member) Confirm(number, index uint64) {
	for r := range m.reads.All() {
		if r.number > number {
			break
		}
		r.index = min(r.index, index)
	}
}

func (m *Member) answerReads() {
	for m.reads.Len() > 0 && m.reads.First().index <= m.applied.Index {
		m.reads.Pop().done(true)
	}
}

// abandon ends all requests. The next leader may still commit the proposals.
func (m *Member) abandon() {
	for range m.proposals.Len() {
		m.proposals.Pop().done(deposed)
	}
	for range m.reads.Len() {
		m.reads.Pop().done(false)
	}
}

// answers holds the answers to the latest commands. They follow from the log alone and are
// part of each snapshot, so all members recognize the same retries.
type answers struct {
	byID  map[ask.ID]ask.Answer
	order []ask.ID // oldest first
}

func (a *answers) remember(id ask.ID, answer ask.Answer, limit int64) {
	if id == 0 || limit == 0 {
		return
	}
	if a.byID == nil {
		a.byID = make(map[ask.ID]ask.Answer)
	}
	a.byID[id], a.order = answer, append(a.order, id)
	if int64(len(a.order)) > limit {
		delete(a.byID, a.order[0])
		a.order = a.order[1:]
	}
}

func (a *answers) encode() []byte {
	b := Encode(nil, uint64(len(a.order)))
	for _, id := range a.order {
		answer := a.byID[id]
		b = Encode(b, uint64(id), uint64(answer.Outcome), packed.Bit(answer.Mismatch), uint64(answer.Result))
		b = EncodeBytes(encodeList(b, answer.List), []byte(answer.Reason))
	}
	return b
}

func decodeAnswers(d *Decoder) (a answers) {
	for range d.Number() {
		a.remember(ask.ID(d.Number()), ask.Answer{
			Outcome: ask.Outcome(d.Number()), Mismatch: d.Number() == 1, Result: ask.Value(d.Number()),
			List: decodeList[ask.Value](d), Reason: string(d.Bytes()),
		}, math.MaxInt64)
	}
	return a
}
