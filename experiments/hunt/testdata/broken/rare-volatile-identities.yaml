title: A new primary does not know what is done
systems: {store: {kind: primary, replicas: 3, lease: 300ms, deduplicate: 1000, defect: volatile-identities}}
load: {users: {calls: store, open: 50/s, keys: uniform(3), reads: 50%, timeout: 200ms, retry: 2}}
measure: {to: 10s}
expect: [linearizable(users)]
