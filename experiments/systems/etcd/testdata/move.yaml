# A group moves to another site, hands over its leadership, and survives a power cut.
sites: {A: 3, B: 3}
links: {default: "lognormal(1ms, 0.3)"}
systems: {store: {kind: etcd, voters: A, heartbeat: 50ms, election: 250ms, snapshots: 5}}
load: {users: {at: B, calls: store, open: 20/s, reads: 30%, keys: uniform(3)}}
faults:
  grow: {join: B, at: 1500ms}
  move: {transfer: B, at: 2s, for: 300ms}
  shrink: {leave: A, at: 2200ms}
  retire: {kill: A, at: 3s}
  power: {crash: B, at: 3s, for: 100ms}
measure: {to: 5s}
expect:
  - linearizable(store)
  - invariants(store)
  - lost(store) = 0
  - count(reconfiguration) = 9
  - count(handover) > 0
  - count(snapshot-installed) > 0
  - yield(users, after power) > 50%
