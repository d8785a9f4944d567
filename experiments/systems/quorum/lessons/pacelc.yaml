title: Nothing is broken. What does a fresh read cost?
conclusion: "Reading one replica took {n3-r1-w1: latency(users, reads)}, but {n3-r1-w1: stale(users)} of reads were stale. With majority reads and writes, a read took {n3-r2-w2: latency(users, reads)}, and {n3-r2-w2: stale(users)} were stale."
lesson: |
  The CAP theorem is about partitions. PACELC (Abadi 2012) adds normal operation:
  if there is a partition (P), choose availability (A) or consistency (C); else
  (E), choose latency (L) or consistency (C).

  N distant sites each have a replica of two busy keys. A read waits for R
  replicas, and a write for W. The users are at A, and other people write at B.
  Nothing fails, and all clocks are right.

  n3-r1-w1  Nobody waits for another site. A read misses the writes that are still
            on their way.
  n3-r1-w2  Writes wait for a second replica. By then most have reached A, too.
  n3-r1-w3  R + W > N, so each read reaches a replica with the last acknowledged
            write. Writes wait for the slowest site. This is a good choice if
            writes are rare and sites stay up.
  n3-r2-w2  Majorities. Reads are fresh, and everybody waits for another site.
  n3-r3-w1  Writes are fast, and reads wait for the slowest site.
  n5-r2-w2  The same R and W with five replicas. The fastest of four other sites
            responds sooner than the fastest of two. But R + W > N no longer
            holds, and a few reads are stale.
  n5-r3-w3  Majorities of five. Reads are fresh again, and slower.

  Fresh reads are a weaker guarantee than linearizability: one read may see an
  unfinished write that the next read does not see.

sites: {A: 1, B: 1, C: 1}
links: {default: "lognormal(40ms, 0.8)", local: "lognormal(500us, 0.3)"}
systems:
  store: {kind: quorum, copies: 3, repair: off, hints: off, replica-timeout: 2s}
load:
  users: {at: A, calls: store, pinned: true, open: 50/s, reads: 80%, keys: uniform(2), deadline: 2s}
  others: {like: users, at: B, open: 20/s, reads: 0%}
measure:
  to: 15s
  report: ["latency(users, reads)", "latency(users, writes)", stale(users), messages(store)]
study:
  variants:
    n3-r1-w1: {systems.store: {read: 1, write: 1}}
    n3-r1-w2: {systems.store: {read: 1, write: 2}}
    n3-r1-w3: {systems.store: {read: 1, write: 3}}
    n3-r2-w2: {systems.store: {read: 2, write: 2}}
    n3-r3-w1: {systems.store: {read: 3, write: 1}}
    n5-r2-w2: {systems.store: {copies: 5, read: 2, write: 2}, sites: {D: 1, E: 1}}
    n5-r3-w3: {systems.store: {copies: 5, read: 3, write: 3}, sites: {D: 1, E: 1}}
  replications: 10
  primary: stale(users)
expect:
  n3-r1-w1: [stale(users) >= 10%, "latency(users, reads) <= 5ms", "latency(users, writes) <= 5ms"]
  n3-r1-w2: [stale(users) > 0%, stale(users) <= 10%]
  n3-r1-w3: [stale(users) = 0%, "latency(users, reads) <= 5ms", "latency(users, writes) >= 80ms"]
  n3-r2-w2: [stale(users) = 0%, "latency(users, reads) >= 65ms"]
  n3-r3-w1: [stale(users) = 0%, "latency(users, reads) >= 80ms", "latency(users, writes) <= 5ms"]
  n5-r2-w2: [stale(users) > 0%, "latency(users, reads) <= 65ms"]
  n5-r3-w3: [stale(users) = 0%, "latency(users, reads) >= 65ms"]
figures:
  - {kind: frontier, x: latency(users), y: stale(users), by: variant, title: "Fresh reads cost time, even if nothing fails"}
question:
  ask: >-
    Three distant sites each have a replica of the data, and nothing fails. To be
    fast, a read waits only for the nearest replica. For how many replicas must a
    write wait, so that no read misses an acknowledged write?
  variants:
    n3-r1-w2: "a read waits for one replica, and a write for two of three"
    n3-r1-w3: "a read waits for one replica, and a write for all three"
  choices:
    - One, because nothing fails
    - Two, which is a majority
    - All three
    - No number is enough
  answer: 3
  because: >-
    A read is sure to be fresh only if it reaches a replica that the write has waited
    for: R + W > N. If a read takes one replica, a write needs all. So somebody waits
    for distant sites even when nothing fails, either the readers or the writers.
labels:
  variants:
    n3-r1-w1: Read 1, write 1 of 3
    n3-r1-w2: Read 1, write 2 of 3
    n3-r1-w3: Read 1, write 3 of 3
    n3-r2-w2: Read 2, write 2 of 3
    n3-r3-w1: Read 3, write 1 of 3
    n5-r2-w2: Read 2, write 2 of 5
    n5-r3-w3: Read 3, write 3 of 5
  load: {users: users at A, others: writers at B}
tour:
  - {at: start, after: 8800ms, variant: n3-r1-w2, follow: {load: others, verb: write, key: 0},
     say: "Nothing is broken. This write is acknowledged as soon as two replicas have it, while it is still on its way to A."}
  - {at: start, after: 8870ms, variant: n3-r1-w2, follow: {load: users, verb: read, key: 0, outcome: stale},
     say: "Just afterwards, a user reads that key at A. The response is fast, but stale."}
  - {at: start, after: 9862ms, follow: {load: others, verb: write, key: 1},
     say: "Compare the same write in both stores. Waiting for all three replicas takes longer, but then no read can miss it."}
  - {at: start, after: 10500ms, point: [stale(users), "latency(users, writes)"],
     say: "Either some reads are stale, or writes are slower. Even without a partition, consistency costs latency."}
challenge:
  task: >-
    Now writes must take at most 5 ms on average. Reads may be slow, but none may
    be stale. Choose the read quorum and the write quorum: how many of the three
    replicas a request waits for.
  may:
    systems.store.read: any
    systems.store.write: any
  replications: 4
  goal: [stale(users) = 0%, "latency(users, writes) <= 5ms", yield(users) >= 99%]
