title: A cold cache overloads the store behind it
conclusion: 'After the cache restarted empty, {none: yield(users, after restart)} of requests succeeded in time. With one shared fetch per key ("single-flight"), {single-flight: yield(users, after restart)} did.'
lesson: |
  In a surge, a cache gets 500 reads a second instead of 50. The store behind it
  can serve 100 a second, and that is enough, because about 94% of the reads are
  cache hits. Then the cache crashes. Two seconds later it is back, and its memory
  is empty.

  none           The store gets five times its capacity. Within a second its queue
                 is so long that every response is too late. The user no longer
                 waits for it, and neither does the cache, which therefore stores
                 nothing. The values that it stored earlier expire within 20 s.
                 From then on almost no request succeeds, although every machine
                 is up.
  single-flight  All reads that miss the same key share one fetch. The store gets
                 one request for a popular key instead of a thundering herd.
  bulkhead       The cache has at most 50 fetches in progress, and rejects reads
                 that need another. The store completes 50 requests in half a
                 second, so each response arrives in time and is cached.
  cancel         The store drops requests whose caller has timed out, which leaves
                 its capacity for the others.

  A store that needs its cache to carry the load has to survive a cold start. Test
  that before it happens in production.
links: {default: 1ms}
systems:
  cache: {kind: cache, calls: {db: {}}, ttl: 20s, jitter: 10s}
  db: {kind: service, cores: 2, service: exponential(20ms)}
load:
  users: {calls: cache, open: 50/s, surge: {at: 30s, for: 200s, times: 10}, reads: 100%, keys: "zipf(500, 1)", deadline: 1s}
faults:
  restart: {crash: cache, at: 60s, for: 2s}
measure:
  run: terminating
  to: 120s
  drain: 2s
  report: ["yield(users, before restart)", "yield(users, after restart)", "hit-rate(cache, before restart)", "hit-rate(cache, after restart)", "utilisation(db, after restart)"]
study:
  variants:
    none: {}
    single-flight: {systems.cache.single-flight: true}
    bulkhead: {systems.cache.calls.db.bulkhead: 50}
    cancel: {systems.db.cancel: true}
  replications: 4
  primary: yield(users, after restart)
expect:
  none: ["yield(users, after restart) <= 30%"]
  single-flight: ["yield(users, after restart) >= 95%"]
  bulkhead: ["yield(users, after restart) >= 90%"]
  cancel: ["yield(users, after restart) >= 90%"]
figures:
  - {kind: timeline, y: yield(users), by: variant, title: Requests that succeed in time}
  - {kind: timeline, y: hit-rate(cache), by: variant, title: Cache hit ratio}
labels:
  variants:
    none: No protection
    single-flight: Single flight
    bulkhead: Bulkhead
    cancel: Drop abandoned requests
  load: {users: users}
  faults: {restart: cache restart, surge: surge}
