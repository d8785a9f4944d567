# A client writes at site A, and then reads at site B, which is cut off. It misses its own write, which is
# the textbook's violation of read-your-writes (Terry et al., 1994).
sites: {A: 1, B: 1}
systems: {db: {kind: quorum, read: one, write: one}}
load: {me: {calls: db, script: [{at: 2s, user: 1, site: A, write: 1}, {at: 3s, user: 1, site: B, read: 1}]}}
faults: {cut: {partition: [A, B], at: 1s, for: 5s}}
measure: {to: 10s}
study:
  variants:
    moves: {}
    stays: {load.me.script: [{at: 2s, user: 1, site: B, write: 1}, {at: 3s, user: 1, site: B, read: 1}]}
    another: {load.me.script: [{at: 2s, user: 1, site: A, write: 1}, {at: 3s, user: 2, site: B, read: 1}, {at: 4s, user: 1, site: A, read: 1}]}
expect:
  moves: [not read-your-writes(me), not read-your-writes-causal(me), not sequential(me), not linearizable(me), yield(me) = 100%]
  stays: [read-your-writes(me), linearizable(me), yield(me) = 100%]
  another: [read-your-writes(me), sequential(me), not linearizable(me)]
