title: "CAP: consistency or availability during a partition"
conclusion: 'In a partition, a linearizable quorum ("abd") served {abd: yield(left, during cut)} of the minority side ("left"). One replica per request ("one") served {one: yield(left, during cut)}, with {one: stale(left, during cut)} stale reads.'
lesson: |
  Five machines keep the same keys: two at site A, three at site B. A run lasts a
  minute. For twenty seconds of it, the sites cannot reach each other. This is
  called a network partition. Whoever designs the store must choose beforehand
  what its clients get in that time (Gilbert and Lynch 2002):

  abd           (Attiya, Bar-Noy and Dolev) always needs responses from a
                majority, that is, from three machines. During the partition site
                A has only two, so its clients get errors. No client ever reads a
                stale value, but the store is not available in the sense of the
                CAP theorem. Clients who belong to no site ("roaming") hardly
                notice, because they just go to B.
  one           responds as soon as one replica has responded. Everybody is served
                during the partition, but A reads values that B replaced long ago.
                Without a partition, reads are still stale for as long as a
                message takes. This is the "else" of PACELC (Abadi 2012): less
                consistency buys lower latency.
  majority-lww  also waits for a majority for every read and every write. If two
                writes compete, the one with the later timestamp wins (last writer
                wins). One clock is 10 ms fast. This store is neither linearizable
                nor available. Requests at A fail during the partition, and values
                are lost or read out of order, with or without a partition. Two
                majorities always have a machine in common, but that is not enough
                to make a store linearizable.

  Unlike "majority-lww", "abd" uses no clocks and takes two rounds. A write first
  gets the newest version number from a majority, and then stores a higher one. A
  read stores the value that it found on a majority before it responds, so no
  later read can return an older value.

  The test clients (workload "theorem") act out the proof of the CAP theorem. One
  second into the partition, a client at B writes a key and gets an
  acknowledgement. Then a client at A reads the key. The store can only give it
  the old value, or no value.

  The counterexample that nines prints for "one" occurs before the partition,
  because that store is not linearizable even on a healthy network. To get the
  counterexample of the test clients, let no other client write: set
  reads: 100% in the workloads "left" and "roaming". After that run,
  nines trace results/latest --variant one --diagram proof.svg draws it.

sites: {A: 2, B: 3}
links: {default: "lognormal(10ms, 0.4)", local: "lognormal(500us, 0.3)"}
systems:
  store: {kind: register, protocol: abd, quorum-timeout: 500ms}
load:
  left: {at: A, calls: store, pinned: true, open: 80/s, deadline: 1s, reads: 70%, keys: uniform(10)}
  right: {like: left, at: B, open: 120/s}
  roaming: {calls: store, open: 50/s, deadline: 1s, reads: 70%, keys: uniform(10)}
  theorem:
    calls: store
    script:
      - {at: 5s, site: B, write: 1000, repeat: 5}
      - {at: 11s, site: B, write: 1000}
      - {at: 11s, site: A, read: 1000}
faults:
  cut: {partition: [A, B], at: 10s, for: 20s}
measure:
  run: terminating
  to: 60s
  drain: 2s
study:
  variants:
    abd: {}
    one: {systems.store: {protocol: lww}}
    majority-lww: {systems.store: {protocol: lww, read: 3, write: 3}, faults.skew: {clock-jump: store.B1, by: 10ms, at: 0s}}
    abd-uncut: {faults.cut.for: 0s}
    one-uncut: {systems.store: {protocol: lww}, faults.cut.for: 0s}
    majority-lww-uncut: {systems.store: {protocol: lww, read: 3, write: 3}, faults.skew: {clock-jump: store.B1, by: 10ms, at: 0s}, faults.cut.for: 0s}
  replications: 6
  primary: yield(left, during cut)
expect:
  abd:
    - linearizable(store)
    - not cap-available(cut)
    - yield(left, during cut) = 0%
    - yield(right, during cut) = 100%
    - yield(left+right) = 86.7% ± 1%
    - yield(roaming) >= 99%
  one:
    - not linearizable(store)
    - cap-available(cut)
    - yield(left, during cut) = 100%
    - yield(right, during cut) = 100%
    - stale(theorem) = 100%
  majority-lww:
    - not linearizable(store)
    - not cap-available(cut)
    - yield(left, during cut) = 0%
    - yield(right, during cut) = 100%
  abd-uncut:
    - linearizable(store)
    - yield(left) = 100%
  one-uncut:
    - not linearizable(store)
    - yield(left) = 100%
  majority-lww-uncut:
    - not linearizable(store)
    - yield(left) = 100%
reference:
  - {variants: [abd, majority-lww, abd-uncut, majority-lww-uncut], measure: yield(left), formula: 1 - faults.cut.for / (measure.to - measure.from), tolerance: 0.5%, source: 1 − f·m (yield in one partition episode)}
  - {variants: [one, one-uncut], measure: yield(left), expected: 100%, tolerance: 0.5%, source: whoever asks nobody is served in a partition}
  - {measure: yield(right), expected: 100%, tolerance: 0.5%, source: the majority is served in a partition}
  - {variants: abd, measure: yield(left+right), formula: 1 - faults.cut.for / (measure.to - measure.from) * load.left.open / (load.left.open + load.right.open), tolerance: 0.5%, source: 1 − f·m (yield in one partition episode)}
figures:
  - {kind: timeline, y: [yield(left), yield(right)], by: variant, variants: [abd, one, majority-lww], title: Availability at each site during the partition}
  - {kind: timeline, y: stale(left+right), by: variant, variants: [abd, one, majority-lww], title: Stale reads at both sites combined}
  - {kind: plane, fault: cut, y: yield(left+right), x: stale(left+right), variants: [abd, one, majority-lww], title: "Availability against stale reads"}
  - {kind: distribution, y: latency(roaming), by: variant, variants: [abd, one, majority-lww], title: Latency of the roaming clients}
labels:
  variants:
    abd: Majority quorum
    one: Any one replica
    majority-lww: Majority, by clocks
    abd-uncut: Majority, no partition
    one-uncut: Any one, no partition
    majority-lww-uncut: By clocks, no partition
  load: {left: users at A, right: users at B, roaming: users anywhere, theorem: test client}
  faults: {cut: partition, skew: fast clock}
question:
  ask: >-
    Five machines keep the same data: two at site A, three at site B. Every read and
    every write needs a majority of them. Then the sites cannot reach each other. What
    happens to clients that can reach only the machines at A?
  variants:
    abd: waits for three of the five replicas
    one: waits only for the first replica
  choices:
    - Correct responses, but more slowly
    - Immediate responses, but some are stale
    - Reads succeed, and writes fail
    - Errors for reads and writes alike
  answer: 4
  because: >-
    Two machines of five are not a majority. They cannot know what B has written, so
    even a read must fail. The store never returns a stale value, and pays with its
    availability at A. A store that waits for only one machine makes the opposite
    choice.
tour:
  - {at: start, after: 5s, variant: abd, follow: {load: theorem, verb: write, then: 100ms},
     say: "A client writes 4. Its replica asks the others for their versions, and then sends them the value. Once three of the five have stored it, the write is acknowledged."}
  - {at: start, after: 7s, follow: {load: left, verb: read},
     say: "A client at site A reads. The quorum must reach the distant site B twice: to find the newest value, and to store it on a majority. One replica alone responds at once."}
  - {at: cut, follow: {load: theorem, verb: write, then: 50ms},
     say: "A network partition separates the sites. Site B still has a majority and accepts the new value 8, but site A never hears of it."}
  - {at: cut, variant: abd, follow: {load: theorem, verb: read},
     say: "Now a client at A reads that key. Two replicas are not a majority, so this store refuses: it stays consistent, but is not available."}
  - {at: cut, variant: one, follow: {load: theorem, verb: read, then: 600ms},
     say: "The other store serves the same read at once, but with the old value 4. It stays available, but is not consistent."}
  - {at: end of cut, before: 1500ms, point: curves,
     say: "For as long as the partition lasts, site A gets either errors or many stale reads. Every store must choose: this is the CAP theorem."}
challenge:
  task: >-
    Site A has become the important one. Serve its clients all through the partition,
    and keep the store linearizable. Site B will then lose service instead. In a second
    trial there is no partition, but two machines crash, and the users anywhere must
    still be served. Choose how many replicas each site has, as in {A: 1, B: 2}. Use
    five or fewer, and at least one at each site.
  variant: abd
  may:
    systems.store.replicas: any
    systems.store.protocol: [abd, lww]
  machines: 5
  trials:
    cut: {measure.to: 32s}
    two-crash: {measure.to: 32s, faults.cut.for: 0s, faults.two: {crash: random(2), at: 10s, for: 20s}}
  replications: 3
  goal:
    cut: [linearizable(store), "yield(left, during cut) >= 99%"]
    two-crash: [linearizable(store), yield(roaming) >= 90%]
