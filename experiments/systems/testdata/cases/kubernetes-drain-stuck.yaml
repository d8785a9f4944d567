# kubernetes/kubernetes#66811, "Eviction should be able to start new pods", and #72320, "CrashLoopBackoff Pod cannot be evicted".
# Right: a single replica with minAvailable 1 is never evicted, because a drain does not surge. Nor is a pod that crashes, while
# the budget is not met. Without a budget the drain ends, and the service is down until the new pod has started.
systems: {web: {kind: service, deploy: {start: 20s, readiness: 1s, budget: {min-available: 1}}}}
load: {users: {calls: web, open: 2/s, arrivals: constant}}
faults: {patch: {maintenance: web, at: 60s}}
measure: {to: 200s, report: [count(drained), downtime(users)]}
study:
  variants:
    one-replica: {}
    crashing: {systems.web.deploy: {max-surge: 0, max-unavailable: 1}, faults.v2: {release: web, broken: crashes, at: 1s}}
    no-budget: {systems.web.deploy.budget: ~}
  replications: 3
expect:
  one-replica: [count(drained) = 0, yield(users) = 100%]
  crashing: [count(drained) = 0]
  no-budget: [count(drained) = 1, downtime(users) = 21s ± 2s]
