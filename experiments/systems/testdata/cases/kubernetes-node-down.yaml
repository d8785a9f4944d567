# kubernetes/kubernetes#72024 and kubernetes/website#39681: how long is a single pod down when its node dies?
# Right: the node-monitor-grace-period of 40 s and then the toleration of 300 s, about 340 s. A low toleration shortens only the second part.
sites: {a: 0, b: 0}
systems: {web: {kind: service, machines: {a: 1}, deploy: {node-grace: 40s, spares: {b: 1}}}}
load: {users: {calls: web, open: 2/s, arrivals: constant}}
faults: {node: {crash: web.a1, at: 20s}}
measure: {to: 420s, report: [downtime(users)]}
study: {variants: {default: {}, low: {systems.web.deploy.toleration: 5s}}, replications: 5}
expect: {default: [downtime(users) = 340s ± 8s], low: [downtime(users) = 45s ± 8s]}
