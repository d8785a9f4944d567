title: Elections of Raft over long distances, against the dissertation's simulator
lesson: |
  Ongaro simulated 10,000 elections among five members with equal logs. All timers
  start together, and disks take no time. The expected values are read from his
  figures: the mean, and the times that 50%, 10% and 1% of the elections exceed.
sites: {A: 5}
links: {default: "uniform(30ms, 40ms)"}
systems:
  store: {kind: raft, first: none, election: "uniform(300ms, 600ms)", heartbeat: 250ms, pre-vote: false, check-quorum: false, disk: 0s}
measure: {to: 1.6s, drain: 0s, report: [election-time(store)]}
study:
  variants:
    all-up: {}
    one-down: {faults.down: {crash: A1, at: 0s}}
  replications: 5000
reference:
  - {variants: all-up, measure: election-time(store), expected: 430.0ms, relative: 1%, source: "Ongaro 2014, ch. 9"}
  - {variants: all-up, measure: "slow-election(store, 409.5ms)", expected: 50%, tolerance: 3%, source: "Ongaro 2014, ch. 9"}
  - {variants: all-up, measure: "slow-election(store, 489ms)", expected: 10%, tolerance: 1.5%, source: "Ongaro 2014, ch. 9"}
  - {variants: all-up, measure: "slow-election(store, 832ms)", expected: 1%, tolerance: 0.5%, source: "Ongaro 2014, ch. 9"}
  - {variants: one-down, measure: election-time(store), expected: 468.7ms, relative: 1%, source: "Ongaro 2014, ch. 9"}
  - {variants: one-down, measure: "slow-election(store, 423.3ms)", expected: 50%, tolerance: 3%, source: "Ongaro 2014, ch. 9"}
  - {variants: one-down, measure: "slow-election(store, 562ms)", expected: 10%, tolerance: 1.5%, source: "Ongaro 2014, ch. 9"}
  - {variants: one-down, measure: "slow-election(store, 1004ms)", expected: 1%, tolerance: 0.5%, source: "Ongaro 2014, ch. 9"}
mutant:
  pre-vote: {systems.store.pre-vote: true}
