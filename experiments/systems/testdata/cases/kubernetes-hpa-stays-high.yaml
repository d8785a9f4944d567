# kubernetes/kubernetes#78761, "HPA doesn't scale down to minReplicas even though metric is under target" (ScaleDownStabilized).
# Right: the highest recommendation of five minutes holds, so short peaks keep all pods. And ⌈3 · 40% / 50%⌉ is 3: use below the target need not remove a pod.
systems: {web: {kind: service, machines: 10, service: 1s, autoscale: {max: 10, target: 50%}}}
load: {users: {calls: web, open: 0.4/s, arrivals: constant, surge: {at: 1m, for: 45s, times: 20, every: 4m}}}
measure: {to: 12m, report: ["fewest-pods(web, all)"]}
study:
  variants:
    peaks: {}
    no-peaks: {load.users.surge: ~}
    rounded-up: {systems.web.machines: 3, load.users: {open: 1.2/s, surge: ~}}
  replications: 3
expect: {peaks: ["fewest-pods(web, all) = 10"], no-peaks: ["fewest-pods(web, all) = 1"], rounded-up: ["fewest-pods(web, all) = 3"]}
