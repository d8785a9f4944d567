# After github.com/prometheus/prometheus/issues/1956: a rule on rates says nothing once the process is gone. Model-labelled.
# Right: the alert on errors stays silent, and the one on up pages.
systems:
  web: {kind: service}
  prom: {kind: monitor, alerts: {errors: {of: web}, down: {of: web, signal: down}}}
load: {users: {calls: web, open: 0.2/s, users: 1}}
faults: {gone: {kill: web, at: 2m}}
measure: {to: 10m, report: []}
study: {replications: 3}
expect: ["paged(prom, gone, errors) = 0%", "paged(prom, gone, down) = 100%"]
