# The disk's error arrives just after the fault has ended, and the machine halts. A store is
# not to blame if a machine that is down has an old copy.
sites: {B: 3}
links: {default: 1ms}
systems:
  store: {kind: quorum, hints: sloppy, repair: blocking, anti-entropy: 250ms}
load:
  users:
    calls: store
    script: [{at: 900ms, user: 1, write: 0, machine: store.B1}]
faults: {dead-disk: {dead-disk: store.B2, at: 800ms, for: 102.1ms}}
measure: {to: 1s}
study: {replications: 1}
expect: ["converges(store, 2s)"]
