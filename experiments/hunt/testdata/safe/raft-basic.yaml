# Raft without its extensions, on slow disks.
systems: {store: {kind: raft, replicas: 3, pre-vote: false, check-quorum: false, reads: log, batch: 1, pipeline: 1, disk: 10ms}}
load: {users: {calls: store, open: 20/s, keys: uniform(3), asks: {read: 50%, write: 30%, compare-and-set: 20%}}}
measure: {to: 5s}
expect: [linearizable(store), invariants(store), lost(store) = 0]
