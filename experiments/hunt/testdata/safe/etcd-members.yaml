# The scenario has its own monkey, so that members and leaders change in every world.
sites: {A: 3, B: 2}
systems: {store: {kind: etcd, heartbeat: 50ms, election: 250ms, voters: A, snapshots: 10, pipeline: 2, deduplicate: 100}}
load: {users: {calls: store, open: 20/s, keys: uniform(3), timeout: 300ms, retry: 2}}
faults:
  trouble: {monkey: store, until: 3500ms}
  grow: {join: B, at: 300ms, for: 2500ms}
  shrink: {leave: store.leader, at: 1s, for: 1s}
  move: {transfer: random(1), every: 700ms, for: 200ms, until: 3s}
measure: {to: 5s}
expect: [linearizable(store), invariants(store), lost(store) = 0, count(library-panic) = 0]
