# No answer is older than ttl + stale-if-error. So all are fresh soon after the last write.
# A slow clock lengthens the ttl, so clocks do not drift here.
sites: {A: 1, B: 2}
systems:
  cdn: {kind: cache, edge: true, machines: {A: 1, B: 2}, calls: {store: {timeout: 200ms}}, single-flight: true,
    ttl: 500ms, stale-while-revalidate: 300ms, stale-if-error: 500ms, purge: exponential(50ms)}
  store: {kind: register, replicas: {A: 1}}
load:
  a: {at: A, calls: cdn, open: 8/s, keys: uniform(3), to: 7s}
  b: {at: B, calls: cdn, open: 20/s, keys: uniform(3), reads: 100%}
  late: {like: b, from: 9s}
faults:
  m: {monkey: cdn+store, kinds: [crash, kill, pause, slow, partition, one-way, bridge, ring, degrade, clock-jump]}
measure: {to: 10s}
expect: [linearizable(store), "staleness(a+b, p100) <= 1s", stale(late) = 0%]
