// Package sharded is a store with transactions over shards, by two-phase commit with presumed abort.
//
//	client      coordinator          shard 1         shard 2
//	  │─ request ─→ │── statement ────→ │ locks          │
//	  │             │── statement ─────────────────────→ │ locks
//	  │             │── prepare ──────→ ■ ─────────────→ ■          ■ forced write
//	  │             │←─────────── yes ─ ┊ ──────── yes ─ ┊          ┊ in doubt
//	  │←── answer ─ ■                   ┊                ┊
//	  │             │── commit ───────→ ■ ─────────────→ ■ unlock
//	  │             │←─────────── ack ─ │ ──────── ack ─ │
//
// A shard may abort by itself until it votes yes, and never after that. The transaction has
// committed when the coordinator's record is durable. An abort leaves no record there: whatever
// recovery finds at a shard and not in the log is aborted. A shard that has only been read votes
// "read only" and is done. A transaction on one shard commits there, in one phase.
//
// A shard and a coordinator are each a state machine on package host: one machine, or a Raft group.
//
// # Isolation
//
// Shards keep all versions, with stamps of a hybrid logical clock. A snapshot is the coordinator's
// stamp when the transaction begins. A yes has a stamp above all snapshots that the shard has
// served, and the commit has the latest of these. So a read has to wait only for a transaction
// that has voted with an earlier stamp, and what it has read never changes. A durable horizon
// carries that promise over crashes and elections. It reaches 250 ms ahead. So a new leader waits
// up to that long, and the first snapshot read after a quiet 250 ms waits for one write of the log.
//
// Writes lock their keys. From [Snapshot] on, the first to update a key wins. At [Serializable],
// a vote also certifies that the reads are current, and keeps writers from them until the decision.
// No level depends on how well the clocks agree. Only the order in real time does.
//
// # Glossary
//
//   - shard: a part of the keys; in a commit it is a participant
//   - branch: the part of a transaction at one shard
//   - in doubt: a branch has voted yes, and has not heard the outcome
//   - forced write: a record that must be durable before its writer goes on
//   - horizon: a stamp beyond which no snapshot was served
//
// # Sources
//
// C. Mohan, B. Lindsay, R. Obermarck: Transaction management in the R* distributed database
// management system, TODS 11(4), 1986. J. Du, S. Elnikety, W. Zwaenepoel: Clock-SI, SRDS 2013.
// S. Kulkarni et al.: Logical physical clocks, OPODIS 2014. K. Chandy, J. Misra, L. Haas:
// Distributed deadlock detection, TOCS 1(2), 1983. Recovery polls the shards, as that of Citus does.
package sharded
