systems: {store: {kind: etcd, heartbeat: 50ms, election: 250ms, replicas: 3, snapshots: 10}}
load: {users: {calls: store, open: 30/s, keys: uniform(3)}}
measure: {to: 5s}
expect: [linearizable(store), invariants(store), lost(store) = 0, count(library-panic) = 0]
