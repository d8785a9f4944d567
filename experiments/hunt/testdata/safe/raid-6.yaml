expect: [linearizable(store), intact(store)]
systems: {store: {kind: raid, level: 6, disks: 5, capacity: 16KiB, chunk: 4KiB, journal: true}}
load: {users: {calls: store, open: 30/s, keys: uniform(3)}}
measure: {to: 10s}
