title: A backup that is behind may lead
systems: {store: {kind: primary, replicas: 3, lease: 300ms, defect: any-backup}}
load: {users: {calls: store, open: 50/s, keys: uniform(3), reads: 50%}}
measure: {to: 10s}
