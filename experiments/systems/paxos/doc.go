// Package paxos makes a replicated map on Multi-Paxos a kind of system in scenarios.
//
//	systems: {store: {kind: paxos, replicas: 5, prepare-quorum: 4, accept-quorum: 2}}
//	faults:  {crash: {crash: store.leader, at: 5s, for: 2s}}
//	expect:  [linearizable(store), invariants(store), lost(store) = 0]
//
// It shares the server, the keys, the events and the measures of the kind raft, so that one
// can replace the other. The protocol and its invariants are its own.
//
// The invariants count every acceptance, so they also see a chosen value of which no member
// knows. With NINES_LONG=1 the tests run 10,000 random worlds with 1 to 7 members and intersecting
// quorums. None may break a rule, and each must choose new writes after healing.
package paxos
