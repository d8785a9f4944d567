package raft

// Forget tells the server that its term has no working leader, for example because a connection
// broke. It becomes a follower that grants votes at once. A leader steps down, and a candidate
// gives up. A server that grants leases keeps its promise. The term and the vote stay, so the
// server still votes at most once in a term.
func (n *Node) Forget() {
	n.becomeFollower(n.term, None)
	if n.options.Lease == 0 {
		n.loyalUntil = 0
	}
}
