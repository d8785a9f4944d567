# After github.com/grafana/grafana/issues/69413: a repeat interval below the group interval. Model-labelled.
# Right: the page repeats every 5 minutes, not every minute.
systems:
  web: {kind: service}
  prom: {kind: monitor, repeat-interval: 1m, alerts: {web: {signal: down}}}
faults: {gone: {kill: web, at: 1m}}
measure: {to: 20m, report: []}
study: {replications: 3}
expect: ["count(page, prom) = 4"]
