title: A queue confirmed a second acknowledgement before the first was on its disk
links: {default: 1ms}
systems: {store: {kind: queue, visibility: 1s}}
load:
  users:
    calls: store
    script:
      - {at: 100ms, user: 1, publish: 0}
      - {at: 200ms, user: 2, receive: 0, machine: store.1}
      - {at: 500ms, user: 2, receive: 0}
      - {at: 600ms, user: 2, acknowledge: 0, machine: store.1}
      - {at: 2s, user: 1, receive: 0, machine: store.1}
faults:
  pause: {pause: store.1, at: 400ms, for: 400ms}
  dead-disk: {dead-disk: store.1, at: 700ms, for: 200ms}
measure: {to: 3s}
study: {replications: 1}
expect: [linearizable(store)]
