title: Maintenance within a disruption budget
lesson: |
  All machines are drained at once. A pod is evicted only while more are ready than the budget needs.
  Shares round up in both of its forms: with 7 replicas, min-available: 50% keeps 4, and
  max-unavailable: 30% gives up 3. A budget holds no release back.
links: {default: 0s}
systems: {web: {kind: service, machines: 7, deploy: {start: 20s, readiness: 1s, budget: {min-available: 50%}}}}
load: {users: {calls: web, open: 0.1/s}}
faults: {patch: {maintenance: web, at: 10s}}
measure: {to: 200s, report: ["fewest-pods(web, ready)", count(drained)]}
study:
  variants:
    half: {}
    a-third: {systems.web.deploy.budget: {min-available: ~, max-unavailable: 30%}}
    all-needed: {systems.web.deploy.budget.min-available: 7}
    release: {systems.web.deploy: {budget: {min-available: 7}, max-unavailable: 3}, faults.patch: {maintenance: ~, release: web}}
  replications: 10
reference:
  - {measure: "fewest-pods(web, ready)", expected: 4, tolerance: 0.01, variants: [half, a-third, release], source: "Kubernetes: both shares of a budget round up, and only evictions ask it", origin: published}
  - {measure: count(drained), expected: 7, tolerance: 0.01, variants: half, source: "each pod once", origin: closed-form}
  - {measure: count(drained), expected: 0, tolerance: 0.01, variants: all-needed, source: "a budget that needs all pods blocks a drain for ever", origin: closed-form}
mutant:
  no-budget: {systems.web.deploy: {budget: ~, max-unavailable: 5}}
  called-off: {faults.patch.for: 1s}
