title: When does a liveness probe make an outage worse?
conclusion: 'After a database slowdown ended, {shallow: yield(users, after trouble)} of requests succeeded. A liveness probe that queries the database ("deep") restarted every pod, so only {deep: yield(users, after trouble)} did.'
lesson: |
  Four pods call a database. A process needs 40 s to start, and a startup probe gives it that time.

  In the first two variants, one process hangs permanently.

  hang-unseen  No probe checks the process. It gets a quarter of the requests
               forever.
  hang-healed  The readiness probe removes the pod from load balancing after about
               25 s. The liveness probe has it killed after the grace period of
               30 s, and the new process works.

  In the other two variants, the database is slow for 35 s, and no pod is at
  fault.

  shallow      The probes check only the process. Users are served as soon as the
               database is back.
  deep         The liveness probe queries the database, too. All pods fail it
               together, and all are restarted. The database is back long before
               they are.

  A liveness probe should fail only for problems that a restart fixes.
links: {default: "lognormal(500us, 0.3)"}
systems:
  db: {kind: service, cores: 2000, service: exponential(5ms)}
  web:
    kind: service
    machines: 4
    cores: 2
    service: exponential(5ms)
    calls: {db: {timeout: 500ms}}
    deploy: {start: 40s, startup: {period: 5s, failure-threshold: 20}, readiness: {}, liveness: {}}
load: {users: {calls: web, open: 30/s, deadline: 1s}}
faults: {trouble: {slow: db, factor: 10000, at: 20s, for: 35s}}
measure: {to: 140s, report: ["yield(users, after trouble)", yield(users), count(restarted)]}
study:
  variants:
    hang-unseen: {faults.trouble: {slow: ~, factor: ~, for: ~, pause: web.1}, systems.web.deploy: {readiness: ~, liveness: ~}, measure.report: [yield(users), count(restarted)]}
    hang-healed: {faults.trouble: {slow: ~, factor: ~, for: ~, pause: web.1}, measure.report: [yield(users), count(restarted)]}
    shallow: {}
    deep: {systems.web.deploy.liveness.probe: deep}
  replications: 8
  primary: yield(users)
expect:
  hang-unseen: [yield(users) <= 85%, count(restarted) = 0]
  hang-healed: [yield(users) >= 90%, count(restarted) = 1]
  shallow: ["yield(users, after trouble) >= 95%", count(restarted) = 0]
  deep: ["yield(users, after trouble) <= 85%", count(restarted) >= 1]
figures:
  - {kind: timeline, y: yield(users), by: variant, variants: [shallow, deep], title: The database is slow for 35 s}
  - {kind: timeline, y: yield(users), by: variant, variants: [hang-unseen, hang-healed], title: One process of four hangs}
  - {kind: timeline, y: "pods(web, ready)", by: variant, title: Ready pods}
labels:
  variants:
    hang-unseen: Hung pod, no probes
    hang-healed: Hung pod, with probes
    shallow: Slow DB, shallow probe
    deep: Slow DB, deep probe
  load: {users: users}
  faults: {trouble: stall}
