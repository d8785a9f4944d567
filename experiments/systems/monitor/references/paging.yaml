title: From an outage to its page, and to its end
lesson: |
  A full outage reaches a window at the next scrape, and the rule at the next evaluation. Then
  come for, in whole, and the group wait. So the alert on a burn rate of 14.4 fires after 52 s
  and 3 minutes with for: 2m, in each case plus at most one scrape and one evaluation. The middle
  of that span is expected here, and the tolerance is half of it.

  Without a past, the window holds only the 5 minutes before the outage, and 4 s of errors are
  enough. Only a balancer counts the requests that meet dead machines.

  A dead machine is silent, so its scrape fails only at the time-out. A page repeats at the
  first group interval after the repeat interval: every 12 minutes for 4 and 10.

  An alert on errors in one minute, with for: 1h, never fires if the service is down for
  5 minutes in every 10 (The Site Reliability Workbook, chapter 5).
systems:
  db: {kind: service}
  web: {kind: service, calls: {db: {timeout: 800ms}}}
  prometheus:
    kind: monitor
    scrape-interval: 15s
    evaluation-interval: 30s
    alerts: {one: {of: web, slo: 99.9%, for: 2m}}
load: {users: {calls: web, open: 1/s, arrivals: constant, users: 1}}
faults: {outage: {kill: db, at: 5m, for: 40m}}
measure: {to: 12m, report: []}
study:
  variants:
    pending: {}
    silent:
      systems.prometheus: {scrape-interval: 1m, scrape-timeout: 50s, evaluation-interval: 1s, group-wait: 1m}
      systems.prometheus.alerts.one: {of: db, signal: down, slo: ~, for: ~}
      faults.outage: {kill: ~, crash: db}
    slow:
      systems.prometheus.alerts.one: {signal: slow, slower-than: 500ms, slo: ~, for: ~, above: 50%, window: 4m, short-window: 1m}
      faults.outage: {kill: ~, pause: db, for: 5m}
      systems.prometheus.group-interval: 10s
    repeated: {systems.prometheus: {group-interval: 4m, repeat-interval: 10m}, measure.to: 50m}
    fresh: {systems.prometheus.history: none}
    behind: {systems.web.machines: 2, systems.prometheus.alerts.one.targets: machines, faults.outage.kill: web}
    flapping:
      systems.prometheus.alerts.one: {slo: ~, above: 0.1%, window: 1m, for: 1h}
      faults.outage: {for: 5m, every: 10m}
      measure.to: 3h
  replications: 20
reference:
  - {variants: pending, measure: "time-to-fire(prometheus, outage)", expected: 194s, tolerance: 23s, source: 52 s + for, origin: closed-form}
  - {variants: pending, measure: "time-to-page(prometheus, outage)", expected: 224s, tolerance: 23s, source: 52 s + for + group wait, origin: closed-form}
  - {variants: silent, measure: "time-to-page(prometheus, outage)", expected: 140.5s, tolerance: 30.5s, source: time-out + group wait, origin: closed-form}
  - {variants: slow, measure: "time-to-fire(prometheus, outage)", expected: 120s, tolerance: 45s, source: half of the window, origin: closed-form}
  - {variants: slow, measure: "time-to-clear(prometheus, outage)", expected: 30s, tolerance: 45s, source: half of the short window, origin: closed-form}
  - {variants: fresh, measure: "time-to-fire(prometheus, outage)", expected: 147s, tolerance: 23s, source: 4 s + for, origin: closed-form}
  - {variants: behind, measure: "paged(prometheus, outage)", expected: 0%, tolerance: 1%, source: dead machines count nothing, origin: closed-form}
  - {variants: repeated, measure: "count(page, prometheus)", expected: 4, tolerance: 0.1, source: "at 9, 21, 33 and 45 minutes", origin: closed-form}
  - {variants: flapping, measure: "paged(prometheus, outage)", expected: 0%, tolerance: 1%, source: each pause resets for, origin: closed-form}
mutant:
  at-once: {systems.prometheus: {scrape-timeout: 1s, repeat-interval: 1m}, systems.prometheus.alerts.one.for: 0s}
  up: {systems.prometheus.alerts.one.signal: down}
  other-window: {systems.prometheus.alerts.one.window: 12m}
