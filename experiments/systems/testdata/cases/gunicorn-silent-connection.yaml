# https://github.com/pypi/warehouse/pull/20110 : one sync worker, and a connection that sends nothing. How long does the next request wait?
# Right (model-labelled): until the time-out of 30 s frees the worker. About 33 s were measured, with the worker's restart.
systems:
  web: {kind: service, threads: 1, service: 45ms, header-timeout: 30s}
load:
  silent: {calls: web, script: [{at: 0s, read: 0}], slow: 50s, deadline: 60s}
  user: {calls: web, script: [{at: 100ms, read: 0}], deadline: 60s}
measure: {to: 70s, report: [latency(user)]}
study: {replications: 3}
expect: ["latency(user) >= 29s", "latency(user) <= 34s"]
