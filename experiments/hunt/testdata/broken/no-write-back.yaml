title: A register whose reads do not write back
systems: {store: {kind: register, replicas: 3, repair: off}}
load: {users: {calls: store, open: 50/s, keys: uniform(3), reads: 50%}}
measure: {to: 10s}
