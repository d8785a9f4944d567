title: How much of the time a group has no leader
lesson: |
  The share is about E/MTBF + P(no majority is up). E is the time to replace a leader,
  and MTBF is that of one machine, because only one leads. More members shrink the
  second term, but hardly the first. Here E = T + R/n − heartbeat/2 for time-outs from
  T to T + R. The formula neglects that elections and lost majorities overlap.
sites: {A: 3}
links: {default: 100us}
systems:
  store: {kind: raft, election: "uniform(1s, 2s)", heartbeat: 900ms, snapshots: 10}
faults:
  wear: {crash: each(store), life: exponential(200s), repair: 10s}
measure: {to: 10000s, report: [leaderless(store)]}
study:
  variants:
    three: {}
    five: {sites.A: 5}
  replications: 30
reference:
  - measure: leaderless(store)
    formula: measure.to * ((1s + 1s / sites.A - systems.store.heartbeat / 2) / 200s + 1 - majority(sites.A, 200s / 210s))
    relative: 10%
    source: E/MTBF + P(no majority)
mutant:
  slow-elections: {systems.store.election: "uniform(3s, 6s)"}
