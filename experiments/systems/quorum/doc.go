// Package quorum makes the store of nodes/replication/quorum a kind of system. It brings
// the lessons "base" and "pacelc". Its measures are those of package convergence, and
// zombies. To them a tombstone equals an empty copy, and a purged delete is not lost.
//
//	systems: {store: {kind: quorum, read: one, write: local-quorum, anti-entropy: 10s}}
package quorum
