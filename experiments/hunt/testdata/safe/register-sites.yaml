sites: {A: 2, B: 3}
systems: {store: {kind: register}}
load: {users: {calls: store, open: 30/s, keys: uniform(3), at: A}}
measure: {to: 10s}
