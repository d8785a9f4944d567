expect: [linearizable(users), linearizable(store)]
systems:
  store: {kind: primary, replicas: 3, lease: 300ms, deduplicate: 10000}
  notes: {kind: service, service: 20ms, rate-limit: 10/s}
  web: {kind: service, machines: 2, threads: 3, queue: 4, rate-limit: {rate: 30/s, burst: 5, shared: true}, adaptive-limit: {initial: 6}, shed-at: 50%, degrade: 20ms, header-timeout: 150ms, calls: {store: {timeout: 200ms, retry: 2}, notes: {optional: true}}}
load:
  users: {calls: web, open: 20/s, keys: uniform(3), asks: {read: 40%, write: 30%, compare-and-set: 30%}}
  bots: {calls: web, open: 10/s, reads: 100%, keys: uniform(3), slow: exponential(100ms), priority: low, flood: true}
measure: {to: 10s}
