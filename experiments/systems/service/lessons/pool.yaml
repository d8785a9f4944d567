title: More pods exhaust the database's connections
conclusion: "Two pods served {two: yield(users)} of requests. Five served only {five: yield(users)}, because their pools hit the database's connection limit. Five with smaller pools served {small-pools: yield(users)}."
lesson: |
  The database accepts at most 100 connections. Each pod has a pool of up to 40,
  which grows as needed. Normally about ten queries run at a time. Then, for four
  seconds, queries take 20 times as long.

  two          Two pools hold 80 connections at most. Requests wait for one, and
               are served late.
  five         Five pools may hold 200. They grow until the database refuses, and
               each request that needs a new connection fails. Afterwards the idle
               connections keep all 100 slots, so a reporting job that opens its
               own connection is locked out permanently.
  idle         The same, but a pool closes connections that it has not used for
               5 s. That lets the reporting job in again.
  small-pools  Five pools of 16 hold 80 again.

  The connection limit is shared by all callers. Compare it with the pool size
  times the largest number of pods that an autoscaler or a rollout can create. A
  full pool makes requests wait; a full database makes them fail.
links: {default: "lognormal(500us, 0.3)"}
systems:
  db: {kind: primary, replicas: 1, connections: 100}
  web: {kind: service, machines: 2, pools: {db: {size: 40}}, calls: {db: {query: "lognormal(100ms, 0.3)"}}}
load:
  users: {calls: web, open: 100/s, keys: uniform(1000), deadline: 10s}
  report: {calls: db, open: 2/s, reads: 100%, from: 25s}
faults:
  limp: {slow: db, factor: 20, at: 10s, for: 4s}
measure: {to: 35s, report: [yield(users), yield(report), "pool-wait(web, db, p99)", "connections(db, after limp)"]}
study:
  variants:
    two: {}
    five: {systems.web.machines: 5}
    idle: {systems.web: {machines: 5, pools: {db: {idle: 5s}}}}
    small-pools: {systems.web: {machines: 5, pools: {db: {size: 16}}}}
  replications: 5
  primary: yield(users)
expect:
  two: [yield(users) >= 99%, yield(report) >= 95%]
  five: [yield(users) <= 97%, yield(report) <= 5%]
  idle: [yield(report) >= 95%]
  small-pools: [yield(users) >= 99%, yield(report) >= 95%]
figures:
  - {kind: timeline, y: yield(users), by: variant, title: Who is served while queries are slow}
  - {kind: timeline, y: connections(db), by: variant, title: Open connections at the database}
labels:
  variants:
    two: Two pools of 40
    five: Five pools of 40
    idle: Five pools that shrink
    small-pools: Five pools of 16
  load: {users: users, report: reporting job}
  faults: {limp: database slowdown}
