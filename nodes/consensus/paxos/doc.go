// Package paxos implements Multi-Paxos as a pure state machine.
//
// A group of servers agrees on a log of commands. Each place in the log is a slot, and each
// slot is one instance of Paxos. Crashes and lost, late or repeated messages can stop the
// group, but cannot make it disagree.
//
// # Choosing one value
//
// A proposer takes a ballot that nobody else uses, and talks to the acceptors twice.
//
//	proposer                        acceptor
//	   │ ── prepare(ballot) ────────→ │  promises if the ballot is its highest so far
//	   │ ←─ promise(all it accepted)  │
//	   │ ── accept(ballot, value) ──→ │  accepts unless it has promised a higher ballot
//	   │ ←─ accepted ──────────────── │
//
// An acceptor writes to its disk before each answer. A value is chosen when a quorum has
// accepted it in one ballot. The proposer is not free to pick the value: if the promises
// report any, it must take that of the highest ballot.
//
// # Why a chosen value stays
//
// Say that a ballot chooses a value. The next higher ballot needs promises from a quorum, and
// one of these acceptors is among those that chose. It accepted before it promised, because
// afterwards it would have refused. So it reports the value, no report has a higher ballot,
// and the value is proposed again. The same then holds for each later ballot.
//
// This needs only that every quorum of phase 1 meets every quorum of phase 2. Majorities do,
// and so do 4 and 2 of 5 servers. That is Flexible Paxos.
//
// # Many values, one leader
//
// Phase 1 names no value, so a server runs it once for all slots. It is then the leader, and
// each command needs only phase 2. Acceptors take slots in any order, so logs have gaps.
//
//	slot      1    2    3    4    5
//	S2        a    b₁        d₁         the small numbers are ballots; a is known to be chosen
//	S3        a    c₂
//	proposed       c₃   -₃   d₃   -₃    by S2, with the promises of S2 and S3; - is a no-op
//
// Unlike in Raft, a server that is behind can become the leader. It learns in phase 1 what
// it lacks. Two proposers can outbid each other for ever, so servers stay with a leader
// while they hear its heartbeats, and wait for a random time when they do not.
//
// A member that lacks more than one batch of slots is ignored for four time-outs, and can then
// lead too. The reply to a heartbeat shows what a member lacks. It gets those slots, or a snapshot.
//
// # What it costs
//
// Heartbeats aside, n members need:
//
//	                                messages   forced writes
//	phase 1, once for each leader   2(n − 1)   n
//	a write                         2(n − 1)   n
//	a thrifty write                 2⌊n/2⌋     ⌊n/2⌋ + 1
//	announcing what is chosen       n − 1      none
//
// A proposer syncs its ballot before it uses it. The members that a thrifty leader spares catch
// up in batches after a heartbeat, so a light load saves almost nothing.
//
// # Using a Node
//
// A [Node] has no timers, no disk, no network and no randomness. Give it inputs:
// [Node.Step] for a message, [Node.Timeout] and [Node.Heartbeat] for its two timers,
// [Node.Propose] and [Node.Read] for clients. Then call [Node.Effects], and:
//
//  1. Send the Messages, and restart the election timer if ResetTimer is set.
//  2. Write Save to the disk. When it is there, send the Promises.
//  3. Give Restore and then Chosen to the state machine.
//  4. Answer the reads up to Readable.
//
// After a crash, call [New] with what the disk has. The example is a whole group in one loop.
// A [Group] runs nodes on simulated machines, and an [Observer] checks the guarantees.
//
// # Reading the code
//
// Start with Step in node.go. Each topic has a story in testdata.
//
//	acceptor.go  promises, acceptance, learning   phases.txt, far-behind.txt
//	proposer.go  phase 1                          gaps.txt, duel.txt
//	leader.go    phase 2 and catching up          out-of-order.txt, quorums.txt
//	read.go      reads and leases                 reads.txt
//	log.go       the disk and snapshots           snapshot.txt
//
// Each story in testdata/bugs plays a few steps with a rule, and then without it, until two
// values are chosen. To try an idea, change the steps of a story and run
// "go test -run Stories -rewrite".
//
// # Glossary
//
//   - ballot: the number of one attempt to lead; 2.3 is round 2 of server 3
//   - promise: an acceptor's word that it accepts nothing from a lower ballot
//   - accepted: on one acceptor's disk; a higher ballot may still replace it
//   - chosen: accepted by a quorum in one ballot, and so final
//   - no-op: a value that the state machine ignores
//
// # Sources
//
// Leslie Lamport, "Paxos Made Simple" (2001). Heidi Howard, Dahlia Malkhi and Alexander
// Spiegelman, "Flexible Paxos: Quorum Intersection Revisited" (2016). Pre-votes, reads and
// leases follow package raft. The members of a group cannot change.
package paxos
