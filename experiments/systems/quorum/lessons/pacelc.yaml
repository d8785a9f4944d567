title: Nothing is broken. What does a fresh read cost?
conclusion: "Asking one copy took {one: latency(users, reads)}, but {one: stale(users)} of the reads were outdated. Asking a majority took {quorum: latency(users, reads)}, and {quorum: stale(users)} were outdated."
lesson: |
  The CAP theorem is about partitions. PACELC (Abadi 2012) adds the other days:
  if there is a partition (P), choose availability (A) or consistency (C); else
  (E), choose latency (L) or consistency (C).

  Three distant sites each have a copy of ten keys (N = 3). The users are at A,
  and other people write at B. Nothing fails, and all clocks are right. A read
  waits for R copies, and a write for W.

  one        R = 1, W = 1. Nobody waits for another site. A read misses the writes
             that are still on their way.
  quorum     R = 2, W = 2. Because R + W > N, each read meets a copy that has the
             last acknowledged write. Reads and writes wait for another site.
  write-all  R = 1, W = 3. Reads are fast and fresh. Writes wait for the slowest
             site. This is a good choice if writes are rare and sites stay up.
  read-all   R = 3, W = 1. Writes are fast, and reads wait for the slowest site.

  Fresh is less than linearizable: one read may see an unfinished write that the
  next read does not see.

sites: {A: 1, B: 1, C: 1}
links: {default: "lognormal(40ms, 0.3)", local: "lognormal(500us, 0.3)"}
systems:
  store: {kind: quorum, repair: off}
load:
  users: {at: A, calls: store, pinned: true, open: 50/s, reads: 80%, keys: uniform(10)}
  others: {like: users, at: B, open: 20/s, reads: 0%}
measure:
  to: 20s
  report: ["latency(users, reads)", "latency(users, writes)", stale(users)]
study:
  variants:
    one: {systems.store: {read: one, write: one}}
    quorum: {}
    write-all: {systems.store: {read: one, write: all}}
    read-all: {systems.store: {read: all, write: one}}
  replications: 10
  primary: stale(users)
expect:
  one: [stale(users) >= 1%, "latency(users, reads) <= 5ms", "latency(users, writes) <= 5ms"]
  quorum: [stale(users) = 0%, "latency(users, reads) >= 40ms"]
  write-all: [stale(users) = 0%, "latency(users, reads) <= 5ms", "latency(users, writes) >= 80ms"]
  read-all: [stale(users) = 0%, "latency(users, reads) >= 80ms", "latency(users, writes) <= 5ms"]
figures:
  - {kind: frontier, x: latency(users), y: stale(users), by: variant, title: "Fresh reads cost time, even if nothing fails"}
