title: A controller crashed in the instant of its start, and its disks went on
links: {default: 1ms}
systems: {store: {kind: raid, level: 1, disks: 2, capacity: 16KiB, chunk: 4KiB, journal: true}}
load: {users: {calls: store, open: 30/s, keys: uniform(3)}}
faults: {trouble: {monkey: all}}
measure: {to: 10s}
study: {seed: 7945, replications: 1}
expect: [linearizable(store)]
