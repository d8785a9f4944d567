title: Rolling updates
lesson: |
  A rollout starts surge + unavailable pods at a time. If each is ready after r, it takes
  ⌈R / (surge + unavailable)⌉ · r for R replicas. With 25% and 25%, that is 2r for 4, 10 or 100
  replicas, 3r for 7, and R · r up to 3. If the times are exponential, k pods start at a time and the
  slowest one rules: (R − k) / k + 1 + 1/2 + … + 1/k times the mean. Terminating pods do not count
  against the surge. A version that never gets ready stays for ever, beside the old pods.
links: {default: 0s}
systems:
  web: {kind: service, machines: 10, deploy: {start: 20s, readiness: 1s, sigterm: ignore}}
load: {users: {calls: web, open: 0.1/s}}
faults: {v2: {release: web, at: 10s}}
measure:
  to: 100s
  report: [duration(rollout), "fewest-pods(web, ready)", "most-pods(web, all)", "most-pods(web, placed)", "fewest-pods(web, old)", "most-pods(web, new)", count(stalled), count(rollback)]
study:
  variants:
    ten: {}
    one: {systems.web.machines: 1}
    three: {systems.web.machines: 3}
    four: {systems.web.machines: 4}
    seven: {systems.web.machines: 7}
    hundred: {systems.web.machines: 100}
    one-by-one: {systems.web.machines: 4, systems.web.deploy: {max-surge: 0, max-unavailable: 1, start: 5s, min-ready: 10s}}
    bad-image: {faults.v2.broken: image, measure.to: 620s}
    bad-image-early: {faults.v2.broken: image, measure.to: 600s}
    bad-image-impatient: {faults.v2.broken: image, systems.web.deploy: {progress-deadline: 1m, rollback: {}}}
  replications: 10
reference:
  - {measure: duration(rollout), formula: 2 * 20s, tolerance: 10ms, variants: [ten, four, hundred], source: "⌈R / (surge + unavailable)⌉ · r", origin: closed-form}
  - {measure: duration(rollout), formula: systems.web.machines * 20s, tolerance: 10ms, variants: [one, three], source: "⌈R / (surge + unavailable)⌉ · r", origin: closed-form}
  - {measure: duration(rollout), expected: 60s, tolerance: 10ms, variants: [seven, one-by-one], source: "⌈R / (surge + unavailable)⌉ · r", origin: closed-form}
  - {measure: "fewest-pods(web, ready)", expected: 8, tolerance: 0.01, variants: [ten, bad-image], source: "R − unavailable, rounded down", origin: closed-form}
  - {measure: "fewest-pods(web, ready)", formula: systems.web.machines, tolerance: 0.01, variants: [one, three], source: "R − unavailable, rounded down", origin: closed-form}
  - {measure: "most-pods(web, all)", expected: 13, tolerance: 0.01, variants: [ten, bad-image], source: "R + surge, rounded up", origin: closed-form}
  - {measure: "most-pods(web, placed)", expected: 20, tolerance: 0.01, variants: ten, source: "all new pods run at 20s, and no old one has been killed yet", origin: closed-form}
  - {measure: "fewest-pods(web, old)", expected: 8, tolerance: 0.01, variants: bad-image, source: "R − unavailable", origin: closed-form}
  - {measure: "most-pods(web, new)", expected: 5, tolerance: 0.01, variants: bad-image, source: "surge + unavailable", origin: closed-form}
  - {measure: count(stalled), expected: 1, tolerance: 0.01, variants: bad-image, source: "Kubernetes: progressDeadlineSeconds is 600", origin: published}
  - {measure: count(stalled), expected: 0, tolerance: 0.01, variants: bad-image-early, source: "Kubernetes: progressDeadlineSeconds is 600", origin: published}
  - {measure: count(rollback), expected: 0, tolerance: 0.01, variants: bad-image, source: "Kubernetes takes no action on a stalled deployment", origin: published}
  - {measure: count(rollback), expected: 1, tolerance: 0.01, variants: bad-image-impatient, source: "one rollback at the deadline", origin: closed-form}
mutant:
  all-at-once: {systems.web.deploy: {max-surge: 100%, max-unavailable: 100%, sigterm: exit}}
  no-readiness: {systems.web.deploy.readiness: ~}
  impatient: {systems.web.deploy: {progress-deadline: 4m, rollback: {}}}
  patient: {systems.web.deploy.progress-deadline: 1h}
