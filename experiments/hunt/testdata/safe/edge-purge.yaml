# Nothing expires, so only purges can make the edge fresh after healing. They do, unless their sender crashes.
sites: {A: 1, B: 2}
links: {default: "lognormal(20ms, 0.7)"}
systems:
  cdn: {kind: cache, edge: true, machines: {A: 1, B: 2}, calls: {store: {}}, purge: exponential(5ms)}
  store: {kind: register, replicas: {A: 1}}
load:
  a: {at: A, calls: cdn, open: 10/s, keys: uniform(3), reads: 20%, to: 4s}
  b: {like: a, at: B, open: 30/s, reads: 90%}
  late: {at: B, calls: cdn, open: 10/s, keys: uniform(3), reads: 100%, from: 8s}
faults:
  m: {monkey: cdn+store, kinds: [pause, slow, partition, one-way, bridge, ring, degrade, clock-jump], until: 5s}
measure: {to: 10s}
expect: [linearizable(store), stale(late) = 0%]
