package raft

// read waits for proof that the leader still led after the read arrived.
type read struct {
	number uint64
	round  uint64 // that a majority must answer; 0 under a lease
}

// Read asks for a linearizable read that adds nothing to the log (§6.4), and tells whether
// the server leads. The caller numbers its reads from 1 upward, and answers them when
// Effects.Readable says so. A leader that steps down forgets its reads.
func (n *Node) Read(number uint64) bool {
	if n.role != Leader {
		return false
	}
	r := read{number: number}
	if !n.leased() {
		r.round, n.roundWanted = n.round+1, true
	}
	n.reads = append(n.reads, r)
	return true
}

// leased tells whether a majority still refuses to elect anybody else.
func (n *Node) leased() bool {
	return n.options.Lease > 0 && !n.leaseRevoked && n.backed(func(p *progress) bool { return n.now < p.lease })
}

// releaseReads ends the wait of confirmed reads. They need not remember their read index,
// because the caller applies all committed entries before it answers.
func (n *Node) releaseReads() {
	confirms := func(p *progress) bool { return p.round >= n.reads[0].round }
	for len(n.reads) > 0 && n.established() && n.backed(confirms) {
		n.out.Readable, n.reads = n.reads[0].number, n.reads[1:]
	}
}
