title: A web shop
# Service times, request rates and failure rates are guesses. Replace them with your own.
sites: {a: 0, b: 0, c: 0}
systems:
  web: {kind: service, machines: 3, cores: 1, service: exponential(20ms), check: 5s, calls: {sessions: {do: read, timeout: 200ms}, orders: {}}}
  orders: {kind: service, machines: 2, cores: 1, service: exponential(10ms), check: 5s, calls: {db: {}}}
  sessions: {kind: redis, replicas: 1}
  db: {kind: postgres, replicas: 3}
load:
  users: {calls: web, open: 20/s, deadline: 1s, reads: 80%, keys: uniform(1000)}
faults:
  web-fails: {crash: each(web), life: exponential(90d), repair: exponential(1h)}
  orders-fails: {crash: each(orders), life: exponential(90d), repair: exponential(1h)}
  sessions-fails: {crash: each(sessions), life: exponential(90d), repair: exponential(1h)}
  db-fails: {crash: each(db), life: exponential(90d), repair: exponential(1h)}
measure: {to: 1m}
expect: [fulfilled(users) >= 99.9%]
