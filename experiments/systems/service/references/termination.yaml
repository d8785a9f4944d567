title: The pod is gone before its route
lesson: |
  A pod exits on SIGTERM, and the router drops it 3 s later (zalando/skipper#652). Four pods are replaced
  one at a time, each after its successor is routed. So each of them fails a fifth of the requests for
  3 s: 60 requests, and 240 of 10,000 in all. With a preStop sleep of 10 s, none fails.
links: {default: 0s}
systems:
  web:
    kind: service
    machines: 4
    deploy: {start: 10s, readiness: 1s, sigterm: exit, propagation: 3s, min-ready: 3s, max-surge: 1, max-unavailable: 0}
load: {users: {calls: web, open: 100/s, arrivals: constant}}
faults: {v2: {release: web, at: 10s}}
measure: {to: 100s, report: [yield(users)]}
study:
  variants:
    exits: {}
    half-a-sleep: {systems.web.deploy.pre-stop: 1500ms}
    sleeps: {systems.web.deploy.pre-stop: 10s}
    redispatched: {systems.web.redispatch: true}
  replications: 10
reference:
  - {measure: yield(users), formula: "1 - 4 * (systems.web.deploy.propagation - systems.web.deploy.pre-stop) / 5 / 100s", tolerance: 0.04%, variants: [exits, half-a-sleep], source: "pods · gap · rate / 5", origin: closed-form}
  - {measure: yield(users), expected: 100%, tolerance: 0.04%, variants: [sleeps, redispatched], source: "no request is sent to a pod that has ended", origin: closed-form}
mutant:
  no-readiness: {systems.web: {deploy: {readiness: ~}, redispatch: false}}
