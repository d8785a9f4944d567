// Package multi is a store with several primaries. Each holds all keys and accepts
// updates. It answers when an update is on its own disk, and tells the others afterwards.
// So it stays available in a partition, and updates can conflict.
//
//	A   increment {A:1} ----\ /---- {A:1 B:1} = 2
//	                         X
//	B   increment {B:1} ----/ \---- {A:1 B:1} = 2
//
// Data says what a key holds, and so how conflicts end. Each type is a conflict-free
// replicated data type (CRDT): its merge is commutative, associative and idempotent.
// Messages may therefore arrive twice and in any order.
//
// # Glossary
//
//   - actor: one incarnation of a primary. Each start draws a new one, so a primary that
//     lost its disk never reuses a number. In return, vectors grow with restarts.
//   - dot: an actor and a number. It names one update of a key.
//   - siblings: values of a key that were written concurrently.
//   - context: the dots that a client has seen. Its next put replaces these.
//   - delta: a small state that has an update. It is the actor's entries of a counter, or
//     the state of one key for the other types.
//   - escrow: each primary sells only its own share of a stock.
//
// # Limits
//
// Tombstones, old actors and the log are never collected. Shares of a stock do not move
// between primaries. A store is one set or one map, and types cannot be nested. A service
// in front of Siblings keeps contexts on each of its machines, and does not hand them to users.
//
// # Sources
//
// Shapiro et al., Conflict-free Replicated Data Types, SSS 2011. Almeida et al., Delta State
// Replicated Data Types, JPDC 2018. Preguiça et al., Dotted Version Vectors, 2010. O'Neil,
// The Escrow Transactional Method, TODS 1986.
package multi
