systems: {store: {kind: raft, replicas: 3, snapshots: 10}}
load: {users: {calls: store, open: 30/s, keys: uniform(3)}}
measure: {to: 5s}
expect: [linearizable(store), invariants(store), lost(store) = 0]
