title: Majorities of machines that fail and are repaired
lesson: |
  Each replica is up for nine hours and down for one, on average, so that it is
  up with probability p = 0.9, whatever the others do. A coordinator that never
  fails asks a majority. It finds one with the binomial probability that more
  than half of the replicas are up: 0.972 of three, 0.99144 of five.
sites: {C: 1, A: 3}
links: {default: 1ms}
systems:
  store: {kind: register, repair: off, replicas: {A: 3}, coordinators: {C: 1}}
load:
  probe: {at: C, pinned: true, calls: store, open: 2/h, arrivals: constant(1s), reads: 100%}
faults:
  wear: {crash: each(A), life: exponential(9h), repair: exponential(1h)}
measure: {to: 5000h, drain: 10s, report: [yield(probe)]}
reference:
  - {measure: yield(probe), formula: "majority(systems.store.replicas, faults.wear.life / (faults.wear.life + faults.wear.repair))", tolerance: 10% * (1 - expected)}
study: {replications: 20}
