package paxos

import (
	"cmp"
	"slices"

	"nines/nodes/consensus/raft"
)

// handlePrepare is phase 1 of an acceptor. It promises a ballot that is higher than all it
// has promised. One promise covers all slots.
func (n *Node) handlePrepare(m Message) {
	switch {
	case m.Ballot < n.promised:
		n.send(Message{Type: Reject, To: m.From})
	case m.Ballot > n.promised && !n.ignores(m) && !n.defers(m):
		n.stepDown()
		n.raise(m.Ballot)
		n.report(m.From, m.Chosen)
	}
}

// raise promises to accept nothing below a ballot, which must be higher than the present promise.
// What the server accepted in earlier ballots stops counting for has, because the new leader may
// propose other values for those slots.
func (n *Node) raise(b Ballot) { n.promised, n.has = b, n.chosen }

// report sends a promise, with all that the server has accepted after a slot. If it has
// discarded some of that, it sends its snapshot. Otherwise those slots would look free.
func (n *Node) report(to ID, after uint64) {
	m := Message{Type: Promise, To: to}
	if after < n.log.base {
		m.Snapshot, after = n.log.snapshot, n.log.snapshot.Slot
	}
	m.Proposals = n.log.between(after+1, n.log.last())
	n.promise(m)
}

// handleLeader is phase 2 of an acceptor. It accepts unless it has promised a higher ballot.
// It need not have seen phase 1 of this ballot, nor the slots before these.
func (n *Node) handleLeader(m Message) {
	if m.Ballot < n.promised {
		n.send(Message{Type: Reject, To: m.From})
		return
	}
	n.stepDown()
	if m.Ballot > n.promised {
		n.raise(m.Ballot)
	}
	n.leader, n.loyalUntil, n.deferUntil = m.From, n.now+n.options.MinTimeout, 0
	n.install(m.Snapshot)
	n.unsaved.Accepted = slices.Grow(n.unsaved.Accepted, len(m.Proposals))
	for _, p := range m.Proposals {
		if p.Slot > n.chosen { // a chosen slot already has this value
			n.accept(p)
		}
	}
	n.learn(m.Chosen)
	reply := Message{Type: Accepted, To: m.From, First: m.First, Last: m.Last, Has: n.has, Round: m.Round, Sent: m.Sent}
	if m.Type == Heartbeat {
		reply.Type = HeartbeatReply
	}
	if m.Type != Commit {
		n.promise(reply)
	}
}

// accept puts a proposal into the log. The caller must have checked that its ballot is the promised
// one, and that its slot is not known to be chosen. A ballot has at most one value for a slot, so
// equal ballots mean equal values.
func (n *Node) accept(p Proposal) {
	if p.Slot > n.log.last() || n.log.at(p.Slot).Ballot != p.Ballot { // otherwise it is a repetition
		n.log.put(p)
		n.unsaved.Accepted = append(n.unsaved.Accepted, p)
	}
}

// learn notes how far the leader knows the slots to be chosen. That says nothing about a value of
// another ballot, so the server stops at such a value as it does at a gap. The caller must have
// raised the promise to the ballot of that leader.
func (n *Node) learn(chosen uint64) {
	n.has = max(n.has, n.chosen)
	for n.has < n.log.last() && n.log.at(n.has+1).Ballot == n.promised {
		n.has++
	}
	n.chosen = max(n.chosen, min(chosen, n.has))
}

// loyal tells whether the server leads, or has heard a leader recently.
func (n *Node) loyal() bool { return n.role == raft.Leader || n.now < n.loyalUntil }

// ignores tells whether a Prepare would depose a working leader. Ignoring a message is always safe.
// A leader that hands over gives up its own lease, but not that of a later ballot.
func (n *Node) ignores(m Message) bool {
	protectsLeader := n.options.CheckQuorum || n.options.Lease > 0
	return protectsLeader && n.loyal() && m.Transfer < n.promised
}

// defers tells whether a proposer is so far behind that another one should lead. A promise to it
// could take longer than a time-out to arrive, and so could each later one. After four time-outs
// the server answers anyway, because that proposer may be the only one that reaches a quorum.
func (n *Node) defers(m Message) bool {
	if m.Transfer > 0 || m.Chosen+uint64(n.options.Batch) >= n.chosen {
		return false
	}
	n.deferUntil = cmp.Or(n.deferUntil, n.now+4*n.options.MinTimeout)
	return n.now < n.deferUntil
}

func (n *Node) handlePreVote(m Message) {
	if !n.loyal() && !n.defers(m) {
		n.send(Message{Type: PreVoteReply, To: m.From})
	}
}
