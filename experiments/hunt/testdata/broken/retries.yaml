title: Retries that the store takes for new writes
systems: {store: {kind: primary, replicas: 3, lease: 300ms}}
load: {users: {calls: store, open: 50/s, keys: uniform(3), reads: 50%, timeout: 200ms, retry: 2}}
measure: {to: 10s}
expect: [linearizable(users)]
