expect: [linearizable(store), lost(store) = 0]
systems: {store: {kind: queue, visibility: 1s}}
load: {users: {calls: store, open: 30/s, keys: uniform(3), asks: {publish: 30%, receive: 40%, acknowledge: 30%}, users: 2}}
measure: {to: 10s}
