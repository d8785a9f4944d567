expect: [linearizable(users), linearizable(store)]
systems: {store: {kind: primary, replicas: 3, lease: 300ms, deduplicate: 10000}, web: {kind: service, machines: 2, calls: {store: {timeout: 200ms, retry: 2, bulkhead: 20}}}}
load: {users: {calls: web, open: 30/s, keys: uniform(3), asks: {read: 40%, write: 30%, compare-and-set: 30%}}}
measure: {to: 10s}
