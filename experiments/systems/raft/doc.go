// Package raft makes a replicated map on Raft a kind of system in scenarios.
//
//	systems: {store: {kind: raft, replicas: 5, election: "uniform(150ms, 300ms)", reads: lease}}
//	faults:  {crash: {crash: store.leader, at: 5s, for: 2s}}
//	expect:  [linearizable(store), invariants(store), lost(store) = 0]
//
// Other kinds on package host share its parts. They embed [Options], call [Options.Group]
// with their own core or state machine, and list [Events] and [Measures]. The [Faults]
// work on every instance that embeds a [Group].
package raft
