package paxos

import (
	"cmp"
	"time"

	"nines/nodes/consensus/raft"
)

// Options describe a group. All its servers must have the same options.
type Options struct {
	Servers int64 // required

	// PrepareQuorum is how many promises a leader needs, and AcceptQuorum how many acceptors
	// choose a value. Paxos is safe only if their sum exceeds Servers. The default of each
	// is a majority, or more if the other is too small for that.
	PrepareQuorum, AcceptQuorum int64

	// Thrifty sends proposals only to the fastest quorum. The others get them with the
	// next heartbeat, or with Announce as soon as they are chosen.
	Thrifty bool
	// Announce tells the others of chosen slots at once, not with the next message.
	Announce bool

	// These mean the same as in package raft. The quorum of CheckQuorum and Lease is
	// AcceptQuorum, because no other leader can be elected without one of its servers.
	MinTimeout           time.Duration
	PreVote, CheckQuorum bool
	Lease                time.Duration
	Batch, Pipeline      int64
}

// Quorums returns the sizes of the two quorums, with their defaults.
func (o Options) Quorums() (prepare, accept int64) {
	size := func(given, other int64) int64 {
		majority := o.Servers/2 + 1
		return cmp.Or(given, max(majority, o.Servers+1-cmp.Or(other, majority)))
	}
	return size(o.PrepareQuorum, o.AcceptQuorum), size(o.AcceptQuorum, o.PrepareQuorum)
}

// Node is one server, from its start to its crash. It is an acceptor and a learner, and at
// times a proposer. Its methods change only its memory. Effects returns what must happen outside.
type Node struct {
	id      ID
	others  raft.Set
	options Options

	// promised never falls, and the server accepts nothing in a lower ballot. For a candidate or a
	// leader it is its own ballot, so a message that the server signs names the ballot that it acts
	// in.
	promised Ballot
	log      log

	// Volatile state.
	role    raft.Role
	leader  ID     // if known
	highest Ballot // that it has heard of
	// All slots up to chosen are chosen, and the log or its snapshot has their values. It never
	// falls while the server runs, and applied <= chosen.
	chosen     uint64
	has        uint64 // all slots up to here are chosen, or accepted in the promised ballot
	applied    uint64 // last slot that Effects has returned as chosen
	now        time.Duration
	loyalUntil time.Duration // until then the server believes that a leader is alive
	deferUntil time.Duration // until then it ignores proposers that are far behind; 0: it has met none
	supporters raft.Set      // of a candidate or pre-candidate
	promises   []Message     // of a candidate
	leadership               // of a leader

	unsaved Stable // with the promise that Effects last returned
	out     Effects
}

// New returns a follower that starts from what is on its disk. Its clock shows 0. The caller
// restores the state machine from the snapshot and starts the election timer. A server that has
// lost its disk has forgotten its promises and its votes, and Paxos is not safe if it takes part
// again.
func New(id ID, disk Stable, o Options) *Node {
	o.PrepareQuorum, o.AcceptQuorum = o.Quorums()
	o.Batch, o.Pipeline = cmp.Or(o.Batch, 256), cmp.Or(o.Pipeline, 256)
	s := cmp.Or(disk.Snapshot, new(Snapshot))
	n := &Node{
		id: id, others: raft.Set(1<<(o.Servers+1) - 2).Without(id), options: o,
		promised: disk.Promised, log: log{snapshot: s, base: s.Slot}, chosen: disk.Chosen, applied: s.Slot,
	}
	n.unsaved.Promised = n.promised
	for _, p := range disk.Accepted {
		n.log.put(p)
	}
	if o.Lease > 0 && n.promised > 0 {
		n.loyalUntil = o.MinTimeout // it may have granted a lease just before it crashed
	}
	return n
}

// Status is what a server believes.
type Status struct {
	Role     raft.Role // a candidate is a proposer in phase 1, and a leader one in phase 2
	Leader   ID        // raft.None if unknown
	Promised Ballot
	Chosen   uint64 // all slots up to here are chosen
	Has      uint64 // all slots up to here are chosen, or accepted in the promised ballot
}

// Status returns what the server believes now.
func (n *Node) Status() Status {
	return Status{n.role, n.leader, n.promised, n.chosen, max(n.has, n.chosen)}
}

// SetClock tells the server how long it has been running. Call it before each input. The clock must
// not go back. Only leases depend on it for safety.
func (n *Node) SetClock(now time.Duration) { n.now = now }

// Step handles a message. Messages may be lost, late, repeated or out of order. A promise or a vote
// counts only if it is for the ballot that the server holds at present.
func (n *Node) Step(m Message) {
	n.highest = max(n.highest, m.Ballot)
	current := m.Ballot == n.promised
	switch m.Type {
	case PreVote:
		n.handlePreVote(m)
	case PreVoteReply:
		n.countPreVote(m.From)
	case Prepare:
		n.handlePrepare(m)
	case Promise:
		if n.role != raft.Leader {
			n.install(m.Snapshot) // even if it comes too late for its ballot
		}
		if current && n.role == raft.Candidate {
			n.countPromise(m)
		}
	case Accept, Commit, Heartbeat, Install:
		n.handleLeader(m)
	case Accepted, HeartbeatReply:
		if current && n.role == raft.Leader {
			n.handleReply(m)
		}
	case Reject:
		if m.Ballot > n.promised && n.role >= raft.Candidate {
			n.stepDown()
		}
	case Handover:
		if current {
			n.campaign(true)
		}
	}
}

// stepDown gives way to a higher ballot.
func (n *Node) stepDown() {
	n.out.Preempted = n.out.Preempted || n.role >= raft.Candidate
	n.becomeFollower()
}

func (n *Node) becomeFollower() {
	n.role, n.leader, n.promises, n.leadership = raft.Follower, raft.None, nil, leadership{}
	n.out.ResetTimer = true
}

// Effects are what the caller must do for a server.
type Effects struct {
	// Save goes to the disk, after all earlier changes, as a whole or not at all. It may be nil.
	Save *Stable
	// Messages may be sent at once.
	Messages []Message
	// Promises may be sent only when Save and all earlier changes are on the disk. Some go
	// to the server itself: that is how it counts its own promise and its own acceptance.
	Promises []Message

	Restore    *Snapshot  // replaces the state machine, before Chosen is applied
	Chosen     []Proposal // go to the state machine, in order
	Readable   uint64     // reads up to this number may be answered, after Chosen is applied
	ResetTimer bool       // restart the election timer with a new random time-out
	Preempted  bool       // the server has given its ballot up, because there is a higher one
}

// Effects returns what the inputs since the last call require. Proposals and reads between two
// calls form a batch: they share one write and one round of messages. The caller must act on every
// result, in order, because nothing is returned twice.
func (n *Node) Effects() Effects {
	if n.role == raft.Leader {
		n.replicate()
		n.releaseReads()
	}
	out := n.out
	n.out = Effects{}
	// What no message relies on can wait for the next write.
	if len(out.Promises) > 0 || n.unsaved.Snapshot != nil {
		out.Save = n.takeUnsaved()
	}
	out.Chosen, n.applied = n.log.between(n.applied+1, n.chosen), n.chosen
	return out
}

// send queues a message that does not depend on the disk.
func (n *Node) send(m Message) { n.out.Messages = append(n.out.Messages, n.withHeader(m)) }

// promise queues a message that must stay true after a crash. Every Prepare, Promise and Accepted
// goes this way, so no quorum rests on something that is only in memory.
func (n *Node) promise(m Message) { n.out.Promises = append(n.out.Promises, n.withHeader(m)) }

func (n *Node) withHeader(m Message) Message {
	m.From, m.Ballot, m.Chosen = n.id, n.promised, n.chosen
	return m
}
