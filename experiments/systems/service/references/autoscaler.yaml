title: The horizontal pod autoscaler
lesson: |
  It wants ⌈n · use / target⌉ pods, unless the use is within a tenth of the target. Without a behavior it
  grows 1, 4, 8, 16, 32, 64, and with one 1, 5, 10, 20, 40, 80. If the use cannot exceed the request, four
  times the load takes six steps, 10, 13, 17, 22, 28, 35, 40, and otherwise two. That is without a queue
  and without propagation: a backlog adds a pod or two, and a pod that waits for its first request can
  take one away. It shrinks in one step, at the first decision after five minutes.
links: {default: 0s}
systems:
  web: {kind: service, machines: 50, service: 90ms, queue: 2, autoscale: {max: 200, target: 75%}}
load: {users: {calls: web, open: 500/s, arrivals: constant}}
measure: {to: 60s, report: ["most-pods(web, desired)", "pods(web, desired)", count(scaled-up), count(scaled-down)]}
study:
  variants:
    formula: {}
    tolerated: {systems.web.service: 80ms}
    growth: {systems.web: {machines: 1, service: 1s, autoscale: {max: 64, request: 1%}}, load.users.open: 10/s, measure.to: 150s}
    growth-beyond: {systems.web: {machines: 1, service: 1s, autoscale: {max: 65, request: 1%}}, load.users.open: 10/s, measure.to: 150s}
    behavior: {systems.web: {machines: 1, service: 1s, autoscale: {max: 80, request: 1%, behavior: {}}}, load.users.open: 10/s, measure.to: 150s}
    behavior-beyond: {systems.web: {machines: 1, service: 1s, autoscale: {max: 81, request: 1%, behavior: {}}}, load.users.open: 10/s, measure.to: 150s}
    capped: {systems.web: {machines: 10, service: 499ms, queue: 0, balance: least-connections, deploy: {propagation: 0s}, autoscale: {target: 80%}}, load.users.open: 64/s, measure.to: 400s}
    uncapped: {systems.web: {machines: 10, cores: 4, service: 500ms, autoscale: {target: 80%, request: 25%}, deploy: {start: 40s, readiness: 1s}}, load.users.open: 64/s, measure.to: 120s}
    halved: {systems.web: {machines: 10, service: 500ms, autoscale: {target: 80%}}, load.users.open: 7.9/s, measure.to: 600s}
  replications: 20
reference:
  - {measure: "most-pods(web, desired)", expected: 60, tolerance: 0.01, variants: formula, source: "Kubernetes, KEP-4951: 50 pods at 90% of a target of 75%", origin: published}
  - {measure: "most-pods(web, desired)", expected: 50, tolerance: 0.01, variants: tolerated, source: "80% is within a tenth of 75%", origin: closed-form}
  - {measure: count(scaled-up), expected: 5, tolerance: 0.01, variants: [growth, behavior], source: "max(2n, 4), or max(2n, n + 4) with a behavior", origin: closed-form}
  - {measure: count(scaled-up), expected: 6, tolerance: 0.01, variants: [growth-beyond, behavior-beyond], source: "max(2n, 4), or max(2n, n + 4) with a behavior", origin: closed-form}
  - {measure: count(scaled-up), expected: 6, tolerance: 0.01, variants: capped, source: "n → ⌈n · min(1, use) / target⌉", origin: closed-form}
  - {measure: count(scaled-up), expected: 2, tolerance: 0.01, variants: uncapped, source: "10, 20, 40", origin: closed-form}
  - {measure: "most-pods(web, desired)", expected: 40, tolerance: 0.01, variants: [capped, uncapped], source: "4 · 10 pods", origin: closed-form}
  - {measure: count(scaled-down), expected: 1, tolerance: 0.01, variants: halved, source: "one step", origin: closed-form}
  - {measure: "pods(web, desired)", formula: "5 + 5 * (300s + 7.5s) / 600s", tolerance: 0.04, variants: halved, source: "10 pods for the window and half a period, then 5", origin: closed-form}
mutant:
  cautious: {systems.web.autoscale: {target: 50%, behavior: {scale-up: {pods: 2, period: 1s}, scale-down: {window: 1m, pods: 1}}}}
