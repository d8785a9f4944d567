title: A register that gives two writes one version
systems: {store: {kind: register, replicas: 3, ties: node}}
load: {users: {calls: store, open: 50/s, keys: uniform(3), reads: 50%}}
measure: {to: 10s}
