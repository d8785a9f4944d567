title: Can a leader serve reads without a quorum?
conclusion: "A lease reduced read latency from {index: latency(readers, p50, before cut)} to {lease: latency(readers, p50, before cut)}. But with a slow clock, the leader kept serving after it was replaced, and {slow-clock: stale(readers)} of reads were stale."
lesson: |
  A leader may have been replaced without knowing it. If it then serves a read
  from its own data, it misses the writes of its successor.

  The leader and the readers are at A. The writers are at B. For three seconds, A
  is cut off, and B and C elect a new leader. Election timeouts are 1 to 1.3 s.

  index       Before each response, the leader checks with a majority that it
              still leads (read index). This is always safe, and costs a round
              trip.
  lease       Followers promise not to vote for 1 s after a heartbeat. So the
              leader serves reads on its own for 900 ms. It stops before there can
              be a successor.
  slow-clock  The same lease, but the leader's clock runs at half speed. Its
              900 ms last 1.8 s. No hardware clock is that bad, but the clock of a
              virtual machine can stand still while the machine is suspended.
  long-lease  All clocks are right, but the lease of 2.5 s outlasts the promise.

  Writes are safe in all four variants, because they need a majority. A lease
  makes reads depend on the speed of clocks (Ongaro 2014, §6.4.1). Check-quorum is
  off here. It would end the long lease early, but it trusts the same slow clock.

sites: {A: 1, B: 1, C: 1}
links: {default: "lognormal(10ms, 0.2)", local: "lognormal(500us, 0.2)"}
systems:
  store: {kind: raft, first: A, reads: lease, election: "uniform(1s, 1.3s)", heartbeat: 100ms, check-quorum: false}
load:
  readers: {at: A, calls: store, pinned: true, open: 50/s, reads: 100%, deadline: 200ms, to: 5s}
  writers: {at: B, calls: store, open: 30/s, users: 1, reads: 0%, deadline: 300ms}
faults:
  cut: {partition: [A, B+C], at: 2s, for: 3s}
measure:
  from: 500ms
  to: 5s
  report: ["latency(readers, p50, before cut)", stale(readers), "yield(readers, during cut)", lost(store), linearizable(store)]
study:
  variants:
    index: {systems.store.reads: index}
    lease: {}
    slow-clock: {faults.clock: {clock-drift: A, ppm: -500000, at: 2s}}
    long-lease: {systems.store.lease: 2.5s}
  replications: 30
  primary: stale(readers)
expect:
  index: [linearizable(store), lost(store) = 0, "latency(readers, p50, before cut) >= 15ms"]
  lease: [linearizable(store), lost(store) = 0, "latency(readers, p50, before cut) <= 2ms"]
  slow-clock: [not linearizable(store), lost(store) = 0]
  long-lease: [not linearizable(store), lost(store) = 0]
figures:
  - {kind: bars, y: stale(readers), title: Reads are stale if the lease outlasts the election}
  - {kind: timeline, y: yield(readers), by: variant, bucket: 100ms, title: "The old leader must stop before the election at 3 s"}
  - {kind: bars, y: "latency(readers, p50, before cut)", title: Read latency with and without a lease}
labels:
  variants:
    index: Read index
    lease: Lease
    slow-clock: Lease, slow clock
    long-lease: Lease too long
  load: {readers: readers at A, writers: writers at B}
  faults: {cut: partition, clock: slow clock}
