# Anti-entropy meets each of the four peers within 1s.
sites: {A: 2, B: 3}
systems: {store: {kind: quorum, hints: sloppy, repair: blocking, anti-entropy: 250ms}}
load: {users: {calls: store, open: 30/s, reads: 50%, keys: uniform(100)}}
measure: {to: 10s}
expect: ["converges(store, 2s)", lost(store) = 0]
