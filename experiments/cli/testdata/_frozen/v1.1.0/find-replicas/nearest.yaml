# Undecided: no design is known to meet yield(users) >= 99.99%. The cheapest that may meet it is replicas=3 (cost 4).
# nines find group.yaml --goal 99.99% --vary systems.db.replicas=1,3 --budget 1s -o find-replicas
systems:
  db: {kind: raft, replicas: 3}
  web: {kind: service, machines: 1, calls: {db: {}}}
load: {users: {calls: web, open: 5/s}}
faults:
  wear: {crash: each(db), life: exponential(90d), repair: exponential(1h)}
measure: {to: 20s}
links: {default: "lognormal(1ms, 0.5)"}
expect: [yield(users) >= 99.99%]
