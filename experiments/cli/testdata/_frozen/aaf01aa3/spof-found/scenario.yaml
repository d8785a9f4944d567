systems:
  web: {kind: service, calls: {db: {}}}
  db: {kind: register, replicas: 3}
load: {users: {calls: web, open: 10/s}}
links: {default: "lognormal(1ms, 0.5)"}
measure: {to: 13s}
faults: {loss: {crash: web.1, at: 3s}}
