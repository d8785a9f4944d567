// Package coordinator makes two kinds of system: a coordination service after ZooKeeper,
// and workers that use it for a lock, a leader election or group membership.
//
//	systems:
//	  zk:  {kind: coordinator, replicas: 3, session: 10s}
//	  app: {kind: workers, replicas: 3, coordinator: zk, recipe: election}
//	faults: {freeze: {pause: app.leader, at: 5s, for: 20s}}
//	expect: [invariants(zk), count(lost-update) = 0]
//
// Other kinds open sessions with [Check] and [Dial].
package coordinator
