# Envoy's circuit_breaker.proto: three retries at a time. Right: these save at most 15 of the 100 requests a second that fail.
systems:
  web: {kind: service, machines: 3, threads: 200, service: 200ms, proxy: envoy, forward: {retry-on: [connect, reset, timeout, error]}}
load: {users: {calls: web, open: 300/s, deadline: 2s}}
faults: {death: {kill: web.1, at: 1s}}
measure: {from: 5s, to: 20s, report: [yield(users)]}
study: {replications: 5}
expect: [yield(users) > 68%, yield(users) < 72%]
