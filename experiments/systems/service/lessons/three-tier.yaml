title: Web servers, a database, and a zone that fails
conclusion: 'During a zone outage, a shop that ran only in that zone served {one-zone: yield(users, during power-cut)} of requests. With web servers and database in three zones ("both-spread"), it served {both-spread: yield(users, during power-cut)}.'
lesson: |
  A shop in the cloud has three tiers: load balancers, three web servers, and a
  database with a primary and two standbys. The cloud has three zones, which are
  buildings with their own power. In zone b, where the primary is, the power fails
  for half a minute.

  one-zone     All web servers and the database are in zone b. This is the fastest
               shop, because no message leaves the building. Without power nobody
               is served.
  web-spread   Each zone has a web server, and the database is still in zone b.
               Every request takes longer, and nothing is gained: two web servers
               work, but they have no database to call.
  both-spread  Each zone has a web server and a machine of the database. A standby
               takes over within a second. The load balancers need three seconds
               to notice that a web server is down. Until then, one request in
               three fails. This design has a price even when nothing fails: each
               write must reach a second zone before it is done.
  async        Like "both-spread", but the primary does not wait for a standby,
               and sends it each write a quarter of a second later. Writes are
               faster. The last ones before the power cut are lost, although users
               were told that they are done.
  sessions     Like "both-spread", but each user has a session that only one web
               server knows. (Here that is a store of its own, with one replica of
               each key.) A third of the users is not served until zone b is back,
               although two web servers and the database work.

  A web server that remembers nothing can be replaced by any other one. Keep what
  must survive in the database, and pay for replicas there. And spread every tier:
  if one tier is in a single zone, the whole shop fails with that zone. The load
  balancer is a tier, too. Here each zone with a web server has one, and users
  switch to another when theirs does not respond. To see what a single one costs,
  run

      nines run three-tier --set systems.web.balancer=b
sites: {a: 0, b: 0, c: 0}
links: {default: "lognormal(1ms, 0.3)", local: "lognormal(200us, 0.3)"}
systems:
  web: {kind: service, machines: {b: 3}, threads: 50, service: exponential(2ms), check: {interval: 1s}, calls: {db: {timeout: 300ms, retry: 2}}}
  db: {kind: primary, replicas: {b: 3}, ack: one}
load:
  users: {calls: web, open: 200/s, reads: 80%, keys: "zipf(1000, 1)", deadline: 1s}
faults:
  power-cut: {crash: b, at: 15s, for: 30s}
measure:
  run: terminating
  to: 60s
  drain: 2s
  report: ["latency(users, p50, writes, before power-cut)", "yield(users, during power-cut)", lost(db), downtime(users)]
study:
  variants:
    one-zone: {}
    web-spread: {systems.web.machines: 3}
    both-spread: {systems.web.machines: 3, systems.db.replicas: {b: 1, a: 1, c: 1}}
    async: {systems.web.machines: 3, systems.db: {replicas: {b: 1, a: 1, c: 1}, ack: none, lag: 250ms}}
    sessions:
      systems.web: {machines: 3, calls: {sessions: {do: read, key: user, timeout: 300ms}}}
      systems.db.replicas: {b: 1, a: 1, c: 1}
      systems.sessions: {kind: register, protocol: lww, copies: 1, replicas: 3}
  replications: 4
  primary: yield(users, during power-cut)
expect:
  one-zone: ["yield(users, during power-cut) = 0%", lost(db) = 0]
  web-spread: ["yield(users, during power-cut) = 0%", lost(db) = 0]
  both-spread: ["yield(users, during power-cut) >= 90%", lost(db) = 0, linearizable(db)]
  async: ["yield(users, during power-cut) >= 90%", lost(db) >= 1]
  sessions: ["yield(users, during power-cut) <= 75%", "yield(users, during power-cut) >= 50%"]
figures:
  - {kind: timeline, y: yield(users), by: variant, title: Who is served when a zone fails}
  - {kind: bars, y: "latency(users, p50, writes, before power-cut)", by: variant, variants: [one-zone, web-spread, both-spread, async], title: Write latency when nothing has failed}
  - {kind: bars, y: lost(db), by: variant, variants: [one-zone, web-spread, both-spread, async], title: "Acknowledged writes that were lost"}
labels:
  variants:
    one-zone: All in one zone
    web-spread: Web tier spread
    both-spread: Both tiers spread
    async: Asynchronous standbys
    sessions: Sessions on one server
  load: {users: users}
  faults: {power-cut: power cut}
question:
  ask: >-
    A shop has one web server in each of three zones. Its database has a primary and
    two standbys, all in the same zone. That zone loses power. How many of the
    requests succeed until the power is back?
  variants:
    web-spread: the database is in one zone
    both-spread: the database is in three zones
  choices:
    - None
    - About a third
    - About two thirds
    - Nearly all, after a few seconds
  answer: 1
  because: >-
    Two web servers still run, but every request needs the database, and the standbys
    went down with the primary. A shop survives the loss of a zone only if every tier
    is spread over the zones.
tour:
  - {at: power-cut, before: 2s, point: [web, db],
     say: "Both shops have a web server in each zone. They differ in the database: all of it is in zone b, or it is spread too."}
  - {at: power-cut, after: 2s, variant: web-spread, point: [web, db],
     say: "Zone b has lost power. Two web servers still run, but the whole database is down, so every call to it fails."}
  - {at: takeover, after: 2s, variant: both-spread, open: db, point: [db.b1, db.c1],
     say: "The spread database has lost only its primary. A standby in another zone has taken over."}
  - {at: removed, after: 3s, variant: both-spread, point: [web, yield(users)],
     say: "The load balancers have noticed the dead web server, and send it nothing more. This shop serves everybody again."}
  - {at: end of power-cut, before: 1s, variant: web-spread, point: [db, yield(users)],
     say: "This shop has served nobody since the power failed. One tier in a single zone is enough to stop all of it."}
challenge:
  task: >-
    Serve 99.9% of all requests with five machines or fewer, whichever zone loses power.
    Choose how many web servers and database replicas each zone has, as in {a: 1, c: 2},
    and tune the health check. You may also give the users a timeout and some retries.
  variant: one-zone
  may:
    systems.web.machines: any
    systems.db.replicas: any
    systems.web.check.interval: {from: 200ms, to: 10s}
    systems.web.check.timeout: {from: 100ms, to: 10s}
    systems.web.check.fall: {from: 1, to: 10}
    load.users.timeout: {from: 100ms, to: 1s}
    load.users.retry: {from: 0, to: 3}
  machines: 5
  trials:
    a-fails: {faults.power-cut.crash: a}
    b-fails: {}
    c-fails: {faults.power-cut.crash: c}
  replications: 3
  goal: [yield(users) >= 99.9%]
