// Package backup keeps old copies of a store of package primary, and restores it from them.
// Replication cannot do that, because it copies a mistake as quickly as any other write.
//
//	primary ── snapshot, log ──► archive ─────────┐ download, replay
//	   │    ── log ────────────► delayed replica ─┤ replay
//	   ├────── alarm ──────────► operator ◄───────┘
//	   ◄────── restore ─────────────┘
//
// An [Archive] takes snapshots, and may keep the log that follows them. A [Delayed] replica
// receives the log at once and applies it late. Both are machines that can fail. The [Operator]
// gets an alarm from a primary that lacks data. After the time that people need, it asks what
// copies there are, and takes the one with the newest data from before the damage. If a snapshot
// turns out to be unreadable, it takes the next. It waits for a machine that is silent only if no
// other has a copy. The primary puts the restored writes into its log, and so they reach its backups.
//
// The delayed replica wins a tie. It is of no use once it has applied the damage, and neither is
// a snapshot that was still running then. If the source restarts during a download, or is still
// cut off when the copy is due, the restore begins again. An archive begins with up to 64
// snapshots from before the run, which hold the store's first, empty state.
//
// # What is lost
//
// With a snapshot every T that can be used B after it began, of which a share b is unreadable, the
// restored data is T/2 + B + T·b/(1−b) old on average. With b = 0 it is at most T + B old. With the
// log, only what was not shipped is lost: L/2 on average, if it is shipped every L.
//
// # Limits
//
// The copies hold the real writes, but their bytes do not pass through the network or a disk. A
// snapshot and a download take the time that the options say, and a download moves only while its
// source can reach the primary. The primary keeps all of its log, so
// an archive that was down can always catch up. The operator does not use the primary's log.
//
// # Glossary
//
//   - snapshot: all data as it was at one time
//   - point-in-time recovery: a snapshot, and then the log up to a chosen point
//   - damage: a deletion, or the loss of the log on all members
//   - RPO, RTO: limits for the age of the restored data, and for the time until it is served
//
// # Sources
//
// The PostgreSQL manual, Continuous Archiving and Point-in-Time Recovery, and its parameter
// recovery_min_apply_delay.
package backup
