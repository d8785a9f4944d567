title: A replicated store
# Service times, request rates and failure rates are guesses. Replace them with your own.
sites: {a: 0, b: 0, c: 0}
systems:
  store: {kind: cassandra, replicas: 3, settings: {consistency: QUORUM}}
load:
  users: {calls: store, open: 20/s, deadline: 1s, keys: uniform(1000)}
faults:
  store-fails: {crash: each(store), life: exponential(90d), repair: exponential(1h)}
measure: {to: 1m}
expect: [fulfilled(users) >= 99.9%]
