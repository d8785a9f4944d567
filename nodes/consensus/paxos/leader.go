package paxos

import (
	"slices"
	"time"

	"nines/nodes/consensus/raft"
)

// leadership is what a server knows only while it leads.
type leadership struct {
	peers []progress // by ID, with the leader itself
	// votes[i] has the servers that have slot chosen+1+i on their disks in this ballot, so
	// len(votes) == end-chosen.
	votes     []raft.Set
	end       uint64   // the last slot with a proposal
	opening   uint64   // the no-op that follows the commands of earlier ballots
	announced uint64   // the last slot that a Commit has announced
	shared    uint64   // the last slot that a thrifty leader sends to all
	fastest   raft.Set // the others that complete a quorum first

	round        uint64 // counts the rounds of heartbeats; replies echo it
	roundWanted  bool   // the next Effects begins a round
	ticked       bool   // the heartbeat timer has fired since the last Effects
	reads        []read // waiting reads, oldest first
	leaseRevoked bool   // a transfer has ended leases for this ballot

	successor     ID // of a transfer that is under way
	transferUntil time.Duration
}

// progress is what a leader knows of one acceptor.
type progress struct {
	has      uint64   // as in Message.Has
	next     uint64   // first slot to send
	inflight []uint64 // last slot of each unanswered message
	resent   uint64   // the round in which the leader last went back

	round uint64        // latest that the acceptor has answered
	lease time.Duration // end of the latest lease that it has granted
	heard time.Duration // when it last answered
}

// Propose begins phase 2 for a command in the next free slot, and returns the slot. The command
// is chosen if Effects later returns that slot with the current ballot. Only a leader that is
// not transferring its leadership takes commands. The value must not change afterwards.
func (n *Node) Propose(value []byte) (slot uint64, ok bool) {
	if !n.takesCommands() {
		return 0, false
	}
	return n.propose(value), true
}

func (n *Node) takesCommands() bool { return n.role == raft.Leader && n.successor == raft.None }

// propose takes the next slot, so a ballot never proposes two values for one slot. It does not
// count the leader's own vote: release does that when the proposal is on the disk.
func (n *Node) propose(value []byte) uint64 {
	n.end, n.votes = n.end+1, append(n.votes, 0)
	n.accept(Proposal{n.end, n.promised, value})
	n.has = n.end
	return n.end
}

// Heartbeat tells the server that its heartbeat timer has fired. Only a leader acts on it.
func (n *Node) Heartbeat() {
	if n.role != raft.Leader {
		return
	}
	n.roundWanted, n.ticked = true, true
	if n.now >= n.transferUntil {
		n.successor = raft.None
	}
	if n.options.CheckQuorum && !n.hasQuorum(n.active) {
		n.becomeFollower()
	}
}

func (n *Node) active(p *progress) bool { return n.now-p.heard <= n.options.MinTimeout }

// Progress returns up to which slot another server has all that the leader has, and
// whether it has answered within MinTimeout.
func (n *Node) Progress(id ID) (has uint64, active bool) {
	if n.role != raft.Leader {
		return 0, false
	}
	return n.peers[id].has, n.active(&n.peers[id])
}

// peersWhere returns the other servers that meet a condition.
func (n *Node) peersWhere(meet func(*progress) bool) (s raft.Set) {
	for id := range n.others.All() {
		if meet(&n.peers[id]) {
			s = s.With(id)
		}
	}
	return s
}

// hasQuorum tells whether the leader and the servers that meet a condition are a quorum of phase 2.
func (n *Node) hasQuorum(by func(*progress) bool) bool {
	return size(n.peersWhere(by))+1 >= n.options.AcceptQuorum
}

// replicate sends each acceptor what it lacks, while the leader writes to its own disk.
func (n *Node) replicate() {
	released := n.release()
	if n.ticked {
		n.shared = released
	}
	if n.roundWanted {
		n.round++
	}
	for id := range n.others.All() {
		p, last, spared := &n.peers[id], released, n.options.Thrifty && !n.fastest.Has(id)
		if spared {
			last = n.shared
		}
		if n.roundWanted {
			n.send(Message{Type: Heartbeat, To: id, Last: p.next - 1, Round: n.round, Sent: n.now})
		}
		if n.options.Announce && n.announced < n.chosen {
			n.sendCommit(id, spared)
		}
		for p.next <= last && int64(len(p.inflight)) < n.options.Pipeline {
			n.sendAccept(id, last)
		}
	}
	n.roundWanted, n.ticked, n.announced = false, false, n.chosen
}

// release returns the last slot that may be sent. New commands form a batch until the previous
// batch is on the leader's disk or is chosen, and at most until the next heartbeat.
func (n *Node) release() uint64 {
	self := &n.peers[n.id]
	if self.next <= n.end && (self.next <= max(self.has, n.chosen)+1 || n.ticked) {
		// The leader confirms its own proposals as any acceptor does: after the disk.
		n.promise(Message{Type: Accepted, To: n.id, First: self.next, Last: n.end, Has: n.end})
		self.next = n.end + 1
	}
	return self.next - 1
}

// sendAccept sends the next slots, or the snapshot if the log no longer has them.
func (n *Node) sendAccept(to ID, last uint64) {
	p := &n.peers[to]
	m := Message{Type: Accept, To: to, First: p.next}
	if p.next <= n.log.base {
		m.Type, m.Snapshot, p.next = Install, n.log.snapshot, n.log.snapshot.Slot+1
	} else {
		m.Proposals = n.take(p, last)
	}
	m.Last = p.next - 1
	p.inflight = append(p.inflight, m.Last)
	n.send(m)
}

// sendCommit announces the chosen slots. An acceptor that was spared also needs their values.
func (n *Node) sendCommit(to ID, spared bool) {
	m := Message{Type: Commit, To: to}
	if p := &n.peers[to]; spared && p.next > n.log.base {
		m.Proposals = n.take(p, n.chosen)
	}
	n.send(m)
}

// take returns an acceptor's next batch, which ends at a slot or earlier. Values that were chosen
// long ago also go in the leader's ballot, so an acceptor catches up by ordinary phase 2.
func (n *Node) take(p *progress, last uint64) []Proposal {
	batch := n.log.between(p.next, min(last, p.next-1+uint64(n.options.Batch)))
	for i := range batch {
		batch[i].Ballot = n.promised
	}
	p.next += uint64(len(batch))
	return batch
}

// handleReply counts the votes of an acceptor, and chooses the slots that have a quorum. The caller
// must have checked that the server leads and that the reply is of its ballot, because votes of
// different ballots do not add up to a quorum.
func (n *Node) handleReply(m Message) {
	p, has := &n.peers[m.From], min(m.Has, n.end) // it has more only if a chosen value was lost
	n.count(m.From, p.has+1, has)
	p.has, p.next, p.heard = max(p.has, has), max(p.next, has+1), n.now
	p.inflight = slices.DeleteFunc(p.inflight, func(last uint64) bool { return last <= has || m.Type == Accepted && last == m.Last })
	if m.Type == Accepted {
		n.count(m.From, m.First, m.Last)
	} else if m.Round > p.round {
		n.handleRound(p, m)
	}
	// Slots are chosen in any order, but a state machine needs them in order.
	for len(n.votes) > 0 && size(n.votes[0]) >= n.options.AcceptQuorum {
		n.votes, n.chosen = n.votes[1:], n.chosen+1
		n.handOver()
	}
}

// count notes that a server has accepted some slots. A set counts a repeated reply once.
func (n *Node) count(id ID, first, last uint64) {
	for slot := max(first, n.chosen+1); slot <= min(last, n.end); slot++ {
		votes := &n.votes[slot-n.chosen-1]
		*votes = votes.With(id)
	}
}

// handleRound takes the reply to a newer heartbeat. If the acceptor lacks a slot that was sent
// before that heartbeat, the leader goes back to it. Nothing else is ever sent again. The lease
// counts from when the heartbeat was sent, so it ends before the acceptor stops ignoring other
// proposers, if Lease is below MinTimeout by more than the clocks drift.
func (n *Node) handleRound(p *progress, m Message) {
	p.round, p.lease = m.Round, m.Sent+n.options.Lease
	if m.Has < m.Last && m.Round > p.resent {
		p.has, p.next, p.inflight, p.resent = m.Has, m.Has+1, p.inflight[:0], n.round
	}
	if first := n.peersWhere(func(q *progress) bool { return q.round >= m.Round }); size(first)+1 == n.options.AcceptQuorum {
		n.fastest = first
	}
}
