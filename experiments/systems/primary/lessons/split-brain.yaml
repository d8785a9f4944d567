title: "Split brain: what leases and fencing prevent"
conclusion: 'Without a lease, {no-lease: stale(left+right)} of reads were stale. With neither a lease nor fencing, {no-fencing: lost(store)} acknowledged writes were lost. With both ("safe"), neither happened.'
lesson: |
  Site A has the primary, and site B has its two standbys. After ten seconds the
  sites cannot reach each other for fifteen seconds. The standbys at B no longer
  hear the primary, and promote one of themselves, as they must. But the old
  primary is alive, and has clients at its own site. Nobody at B can tell a dead
  primary from one that is cut off. What should the old primary do?

  safe           It has a lease: it serves only if it has heard from a majority
                 within the last 4 s, and nobody else is promoted in that time. So
                 its clients get errors, and there is never more than one primary.
  no-lease       It goes on serving. It cannot reach its standbys, so it cannot
                 acknowledge a write. But it still serves reads, and these are
                 stale once B has a new primary. The standbys refuse writes from
                 an old primary. This is called fencing. It protects the data, but
                 not the readers.
  no-fencing     When the sites can reach each other again, the old primary sends
                 its writes before it hears of the new one. Each primary has a
                 number, its epoch. A standby that does not check epochs accepts
                 the writes, and overwrites the log of the new primary. Clients
                 are told that these writes are done, and all of them are lost.
  async          It waits for no standby. It acknowledges writes for fifteen
                 seconds, and drops them when it hears of the new primary.
  zombie         Like "no-lease", but the old primary also freezes for five
                 seconds. Garbage collection can do this. The primary does not
                 know that it was away. When it wakes up, it goes on serving.
  zombie-leased  Like "zombie", but with a lease. The clock went on while the
                 primary was frozen, so the lease is over when it wakes up.

  The clients at site A ("left") can call only the machine at their site. It is no
  longer the primary after the partition, so they are not served. The clients at
  site B ("right") try another machine when they are refused.

  Quorum, fencing and lease each prevent a different problem. Leave one out, and
  see which problem you get. The settings are `hear`, `fencing` and `lease`.

sites: {A: 1, B: 2}
links: {default: "lognormal(5ms, 0.3)", local: "lognormal(500us, 0.3)"}
systems:
  store: {kind: primary, ack: one, heartbeat: 2s, detector: {kind: fixed, timeout: 5500ms}, patience: 500ms, lease: 4s}
load:
  left: {at: A, calls: store, pinned: true, open: 40/s, deadline: 1s, reads: 50%, keys: uniform(5)}
  right: {at: B, calls: store, open: 20/s, deadline: 1s, reads: 95%, keys: uniform(5)}
faults:
  cut: {partition: [A, B], at: 10s, for: 15s}
  freeze: {pause: store.A1, at: 10s, for: 0s}
measure:
  run: terminating
  to: 45s
  drain: 2s
  report:
    - lost(store)
    - amount(diverged)
    - count(split-brain)
    - duration(split-brain, p50)
    - stale(left+right)
    - yield(left, during cut)
    - yield(right, during cut)
study:
  variants:
    safe: {}
    no-lease: {systems.store.lease: 0s}
    no-fencing: {systems.store: {lease: 0s, fencing: false}}
    async: {systems.store: {lease: 0s, ack: none}}
    zombie: {systems.store.lease: 0s, faults.freeze.for: 5s}
    zombie-leased: {faults.freeze.for: 5s}
  replications: 6
  primary: lost(store)
expect:
  safe: [linearizable(store), lost(store) = 0, count(split-brain) = 0]
  no-lease: [not linearizable(store), lost(store) = 0, count(split-brain) >= 1]
  no-fencing: [not linearizable(store), lost(store) >= 1]
  async: [not linearizable(store), lost(store) >= 100]
  zombie: [not linearizable(store), lost(store) = 0, count(split-brain) >= 1]
  zombie-leased: [linearizable(store), lost(store) = 0, count(split-brain) = 0]
figures:
  - {kind: timeline, y: ["yield(left)", "yield(right)", "stale(left+right)"], by: variant, variants: [safe, no-lease, async], title: Who is served while there may be two primaries}
  - {kind: bars, y: lost(store), by: variant, title: "Acknowledged writes that were lost"}
labels:
  variants:
    safe: Lease and fencing
    no-lease: Fencing only
    no-fencing: No fencing
    async: Asynchronous standbys
    zombie: Paused primary, no lease
    zombie-leased: Paused primary, lease
  load: {left: users at A, right: users at B}
  faults: {cut: partition, freeze: frozen primary}
question:
  ask: >-
    A partition separates a primary from its two standbys, and they promote one of
    themselves. The old primary goes on serving the clients at its site. It
    acknowledges a write only when a standby has it, and standbys refuse writes from
    an old primary. What goes wrong?
  variants:
    no-lease: standbys refuse writes from an old primary
    no-fencing: standbys accept writes from an old primary
  choices:
    - "Nothing: these rules keep the store correct"
    - Some reads return stale data, but no acknowledged write is lost
    - Acknowledged writes are lost, but all reads are right
    - Reads return stale data, and acknowledged writes are lost
  answer: 2
  because: >-
    The rules protect writes only. The old primary serves reads from its own data, and
    does not know what the new one has written. A lease makes it stop before another
    machine is promoted.
tour:
  - {at: cut, after: 3s, point: [A1, log],
     say: "The primary at A is cut off. It still appends writes to its log, but no standby has them, so it acknowledges none."}
  - {at: split-brain, after: 4s, variant: no-lease, point: [A1, B2],
     say: "Site B has promoted a standby, and the old primary does not know it. There are two primaries now: a split brain."}
  - {at: split-brain, after: 6s, variant: no-lease, follow: {load: left, verb: read, outcome: stale},
     say: "The old primary lacks the writes of the new one, but goes on serving reads. This user gets a stale value."}
  - {at: end of cut, after: 1s, variant: no-lease, point: [log, amount(diverged)],
     say: "The partition is over, and the standbys have refused the old primary's writes: this is fencing. It drops them, and none was acknowledged."}
  - {at: end, point: totals,
     say: "Without fencing, the standbys took the old primary's writes too, and acknowledged writes were lost. With fencing, only reads were wrong."}
challenge:
  task: >-
    The store is safe, but its failover is slow. Serve 85% of the requests at site B
    during the partition, and keep the store linearizable. In a second trial the
    partition lasts for one second only. That must cause no failover, so the only
    promotion is that of the first primary. Site A must then have 95% of its requests
    served. Change the heartbeat interval, the detector timeout and the lease.
  variant: safe
  may:
    systems.store.heartbeat: {from: 100ms, to: 10s}
    systems.store.detector.timeout: {from: 100ms, to: 10s}
    systems.store.lease: {from: 0s, to: 10s}
  trials:
    cut: {}
    hiccup: {faults.cut.for: 1s}
  replications: 20
  goal:
    cut: [linearizable(store), "yield(right, during cut) >= 85%"]
    hiccup: [linearizable(store), count(promotion) = 1, yield(left) >= 95%] # the first primary is promoted, too
