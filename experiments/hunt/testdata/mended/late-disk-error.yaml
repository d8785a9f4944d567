title: A disk's error came just after its fault had ended, and the process stayed down
systems:
  store: {kind: queue, visibility: 1s, calls: {worker: {}}}
  worker: {kind: service, machines: 2, service: exponential(5ms)}
load: {users: {calls: store, open: 30/s, keys: uniform(3)}}
faults: {dead-disk: {dead-disk: store.1, at: 3.089s, for: 31ms}}
measure: {to: 6s}
study: {seed: 941, replications: 1}
expect: ["recovers(users, 1s)"]
