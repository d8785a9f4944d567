// Package log makes the replicated log of nodes/messaging/log a kind of system: what is
// published to it is kept in partitions, and groups of consumers hand it to other systems.
//
//	systems:
//	  events: {kind: log, brokers: 3, partitions: 6, min-insync: 2, groups: {billing: {consumers: 2, calls: {db: {timeout: 1s}}}}}
//	  db:     {kind: raft, replicas: 3}
//	load:
//	  users: {calls: events, open: 50/s, keys: uniform(1000)}
//
// A consumer's call has the key, the user and the identity of the publication. So a system that
// remembers identities handles a repeated record once.
//
// With NINES_LONG=1 the tests run 10,000 random worlds with min-insync: 2, and break 14 rules one
// by one. The benchmark compares the log's speed with that of the kind raft.
package log
