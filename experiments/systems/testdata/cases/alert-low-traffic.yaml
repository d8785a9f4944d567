# After github.com/pyrra-dev/pyrra/pull/1602: burn rates give false alarms at low traffic. Model-labelled.
# Right: with 30 requests an hour, one failure is 3% of the hour, and pages.
systems:
  db: {kind: service}
  web: {kind: service, calls: {db: {}}}
  prom: {kind: monitor, alerts: {budget: {of: web, slo: 99.9%}}}
load: {users: {calls: web, open: 30/h, arrivals: constant, users: 1}}
faults: {blip: {kill: db, at: 61m, for: 2m}}
measure: {to: 90m, report: []}
study: {replications: 3}
expect: ["count(page, prom) = 1", "false-alarms(prom) = 1"]
