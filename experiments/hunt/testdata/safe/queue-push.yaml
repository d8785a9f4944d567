expect: [linearizable(store), lost(store) = 0]
systems: {store: {kind: queue, visibility: 1s, calls: {worker: {}}}, worker: {kind: service, machines: 2, service: exponential(5ms)}}
load: {users: {calls: store, open: 30/s, keys: uniform(3)}}
measure: {to: 10s}
