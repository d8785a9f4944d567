title: After a partition, when do the replicas converge?
conclusion: "A partition left {nothing: unrepaired(store)} keys with divergent replicas. Hinted handoff repaired all of them in {hints: convergence(store, cut)}. Read repair missed {read-repair: unrepaired(store)} keys, because no client read them."
lesson: |
  BASE stands for basically available, soft state, eventually consistent. The
  store keeps serving requests, its replicas may differ, and they should agree in
  the end. But they agree only if something repairs them.

  Six machines at two sites keep 400 keys, with three replicas of each. One
  replica is enough for a read or a write. For ten seconds, the sites cannot reach
  each other. Both go on writing, so the replicas diverge. The writers stop when
  the partition ends, because new writes would hide the damage. The readers go on,
  but they only ever read half of the keys.

  nothing       Nothing repairs the replicas. They differ until the key is written
                again.
  hints         A machine that cannot deliver a write keeps it as a hint, and
                delivers it when the partition is over (hinted handoff). This is
                fast, but it cannot refill a replica that has lost its disk.
  read-repair   Each read compares the replicas and updates the old ones. Soon the
                readers see no old values, and the store looks healthy. But the
                curve stops halfway: the keys that nobody reads stay divergent.
  anti-entropy  Every three seconds, each machine compares its keys with one other
                machine. They use a tree of hashes (a Merkle tree) to find the
                differences. This takes longer, but it reaches every key.

  Agreement has a cost. If both sides have written the same key, the write with the
  later timestamp wins. The other write is lost, although it was acknowledged. A
  store can instead keep both values as siblings, and leave it to the application
  to merge them.

  Dynamo uses all three kinds of repair together, and keeps siblings (DeCandia et
  al. 2007).

sites: {A: 3, B: 3}
links: {default: "lognormal(10ms, 0.4)", local: "lognormal(500us, 0.3)"}
systems:
  store: {kind: quorum, copies: 3, read: one, write: one, hints: off, repair: off}
load:
  readers: {calls: store, open: 60/s, reads: 100%, keys: uniform(200)}
  left: {at: A, calls: store, pinned: true, open: 30/s, reads: 0%, keys: uniform(400), to: 15s}
  right: {like: left, at: B}
faults:
  cut: {partition: [A, B], at: 5s, for: 10s}
measure:
  to: 45s
  report: [unrepaired(store), "convergence(store, cut)", "stale(readers, after cut)"]
study:
  variants:
    nothing: {}
    hints: {systems.store.hints: coordinator}
    read-repair: {systems.store.repair: async}
    anti-entropy: {systems.store.anti-entropy: 3s}
  replications: 10
  primary: unrepaired(store)
expect:
  nothing: ["yield(left+right, during cut) = 100%", "not converges(store, 20s)"]
  hints: ["converges(store, 3s)", unrepaired(store) = 0]
  read-repair: ["not converges(store, 20s)", unrepaired(store) >= 100]
  anti-entropy: ["converges(store, 20s)", unrepaired(store) = 0]
figures:
  - {kind: timeline, y: divergent(store), by: variant, title: Read repair never reaches the keys that nobody reads}
  - {kind: timeline, y: stale(readers), by: variant, title: What the readers see}
labels:
  variants: {nothing: No repair, hints: Hinted handoff, read-repair: Read repair, anti-entropy: Anti-entropy, siblings: Siblings}
  load: {readers: readers, left: writers at A, right: writers at B}
  faults: {cut: partition}
question:
  ask: >-
    During a partition, both sides go on writing, so the replicas of many keys differ.
    Then the partition ends, and the writing stops. Clients go on reading the popular
    keys. Each read compares the replicas and updates the old ones (read repair).
    There is no other repair. When do the replicas of all keys agree?
  variants:
    read-repair: reads repair the replicas that they find
    hints: undelivered writes are kept and sent later
  choices:
    - As soon as the partition ends
    - "Not at all: many keys still differ at the end"
    - After a few seconds of reading
  answer: 2
  because: >-
    Read repair fixes only what somebody reads. The readers soon see fresh values, so
    the store looks healthy, but the other keys stay as the partition left them. Hints
    and anti-entropy reach those too.
tour:
  - {at: cut, before: 500ms, show: hints, point: copies of keys,
     say: "BASE stands for Basically Available, Soft state, Eventually consistent. This store keeps each of 400 keys on three of its six machines; each column shows one key."}
  - {at: cut, show: hints, follow: {load: left, key: 312, then: 50ms},
     say: "Basically Available: a partition separates the sites, but site A still acknowledges a write of 1091 to key 312. The replica at B misses it."}
  - {at: cut, show: hints, follow: {load: right, key: 312, then: 50ms},
     say: "Site B is available too, and acknowledges a write of 1098 to the same key. The two writes conflict, and neither client knows."}
  - {at: end of cut, before: 100ms, show: hints, key: 312,
     say: "A3 and B1 could not deliver these writes to the other site, so they keep them as hints, to send later. Now the partition ends, and all writing stops."}
  - {at: end of cut, after: 1008ms, show: hints, key: 312,
     say: "Soft state: a replica can change without a new write. B1 is sending its hints (hinted handoff), and one has reached A1. The later write wins, so 1098 replaces 1091."}
  - {at: end of cut, after: 3500ms, show: hints, key: 312, point: divergent(store),
     say: "Eventually consistent: within two seconds, the replicas of all keys have converged. But the write of 1091 was acknowledged, and it is gone."}
  - {at: end of cut, after: 3500ms, show: [hints, siblings], key: 312,
     define: {siblings: {systems.store: {kind: multi, data: siblings}}},
     say: "The second store, with a replica on every machine, detects conflicts. It gets the same two writes and keeps both 1091 and 1098, as siblings: no write is lost, but a client must merge them."}
  - {at: start, after: 19s, variant: read-repair, follow: {load: readers, outcome: stale, then: 200ms},
     say: "Without hints, something else must repair the replicas. Read repair waits for a reader: this read gets a stale value, but the stale replica is then updated."}
  - {at: end, variant: read-repair, point: [copies of keys, divergent(store)],
     say: "Read repair has fixed the keys that clients read, so the store looks healthy. But the keys that nobody reads still differ."}
  - {at: start, after: 22617ms, show: [read-repair, anti-entropy], variant: anti-entropy, key: 312, point: messages,
     say: "Nobody reads key 312, but anti-entropy needs no reader. Every three seconds, each machine compares hashes with another one: here, B1 is sending A1 the values that differ."}
  - {at: start, after: 22650ms, show: [read-repair, anti-entropy], variant: anti-entropy, key: 312,
     say: "A1 has taken 1098 from B1, again without a new write. A3 must wait for a later round of anti-entropy."}
  - {at: end, show: [read-repair, anti-entropy], point: [copies of keys, divergent(store)],
     say: "Anti-entropy is slower than hints, but it has reached every key; read repair alone never will. A BASE store becomes consistent only if something repairs it."}
challenge:
  task: >-
    Make all replicas agree within three seconds after the partition. In a second
    trial a machine also loses its disk, and all replicas must agree by the end of the
    run. Use the fields below to choose hinted handoff, read repair and how often
    anti-entropy runs. It is costly, so it may run at most every three seconds.
  variant: nothing
  may:
    systems.store.hints: ["off", coordinator, sloppy]
    systems.store.repair: ["off", async, blocking]
    systems.store.anti-entropy: {from: 3s}
  trials:
    cut: {}
    lost-disk: {faults.disk: {amnesia: store.A1, at: 18s, for: 1s}}
  replications: 5
  goal:
    cut: ["converges(store, 3s)"]
    lost-disk: [unrepaired(store) = 0]
