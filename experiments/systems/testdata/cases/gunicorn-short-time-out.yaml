# https://github.com/benoitc/gunicorn/issues/2652 : does a short socket time-out protect sync workers from slow clients?
# Right (model-labelled): no. An attacker who keeps as many connections open as there are workers still takes them all.
systems:
  web: {kind: service, threads: 4, service: 10ms, header-timeout: 5s}
load:
  users: {calls: web, open: 5/s}
  attacker: {calls: web, closed: {clients: 8}, slow: 50s, deadline: 60s, flood: true}
measure: {from: 1s, to: 60s, report: [yield(users)]}
study: {replications: 3}
expect: ["yield(users) <= 5%"]
