title: A cache near the users is fast. How stale is it?
conclusion: "An edge cache cut read latency to {ttl: latency(asia, p50, before cut)} from {origin: latency(asia, p50, before cut)}, but {ttl: stale(asia, before cut)} of reads were stale. With purges, {purge: stale(asia, before cut)} were stale, or {purge: stale(asia, during cut)} during a network partition."
lesson: |
  A store in Europe, the origin, holds 20 pages. Editors change one page a second.
  Readers in America and Asia use a cache in their own region, as with a content
  delivery network (CDN). For 20 seconds, a network partition separates Asia from
  the other regions.

  origin      There is no cache. Each read crosses the world, and is fresh. During
              the partition, all reads in Asia fail.
  ttl         The cache keeps a page for 5 to 10 seconds, its time to live. Most
              reads are fast, but a page can be that long out of date. During the
              partition, the pages expire one by one, and then all reads fail.
  purge       After a write, all caches are told to forget the page. That takes a
              moment, so a few reads are still stale. No purge crosses the
              partition. Then only the time to live limits how stale a page is.
  if-error    Like "purge", with stale-if-error: if the origin does not respond in
              time, the cache serves the expired page. Most reads succeed during
              the partition, but they wait for the timeout, and more pages are
              stale.
  revalidate  Like "purge", with stale-while-revalidate: the cache serves the
              expired page at once, and fetches it in the background. The same
              reads succeed, without the wait.

  A purge makes stale reads rare, but it guarantees nothing. The upper bound on
  staleness is the time to live plus the time for which an expired page may be
  served (RFC 5861).
sites: {eu: 1, us: 1, ap: 1}
links: {matrix: cloud-regions, local: "lognormal(2ms, 0.3)"}
systems:
  cdn: {kind: cache, edge: true, machines: {eu: 1, us: 1, ap: 1}, ttl: 10s, jitter: 5s, calls: {store: {timeout: 500ms}}}
  store: {kind: register, replicas: {eu: 1}}
load:
  asia: {at: ap, calls: cdn, open: 40/s, reads: 100%, keys: uniform(20)}
  america: {like: asia, at: us, open: 10/s}
  editors: {like: asia, at: eu, open: 1/s, reads: 0%}
faults:
  cut: {partition: [ap, eu+us], at: 40s, for: 20s}
measure:
  from: 10s
  to: 70s
  report: ["stale(asia, before cut)", "stale(asia, during cut)", "yield(asia, during cut)", "latency(asia, p50, before cut)"]
study:
  variants:
    origin: {load.asia.calls: store}
    ttl: {}
    purge: {systems.cdn.purge: 150ms}
    if-error: {systems.cdn: {purge: 150ms, stale-if-error: 1m}}
    revalidate: {systems.cdn: {purge: 150ms, stale-while-revalidate: 1m}}
  replications: 10
  primary: stale(asia, before cut)
expect:
  origin: ["stale(asia, before cut) = 0%", "yield(asia, during cut) = 0%"]
  ttl: ["stale(asia, before cut) >= 8%", "latency(asia, p50, before cut) <= 10ms"]
  purge: ["stale(asia, before cut) <= 3%", "stale(asia, during cut) >= 3%", "yield(asia, during cut) <= 50%"]
  if-error: ["yield(asia, during cut) > 50%"]
  revalidate: ["yield(asia, during cut) > 50%"]
figures:
  - {kind: timeline, y: [stale(asia), yield(asia)], by: variant, variants: [ttl, purge, revalidate], bucket: 2s, title: Purges keep the edge fresh until it is cut off}
  - {kind: bars, y: "latency(asia, p50, before cut)", title: How long a read takes in Asia}
labels:
  variants: {origin: No cache, ttl: Time to live only, purge: Purge after a write, if-error: Stale if error, revalidate: Stale while revalidate}
  load: {asia: users in Asia, america: users in America, editors: editors}
  faults: {cut: partition}
question:
  ask: >-
    A cache in Asia keeps each page for up to 10 seconds. After a change in Europe, a purge
    tells it to drop the page. Then a partition cuts Asia off for 20 seconds. What do
    its users get?
  variants:
    ttl: a page stays in the cache for 5 to 10 seconds
    purge: a write also tells all caches to drop the page
  choices:
    - Fresh pages, and later errors
    - Pages that may be stale, and later errors
    - Pages that may be stale, but no errors
    - Errors from the first moment on
  answer: 2
  because: >-
    No purge crosses the partition, so the cache serves pages that have changed. When
    their time to live is over, it cannot fetch them again, and reads fail.
tour:
  - {at: start, after: 26872ms, open: cdn, follow: {load: editors, key: 13, then: 400ms},
     say: "An editor in Europe changes a page. Only with purges are the other caches told to drop their copies."}
  - {at: start, after: 27835ms, follow: {load: asia, key: 13},
     say: "A user in Asia reads that page. The cached copy is fast but stale, while the purged cache must fetch it from the origin."}
  - {at: start, after: 31500ms, open: cdn, point: keys in each cache,
     say: "Without purges, a changed page stays in the caches until its time to live is over. With purges, stale copies are rare."}
  - {at: cut, after: 3s, variant: purge, open: cdn, point: [ap, keys in each cache],
     say: "A partition cuts Asia off. No purge gets through, so its cache serves stale pages after all."}
  - {at: cut, after: 15s, open: cdn, point: [keys in each cache, yield(asia)],
     say: "All pages in Asia have expired, and the origin is out of reach. Now every read there fails."}
challenge:
  task: >-
    Keep Asia served through the partition: serve 80% of its reads, with a median
    latency of 10 ms or less. Before the partition, at most 4% may be stale. The time to
    live must stay as it is. You may set the delay of a purge, and how long the cache
    serves an expired value after an error or during a refresh. Each is a time, such as
    2s.
  variant: ttl
  may: [systems.cdn.purge, systems.cdn.stale-if-error, systems.cdn.stale-while-revalidate]
  replications: 6
  goal: ["yield(asia, during cut) >= 80%", "latency(asia, p50, during cut) <= 10ms", "stale(asia, before cut) <= 4%"]
