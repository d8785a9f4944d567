sites: {A: 2, B: 3}
links: {default: 1ms}
systems: {store: {kind: register, protocol: lww, replicas: 3}}
load:
  users:
    calls: store
    script:
      - {at: 200ms, user: 1, write: 0, machine: store.B1}
      - {at: 300ms, user: 2, read: 0, machine: store.A1}
faults: {one-way: {one-way: B, at: 100ms}}
measure: {to: 400ms}
study: {replications: 1}
expect: [linearizable(store)]
