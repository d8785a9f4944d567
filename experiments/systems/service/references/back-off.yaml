title: CrashLoopBackOff
lesson: |
  The kubelet waits 0, 10, 20, 40, 80, 160, 300, 300 … seconds before it restarts a process. It begins
  anew only after a process that has lived for more than ten minutes. So one that lives for nine minutes
  ends up waiting for five each time, and one that lives for eleven never waits.
links: {default: 0s}
systems: {web: {kind: service, deploy: {}}}
load: {users: {calls: web, open: 0.01/s}}
faults: {v2: {release: web, fills: 1s, at: 1s}}
measure: {to: 1000s, report: [count(restarted), duration(back-off)]}
study:
  variants:
    at-once: {}
    nine-minutes: {faults.v2.fills: 9m, measure: {from: 2h, to: 4h}}
    eleven-minutes: {faults.v2.fills: 11m, measure.to: 2h}
  replications: 10
reference:
  - {measure: count(restarted), expected: 8, tolerance: 0.01, variants: at-once, source: "the waits add up to 910 s", origin: closed-form}
  - {measure: duration(back-off), formula: 910s / 7, tolerance: 10ms, variants: at-once, source: "the mean of seven waits", origin: closed-form}
  - {measure: duration(back-off), expected: 300s, tolerance: 10ms, variants: nine-minutes, source: "Kubernetes: the back-off is capped at 300 s, and reset after 10 min", origin: published}
  - {measure: count(restarted), expected: 10, tolerance: 0.01, variants: eleven-minutes, source: "120 min / 11 min", origin: closed-form}
mutant:
  lives-otherwise: {faults.v2.fills: 3m}
  lives-long: {faults.v2.fills: 15m}
  with-the-first-waits: {measure.from: 0s}
