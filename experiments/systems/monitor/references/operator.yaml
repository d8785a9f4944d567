title: What an operator and a second person cost
lesson: |
  An outage lasts until its page, plus the response r and the fix f. A mistake, with the chance
  m, adds the time u to undo it and a second fix. An approval adds a to each fix, and prevents a
  share c of the mistakes. So the mean time from the page to the end is

      r + (f + a) + m·(1 − c)·(u + f + a).

  Here r = 30 s, f = 20 s, u = 100 s and m = 40%, and with an approval a = 10 s and c = 50%.
  The page comes after 5 s on average. A run has 10 outages.
systems:
  db: {kind: service}
  web: {kind: service, calls: {db: {}}}
  prometheus:
    kind: monitor
    scrape-interval: 5s
    evaluation-interval: 5s
    group-wait: 0s
    group-interval: 5s
    alerts: {down: {of: db, signal: down}}
    operator: {ends: [outage], response: exponential(30s), fix: 20s, mistakes: 40%, undo: 100s}
load: {users: {calls: web, open: 0.5/s, users: 1}}
faults: {outage: {kill: db, at: 30s, for: 9m, every: 10m}}
measure: {to: 100m, report: []}
study:
  variants:
    alone: {}
    approved: {systems.prometheus.operator.approval: {time: 10s, catches: 50%}}
  replications: 200
reference:
  - {variants: alone, measure: "count(mistake, prometheus)", expected: 4, tolerance: 0.5, source: 10·m, origin: closed-form}
  - {variants: approved, measure: "count(mistake, prometheus)", expected: 2, tolerance: 0.4, source: 10·m·(1 − c), origin: closed-form}
  - {variants: alone, measure: "downtime(users, 10s)", expected: 1030s, relative: 6%, source: 10·(5 + r + f + m·(u + f)), origin: closed-form}
  - {variants: approved, measure: "downtime(users, 10s)", expected: 910s, relative: 6%, source: 10·(5 + r + f + a + m·(1 − c)·(u + f + a)), origin: closed-form}
mutant:
  careless: {systems.prometheus.operator.mistakes: 80%}
