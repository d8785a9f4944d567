systems: {store: {kind: register, replicas: 3}, c: {kind: cache, calls: {store: {}}}}
load: {users: {calls: c, open: 30/s, keys: uniform(3)}}
measure: {to: 10s}
