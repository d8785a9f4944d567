// Package multi makes the store of nodes/replication/multi a kind of system. It brings the
// lesson "flash-sale".
//
//	systems: {likes: {kind: multi, data: pn-counter}}
//	load: {users: {calls: likes, open: 50/s, asks: {increment: 60%, decrement: 10%, total: 30%}}}
//
// The promises of a CRDT are about the updates that a copy has received, and no history of
// clients shows these. So the checks of this kind watch the primaries. After each merge they
// compare the copy with what its updates should give, without using the store's merge
// (Burckhardt et al., Replicated Data Types: Specification, Verification, Optimality, POPL 2014).
package multi
