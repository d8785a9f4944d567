sites: {A: 1, B: 1, C: 1}
systems: {db: {kind: register}}
load: {users: {calls: db, open: 10/s}}
links: {default: "lognormal(1ms, 0.5)"}
measure: {to: 13s}
faults: {loss: {crash: db, at: 3s}}
