title: A register that answers before the disk has synced
systems: {store: {kind: register, replicas: 3, sync: false}}
load: {users: {calls: store, open: 50/s, keys: uniform(3), reads: 50%}}
measure: {to: 10s}
