title: A cold cache overloads the store behind it
conclusion: 'After the cache restarted empty, {none: yield(users, after restart)} of requests succeeded in time. With one shared fetch per key ("single-flight"), {single-flight: yield(users, after restart)} did.'
lesson: |
  In a surge, a cache gets 500 reads a second instead of 50. The store behind it
  can answer 100 a second, and that is enough, because about 94 % of the reads are
  answered from memory. Then the cache crashes. Two seconds later it is back, and
  its memory is empty.

  none           the store gets five times what it can do. Within a second its
                 queue is so long that every answer is too late. The user no
                 longer waits for it, and neither does the cache, which therefore
                 stores nothing. The values that it stored earlier expire within
                 20 s. From then on almost nobody is answered, although every
                 machine is up.
  single-flight  all reads that miss a key wait for one request. The store is
                 asked for a popular value once, and not by everybody who wants
                 it.
  bulkhead       the cache has at most 50 requests in progress, and refuses reads
                 that need one more. The store does 50 requests in half a second,
                 so that each answer comes in time and is kept.
  cancel         the store drops requests whose sender no longer waits, and works
                 for those who still do.

  A store that needs its cache to carry the load has to survive a cold start. Try
  it before it happens.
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
  - {kind: timeline, y: yield(users), by: variant, title: Who is answered in time}
  - {kind: timeline, y: hit-rate(cache), by: variant, title: Reads that the cache answers}
labels:
  variants:
    none: No protection
    single-flight: Single flight
    bulkhead: Bulkhead
    cancel: Drop abandoned requests
  load: {users: users}
  faults: {restart: cache restart, surge: surge}
