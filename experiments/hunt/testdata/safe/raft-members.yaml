sites: {A: 3, B: 2}
systems: {store: {kind: raft, voters: A, reads: lease, snapshots: 10, batch: 2, deduplicate: 100}}
load: {users: {calls: store, open: 20/s, keys: uniform(3), timeout: 300ms, retry: 2}}
faults:
  grow: {join: B, at: 500ms, for: 3s}
  shrink: {leave: store.leader, at: 1500ms, for: 1s}
  move: {transfer: random(1), every: 700ms, for: 200ms}
measure: {to: 5s}
expect: [linearizable(store), invariants(store), lost(store) = 0]
