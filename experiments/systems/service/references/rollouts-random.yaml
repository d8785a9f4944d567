title: Rolling updates with random start-up times
lesson: |
  k = surge + unavailable pods start at a time. With exponential times of mean r, the first R − k are
  ready r/k apart, and the slowest of the last k needs r · (1 + 1/2 + … + 1/k).
links: {default: 0s}
systems:
  web: {kind: service, machines: 10, deploy: {start: exponential(20s), startup: {period: 200ms, failure-threshold: 1000}, progress-deadline: 1h}}
load: {users: {calls: web, open: 0.01/s}}
faults: {v2: {release: web, at: 1s}}
measure: {to: 400s, report: [duration(rollout)]}
study:
  variants:
    four: {systems.web.machines: 4}
    ten: {}
  replications: 1500
reference:
  - {measure: duration(rollout), formula: 20s * (1 + 1 + 1/2), relative: 6%, variants: four, source: "(R − k) / k + H(k), k = 2", origin: closed-form}
  - {measure: duration(rollout), formula: 20s * (1 + 1 + 1/2 + 1/3 + 1/4 + 1/5), relative: 5%, variants: ten, source: "(R − k) / k + H(k), k = 5", origin: closed-form}
mutant:
  no-surge: {systems.web.deploy.max-surge: 0}
