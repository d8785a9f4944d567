# treeverse/charts#143, "Liveness and Readiness probe fail to quickly": a process needs more than 30 s, with the default probes.
# Right: it is restarted for ever and backs off. With a failureThreshold of 12 it starts. The old pod serves meanwhile.
systems: {web: {kind: service, deploy: {readiness: {}, liveness: {}}}}
load: {users: {calls: web, open: 1/s}}
faults: {v2: {release: web, start: 45s, at: 1s}}
measure: {to: 400s, report: [count(restarted), "fewest-pods(web, old)"]}
study: {variants: {default: {}, patient: {systems.web.deploy.liveness.failure-threshold: 12}}, replications: 3}
expect:
  default: [count(restarted) >= 5, count(back-off) >= 4, "fewest-pods(web, old) = 1", yield(users) = 100%]
  patient: [count(restarted) = 0, "fewest-pods(web, old) = 0"]
