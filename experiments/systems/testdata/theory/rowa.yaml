title: Read one, write all
lesson: |
  With R = 1 and W = N a read finds its quorum if any replica is up, a write
  only if all are: 1 − (1 − p)^N against p^N. What reads gain, writes pay.
sites: {C: 1, A: 3}
links: {default: 1ms}
systems:
  store: {kind: register, protocol: lww, read: 1, write: 3, replicas: {A: 3}, coordinators: {C: 1}}
load:
  probe: {at: C, pinned: true, calls: store, open: 2/h, arrivals: constant(1s), reads: 50%}
faults:
  wear: {crash: each(A), life: exponential(7h), repair: exponential(3h)}
measure: {to: 500h, drain: 10s, report: ["yield(probe, writes)", "yield(probe, reads)"]}
reference:
  - {measure: "yield(probe, writes)", formula: "at-least(systems.store.write, systems.store.replicas, faults.wear.life / (faults.wear.life + faults.wear.repair))", tolerance: 10% * (1 - expected)}
  - {measure: "yield(probe, reads)", formula: "at-least(systems.store.read, systems.store.replicas, faults.wear.life / (faults.wear.life + faults.wear.repair))", tolerance: 10% * (1 - expected)}
study: {replications: 20}
