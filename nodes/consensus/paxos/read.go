package paxos

import "nines/nodes/consensus/raft"

// read waits for proof that the leader still led after the read arrived.
type read struct {
	number uint64
	round  uint64 // that a quorum must answer; 0 under a lease
}

// Read asks for a linearizable read that takes no slot, and tells whether the server leads.
// The caller numbers its reads from 1 upward, and answers them when Effects.Readable says so.
// A leader that steps down forgets its reads.
func (n *Node) Read(number uint64) bool {
	if n.role != raft.Leader {
		return false
	}
	r := read{number: number}
	if n.options.Lease == 0 || n.leaseRevoked || !n.hasQuorum(func(p *progress) bool { return n.now < p.lease }) {
		r.round, n.roundWanted = n.round+1, true
	}
	n.reads = append(n.reads, r)
	return true
}

// releaseReads ends the wait of confirmed reads. A new leader must first apply all slots of earlier
// ballots, because it cannot know which of them were acknowledged. A round confirms a read only if
// it began after the read arrived. Its quorum shares a server with every PrepareQuorum, so no later
// leader had been elected by then.
func (n *Node) releaseReads() {
	confirms := func(p *progress) bool { return p.round >= n.reads[0].round }
	for len(n.reads) > 0 && n.chosen >= n.opening && n.hasQuorum(confirms) {
		n.out.Readable, n.reads = n.reads[0].number, n.reads[1:]
	}
}
