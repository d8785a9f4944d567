package raft

import (
	"cmp"
	"slices"
	"time"
)

// Role is what a server does in its current term.
type Role uint8

const (
	Follower     Role = iota // answers leaders and candidates
	PreCandidate             // asks whether it could win an election
	Candidate                // asks for votes
	Leader                   // appends to the log
)

// String returns the name of the role.
func (r Role) String() string {
	return [...]string{"follower", "pre-candidate", "candidate", "leader"}[r]
}

// Options choose the extensions of Raft. The zero value is the basic algorithm.
// All servers of a group must have the same options.
type Options struct {
	// MinTimeout is the shortest election time-out. PreVote, CheckQuorum, Lease and
	// Transfer need it.
	MinTimeout time.Duration
	// PreVote lets a server start an election only if a majority would vote for it (§9.6).
	PreVote bool
	// CheckQuorum makes a leader step down when it hears no majority (§6.2), and servers
	// ignore candidates while they hear a leader (§4.2.3).
	CheckQuorum bool
	// Lease is how long a leader may answer reads without asking anybody (§6.4.1). It
	// counts from the sending of a message that a majority has answered. It must end
	// before MinTimeout has passed on any other clock. 0: no lease.
	Lease time.Duration
	// EagerCommit tells followers of each commit at once, not with the next message.
	EagerCommit bool

	Batch    int64 // most entries in one message; default 256
	Pipeline int64 // most unanswered messages with entries, for each follower; default 256
}

// Node is one server, from its start to its crash. Its methods change only its memory.
// Effects returns what must happen outside.
type Node struct {
	id      ID
	options Options

	// Persistent state.
	term uint64
	vote ID // in this term
	log  log

	// Volatile state.
	role       Role
	leader     ID     // of this term, if known
	commit     uint64 // last index known to be committed
	applied    uint64 // last index that Effects has returned as committed
	now        time.Duration
	loyalUntil time.Duration // until then the server believes that a leader is alive
	votes      Set           // of a candidate or pre-candidate
	leadership               // of a leader

	saved HardState // as Effects last returned it
	out   Effects
}

// New returns a follower that starts from what is on its disk. Its clock shows 0.
// The caller restores the state machine from the snapshot and starts the election timer.
func New(id ID, disk Stable, o Options) *Node {
	o.Batch, o.Pipeline = cmp.Or(o.Batch, 256), cmp.Or(o.Pipeline, 256)
	n := &Node{
		id: id, options: o, term: disk.Term, vote: disk.Vote, log: newLog(disk.Snapshot, disk.Entries),
		commit: max(disk.Commit, disk.Snapshot.Index), applied: disk.Snapshot.Index, saved: disk.HardState,
	}
	if o.Lease > 0 && n.term > 0 {
		n.loyalUntil = o.MinTimeout // it may have granted a lease just before it crashed
	}
	return n
}

// Status is what a server believes.
type Status struct {
	HardState
	Role   Role
	Leader ID     // None if unknown
	Last   uint64 // index of the last entry
	Config Config
}

// Status returns what the server believes now.
func (n *Node) Status() Status {
	return Status{HardState{n.term, n.vote, n.commit}, n.role, n.leader, n.log.last().Index, n.log.config}
}

// Entries returns the log, without what has been discarded for a snapshot. The caller must not change it.
func (n *Node) Entries() []Entry { return slices.Clip(n.log.entries) }

// SetClock tells the server how long it has been running. Call it before each input.
func (n *Node) SetClock(now time.Duration) { n.now = now }

// Step handles a message. Messages may be lost, late, repeated or out of order.
func (n *Node) Step(m Message) {
	switch {
	case m.Type == PreVote, m.Type == PreVoteReply && !m.Reject:
		// These carry a term that has not begun, so the server does not adopt it.
	case m.Type == Vote && n.ignores(m):
		return
	case m.Term > n.term:
		n.becomeFollower(m.Term, None)
	case m.Term < n.term:
		n.rejectStale(m)
		return
	}
	switch m.Type {
	case PreVote:
		n.handlePreVote(m)
	case Vote:
		n.handleVote(m)
	case PreVoteReply, VoteReply:
		n.countVote(m)
	case Append:
		n.handleAppend(m)
	case InstallSnapshot:
		n.handleSnapshot(m)
	case AppendReply:
		n.handleAppendReply(m)
	case TimeoutNow:
		n.campaign(true)
	}
}

// rejectStale tells a leader or candidate that its term is over. The reply has no Round.
// The sender may lead the new term by the time it arrives, and must then ignore it.
func (n *Node) rejectStale(m Message) {
	switch m.Type {
	case Append, InstallSnapshot:
		n.promise(Message{Type: AppendReply, To: m.From, Reject: true})
	case Vote:
		n.promise(Message{Type: VoteReply, To: m.From, Reject: true})
	}
}

func (n *Node) becomeFollower(term uint64, leader ID) {
	if term > n.term {
		n.term, n.vote = term, None
	}
	if n.role == Leader {
		n.leadership, n.out.ResetTimer = leadership{}, true
	}
	n.role, n.leader = Follower, leader
}

// Effects are what the caller must do for a server.
type Effects struct {
	// Save goes to the disk, after all earlier updates, as a whole or not at all.
	Save Update
	// Messages may be sent at once.
	Messages []Message
	// Promises may be sent only when Save and all earlier updates are on the disk.
	// Some go to the server itself: that is how it counts its own vote and its own log.
	Promises []Message

	Restore    *Snapshot // replaces the state machine, before Committed is applied
	Committed  []Entry   // go to the state machine, in order
	Readable   uint64    // reads up to this number may be answered, after Committed is applied
	ResetTimer bool      // restart the election timer with a new random time-out
}

// Effects returns what the inputs since the last call require. Proposals and reads
// between two calls form a batch: they share one update and one round of messages.
func (n *Node) Effects() (out Effects) {
	if n.role == Leader {
		n.replicate()
		n.releaseReads()
	}
	out = n.out
	n.out = Effects{}
	out.Messages, n.out.Messages = handOut(out.Messages)
	out.Promises, n.out.Promises = handOut(out.Promises)
	out.Save.Entries = n.log.takeUnsaved()
	if !out.Save.Empty() || n.term != n.saved.Term || n.vote != n.saved.Vote {
		n.saved = HardState{n.term, n.vote, n.commit}
		out.Save.HardState = n.saved
	}
	if n.applied < n.commit {
		out.Committed, n.applied = n.log.slice(n.applied+1, n.commit), n.commit
	}
	return out
}

// send queues a message that does not depend on the disk.
func (n *Node) send(m Message) {
	m.From, m.Term = n.id, cmp.Or(m.Term, n.term)
	n.out.Messages = queue(n.out.Messages, &m)
}

// promise queues a message that must stay true after a crash.
func (n *Node) promise(m Message) {
	m.From, m.Term = n.id, n.term
	n.out.Promises = queue(n.out.Promises, &m)
}

// queue appends a message. The lists of many calls of Effects share one allocation.
func queue(list []Message, m *Message) []Message {
	if len(list) == cap(list) {
		list = append(make([]Message, 0, 32+2*len(list)), list...)
	}
	return append(list, *m)
}

// handOut splits a list into what it has, nil if nothing, and its unused room.
func handOut(list []Message) (messages, room []Message) {
	if len(list) == 0 {
		return nil, list
	}
	return slices.Clip(list), list[len(list):]
}
