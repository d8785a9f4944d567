sites: {A: 1, B: 2}
links: {default: 1ms}
systems:
  store:
    kind: register
    quorum-timeout: 100ms
    protocol: lww
    ties: operation
    sync: true
    disk: 100us
    read: 1
    write: 1
load:
  left:
    at: A
    calls: store
    script: [{at: 200ms, user: 1, write: 0}, {at: 600ms, user: 2, read: 0}]
faults: {stuck-disk: {stuck-disk: store.A1, at: 100ms}}
measure: {to: 700ms}
study: {replications: 1}
expect: [linearizable(store)]
