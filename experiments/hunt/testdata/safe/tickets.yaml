systems: {store: {kind: tickets, fencing: true}}
load: {users: {calls: store, open: 30/s, keys: uniform(3)}}
measure: {to: 10s}
