title: Where Vegas settles
lesson: |
  A machine with c cores gets more requests than it can do. With a limit of L its
  latency is L/c times the service time, so Vegas infers that L - c requests wait.
  It stops changing the limit when these are 3 to 6 times the logarithm of L,
  rounded down: from 3 to 6 below a limit of 100, and from 6 to 12 above. The runs
  with few cores are long enough for probes. The cores stay busy, and the rest is turned away.
links: {default: 0s}
systems:
  api: {kind: service, cores: 100, service: 500ms, adaptive-limit: vegas}
load:
  users: {calls: api, open: 400/s, deadline: 10s}
measure: {run: steady, warmup: 60s, to: 200s, report: [adaptive-limit(api)]}
study:
  variants:
    cores-100: {}
    cores-100-from-above: {systems.api.adaptive-limit: {initial: 130}}
    cores-30: {systems.api.cores: 30, load.users.open: 120/s, measure.to: 1000s}
    cores-8: {systems.api: {cores: 8, service: 100ms}, load.users.open: 160/s, measure.to: 600s}
  replications: 10
reference:
  - {variants: [cores-30, cores-8], measure: adaptive-limit(api), formula: systems.api.cores + 4.5, tolerance: 1.5, source: "the thresholds of Netflix's VegasLimit", origin: closed-form}
  - {variants: [cores-100, cores-100-from-above], measure: adaptive-limit(api), formula: systems.api.cores + 9, tolerance: 3, source: "the thresholds of Netflix's VegasLimit", origin: closed-form}
mutant:
  aimd: {systems.api.adaptive-limit: {algorithm: aimd}}
