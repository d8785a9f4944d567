package paxos

import "nines/nodes/consensus/raft"

// Timeout tells the server that its election timer has fired. A leader ignores it.
func (n *Node) Timeout() {
	switch {
	case n.role == raft.Leader:
	case n.options.PreVote:
		n.preCampaign()
	default:
		n.campaign(false)
	}
}

// preCampaign asks who else misses a leader. Nobody promises anything, so a server that
// cannot win disturbs nobody.
func (n *Node) preCampaign() {
	n.becomeFollower()
	n.role, n.supporters = raft.PreCandidate, 0
	for id := range n.others.All() {
		n.send(Message{Type: PreVote, To: id})
	}
	n.countPreVote(n.id)
}

// countPreVote waits for the larger quorum, because a leader is of no use without both.
func (n *Node) countPreVote(from ID) {
	if n.role != raft.PreCandidate {
		return
	}
	if n.supporters = n.supporters.With(from); size(n.supporters) >= max(n.options.PrepareQuorum, n.options.AcceptQuorum) {
		n.campaign(false)
	}
}

func size(s raft.Set) int64 { return int64(s.Len()) }

// campaign begins phase 1. The requests wait until the server's own promise is on its disk,
// so that it cannot use the ballot again after a crash. transfer says that the leader asked.
func (n *Node) campaign(transfer bool) {
	request := Message{Type: Prepare}
	if transfer {
		request.Transfer = n.promised
	}
	n.becomeFollower()
	n.raise(NewBallot(max(n.highest, n.promised).Round()+1, n.id))
	n.role, n.supporters = raft.Candidate, 0
	n.report(n.id, n.chosen)
	for id := range n.others.All() {
		request.To = id
		n.promise(request)
	}
}

func (n *Node) countPromise(m Message) {
	n.supporters, n.promises = n.supporters.With(m.From), append(n.promises, m)
	if size(n.supporters) >= n.options.PrepareQuorum {
		n.becomeLeader()
	}
}

// becomeLeader ends phase 1. An earlier ballot may have chosen any of the reported values, so the
// leader proposes them again. It fills the gaps with no-ops, because a state machine cannot skip a
// slot. A last no-op marks the end of the earlier ballots. The caller must have the promises of a
// PrepareQuorum for this ballot. That quorum shares a server with every AcceptQuorum, so the
// promises report each value that can have been chosen.
func (n *Node) becomeLeader() {
	found, chosen := n.reported()
	n.role, n.leader, n.promises, n.deferUntil = raft.Leader, n.id, nil, 0
	n.leadership = leadership{peers: make([]progress, n.options.Servers+1), end: n.chosen}
	for _, p := range found.slots {
		n.propose(p.Value)
	}
	if n.end == chosen || len(n.log.at(n.end).Value) > 0 { // otherwise each failed ballot would add one
		n.propose(nil)
	}
	n.opening = n.end
	// What another server knows to be chosen needs no second quorum.
	n.votes, n.chosen = n.votes[chosen-n.chosen:], chosen
	for id := range n.peers {
		n.peers[id] = progress{next: chosen + 1, heard: n.now}
	}
	for _, some := range [...]raft.Set{n.supporters & n.others, n.others} {
		for id := range some.All() {
			if size(n.fastest)+1 < n.options.AcceptQuorum {
				n.fastest = n.fastest.With(id)
			}
		}
	}
}

// reported merges the promises. For each slot it keeps the proposal of the highest ballot:
// if any value is chosen, it is that one.
func (n *Node) reported() (found log, chosen uint64) {
	found.base, chosen = n.chosen, n.chosen
	for _, m := range n.promises {
		chosen = max(chosen, m.Chosen)
		for _, p := range m.Proposals {
			if p.Slot > found.last() || p.Slot > found.base && p.Ballot > found.at(p.Slot).Ballot {
				found.put(p)
			}
		}
	}
	return found, chosen
}

// Transfer starts to hand the leadership to another server, and tells whether it could start.
// The leader refuses commands, waits until all its slots are chosen, and tells the server to
// begin phase 1. It gives up after MinTimeout.
func (n *Node) Transfer(to ID) bool {
	if !n.takesCommands() || !n.others.Has(to) {
		return false
	}
	n.successor, n.transferUntil = to, n.now+n.options.MinTimeout
	n.handOver()
	return true
}

func (n *Node) handOver() {
	if n.successor != raft.None && n.chosen == n.end {
		// The message may arrive at any later time, and acceptors will then ignore the lease.
		n.leaseRevoked = true
		n.send(Message{Type: Handover, To: n.successor})
	}
}
