title: Voters who ignore what they have promised
systems: {store: {kind: primary, replicas: 3, lease: 300ms, defect: unchecked-epochs}}
load: {users: {calls: store, open: 50/s, keys: uniform(3), reads: 50%}}
measure: {to: 10s}
