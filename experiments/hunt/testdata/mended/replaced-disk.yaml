title: A replaced disk answered an array that had crashed
links: {default: 1ms}
systems:
  store:
    kind: raid
    level: 1
    disks: 2
    capacity: 16KiB
    chunk: 4KiB
    journal: true
load: {users: {calls: store, script: [{at: 300ms, user: 1, write: 0}]}}
faults:
  stuck-disk: {stuck-disk: store.disk1, at: 200ms, for: 3s}
  fail: {fail: store.disk1, at: 1s, for: 7ms}
  kill: {kill: store.1, at: 3s}
measure: {to: 4s}
study: {replications: 1}
expect: [linearizable(store)]
