title: Pods gather on a shared node
lesson: |
  Two pods run on two nodes. While one node is away, its pod is replaced on the other, and it stays
  there. So the crash of that node takes both, and each is not ready for the toleration and its start.
  After a rollout the crash takes one. Each row is the mean number of ready pods during that crash.
links: {default: 0s}
systems:
  pool: {kind: node-pool, machines: 2}
  web: {kind: service, on: pool, machines: 2, deploy: {readiness: {}, node-grace: 20s, toleration: 30s, start: 10s}}
load: {users: {calls: web, open: 0.01/s}}
faults:
  away: {crash: pool.2, at: 10s, for: 80s}
  f: {crash: pool.1, at: 200s, for: 100s}
measure: {to: 300s, report: ["pods(web, ready, during f)"]}
study:
  variants:
    gathered: {}
    rolled-out: {faults.v2: {release: web, at: 100s}}
  replications: 40
reference:
  - {measure: "pods(web, ready, during f)", formula: "2 - 2 * (30s + 10s) / faults.f.for", tolerance: 0.007, variants: gathered, source: "both are not ready for toleration + start", origin: closed-form}
  - {measure: "pods(web, ready, during f)", formula: "2 - (30s + 10s) / faults.f.for", tolerance: 0.007, variants: rolled-out, source: "one is not ready for toleration + start", origin: closed-form}
mutant:
  no-room: {systems.pool.pods-per-machine: 1, systems.web.deploy.node-grace: 40s}
