systems: {store: {kind: register, replicas: 3}}
load: {users: {calls: store, open: 30/s, keys: uniform(3)}}
measure: {to: 10s}
