title: How often a lagging backup is promoted
lesson: |
  Writes come at rate λ and reach the backup D later. The primary records its position
  every H, and the backup may lack N writes of that. When the primary dies, the age of
  the record is uniform up to H. So the backup is promoted with probability
  1 − (D − N/λ)/H, as far as that lies between 0 and 1. Here N/λ is 1 s, and H is 2 s.
links: {default: 100us}
systems:
  store: {kind: primary, replicas: 2, ack: none, hear: manager, heartbeat: 2s, lag: 3.1s, failover-lag: 50KiB, write-size: 1KiB}
load: {writers: {calls: store, open: 50/s, arrivals: constant, users: 1, reads: 0%, to: 5s}}
faults: {death: {crash: store.1, at: 5s}}
measure: {to: 15s, report: [count(takeover)]}
study:
  variants:
    never: {}
    seldom: {systems.store.lag: 2.5s}
    mostly: {systems.store.lag: 1.5s}
  replications: 600
reference:
  - {variants: never, measure: count(takeover), expected: 0, tolerance: 0.08, source: "1 − (D − N/λ)/H", origin: closed-form}
  - {variants: seldom, measure: count(takeover), expected: 0.25, tolerance: 0.08, source: "1 − (D − N/λ)/H", origin: closed-form}
  - {variants: mostly, measure: count(takeover), expected: 0.75, tolerance: 0.08, source: "1 − (D − N/λ)/H", origin: closed-form}
mutant:
  small-writes: {systems.store.write-size: 100B}
